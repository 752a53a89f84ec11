/** The steps to take for errors that clients report. */

import { GET_LOG, type RuleSteps } from '#analysis/findings/advice/steps.ts';

export const CLIENTS_STEPS = {
  'client-name-unresolved': { check: ['lookUpHost', 'getEtcdLog'], fix: ['correctName'] },
  'client-proxy': { check: ['findProxy', 'requestVersion'], fix: ['bypassProxy'] },
  'client-refused': { check: [...GET_LOG, 'listSockets'], fix: ['correctEndpoint'] },
  'client-unreachable': {
    check: ['testClientPort', ...GET_LOG],
    fix: ['correctEndpoint', 'openClientPort'],
  },
  'client-handshake-closed': { check: [...GET_LOG], fix: ['matchScheme'] },
  'client-not-connected': { check: ['testClientPort', ...GET_LOG], fix: ['correctEndpoint'] },
  'client-timeout': { check: ['testClientPort', 'checkHealth', ...GET_LOG], fix: [] },
  'client-storage-slow': { check: [...GET_LOG, 'checkDiskMetrics'], fix: [] },
  'client-v2-missing': { check: ['requestVersion'], fix: ['useV3Api', 'enableV2'] },
  'client-gateway-missing': { check: ['requestVersion'], fix: ['enableGateway', 'matchPrefix'] },
  'client-path-missing': { check: ['requestVersion'], fix: ['useV3Api', 'enableGateway'] },
  'request-too-large': { check: [], fix: ['shrinkRequest', 'raiseRequestLimit'] },
  'request-over-grpc-limit': {
    check: [],
    fix: ['readInPages', 'shrinkRequest', 'raiseRequestLimit'],
  },
  'request-too-many-operations': { check: [], fix: ['splitTransaction'] },
  'revision-compacted': { check: [], fix: ['readAgain', 'keepHistory'] },
} as const satisfies Record<string, RuleSteps>;
