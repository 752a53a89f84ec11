/** The sentences of a diagnosis. Their steps and commands are in `analysis/findings`. */

import type { AdviceCatalog } from '#analysis/findings/advice.ts';
import { auth } from '#i18n/en/advice/auth.ts';
import { config } from '#i18n/en/advice/config.ts';
import { clients } from '#i18n/en/advice/clients.ts';
import { crashes } from '#i18n/en/advice/crashes.ts';
import { membership } from '#i18n/en/advice/membership.ts';
import { peers } from '#i18n/en/advice/peers.ts';
import { performance } from '#i18n/en/advice/performance.ts';
import { procedures } from '#i18n/en/advice/procedures.ts';
import { requests } from '#i18n/en/advice/requests.ts';
import { endings, sharedSteps } from '#i18n/en/advice/shared.ts';
import { startup } from '#i18n/en/advice/startup.ts';
import { status } from '#i18n/en/advice/status.ts';
import { storage } from '#i18n/en/advice/storage.ts';
import { defineNamespace } from '#i18n/registry/namespaces.ts';

export const englishAdvice = defineNamespace<AdviceCatalog>('advice', {
  rules: {
    ...storage,
    ...startup,
    ...peers,
    ...performance,
    ...requests,
    ...auth,
    ...clients,
    ...crashes,
    ...membership,
    ...status,
    ...config,
  },
  recurrence: {
    count: [
      'This happened at least {episodesAtLeast} times.',
      'This happened {episodes} times.',
      'The messages came in {bursts} bursts, more than a minute apart.',
    ],
    last: [
      'The last episode began at {lastFrom} and ended at {lastTo}.',
      'The last episode began at {lastFrom}.',
      'The last episode ended at {lastTo}.',
      'The last episode began in line {lastLine}.',
      'The last burst lasted from {burstFrom} to {burstTo}.',
      'The last burst was at {burstFrom}.',
      'The last of these messages is from {lastSignAt}.',
    ],
  },
  past: {
    lead: 'The logs also show a past problem: ',
    endings: ['That problem lasted until {overAt}.', 'That problem lasted until line {overLine}.'],
    undated:
      'Status output and configuration files have no timestamps, so yours may be older than that.',
  },
  endings,
  sharedSteps,
  procedures,
  over: 'The input shows no later sign of this problem.',
  unsettled:
    'These logs do not show whether the member is stopped, unreachable or working again. ' +
    '`etcdctl endpoint health` shows each member’s current state.',
  pastUnsettled: 'These logs do not show whether the member was stopped or unreachable.',
  quorumDoubts: {
    onlyWarnings:
      'Logs without info lines do not show a new leader, so the cluster may have a quorum. ' +
      '`etcdctl endpoint health` would settle it.',
    wasHealthy:
      'A health check in the input succeeded, so a quorum existed when that command ran. ' +
      'Run `etcdctl endpoint health` again before you repair anything.',
  },
  dataUnknown:
    'It does not show whether any writes were lost. Keep any copies of the data until your ' +
    'applications have confirmed their latest keys.',
});
