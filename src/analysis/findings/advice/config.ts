/** The steps to take for mistakes in configuration files. */

import type { RuleSteps } from '#analysis/findings/advice/steps.ts';

export const CONFIG_STEPS = {
  // A member does not start
  'config-published-port': {
    check: [{ id: 'findContainer', command: 'docker ps --filter publish={port}' }],
    fix: ['useSeparatePorts'],
  },
  'config-variable-conflict': { check: ['readStartupLog'], fix: ['removeFlag'] },
  'config-undefined-flag': {
    check: [{ id: 'listInstalledFlags', command: 'etcd --help' }],
    fix: ['renameFlags', 'useFeatureGates', 'removeV2Discovery', 'correctFlag'],
  },
  'config-removed-flag': {
    check: [{ id: 'showVersion', command: 'etcd --version' }],
    fix: ['renameFlags', 'useFeatureGates', 'removeV2Discovery'],
  },
  'config-listen-host-name': { check: ['readStartupLog'], fix: ['listenOnIpAddress'] },
  'config-no-advertised-url': { check: ['readStartupLog'], fix: ['advertiseUrl'] },
  'config-timing': { check: ['compareTimeouts'], fix: ['raiseTimeout'] },
  'config-rejected': {
    check: [{ id: 'lookUpValues', command: 'etcd --help' }],
    fix: [
      'quoteValue',
      'joinItems',
      'writeList',
      'writeNumber',
      'writeBoolean',
      'writeNanoseconds',
      'correctLine',
    ],
  },
  'config-no-certificate': { check: ['readStartupLog'], fix: ['setCertificate', 'usePlainHttp'] },
  'config-key-pair': { check: ['readStartupLog'], fix: ['setFlag'] },
  'config-foreign-listener': {
    check: [{ id: 'listOwnAddresses', command: 'ip -brief address' }],
    fix: ['useOwnAddress'],
  },
  'config-shared-port': { check: ['listSockets'], fix: ['useSeparatePorts', 'removeOverlap'] },
  'config-shared-data-dir': { check: ['searchLogs'], fix: ['useSeparateDirectories'] },
  'config-name-not-listed': { check: ['compareConfigFiles'], fix: ['useListedName', 'matchName'] },
  'config-url-not-listed': { check: ['checkName'], fix: ['matchUrl'] },
  'config-duplicate-url': { check: ['compareConfigFiles'], fix: ['correctList'] },
  'config-duplicate-name': {
    check: ['compareConfigFiles'],
    fix: ['useOwnEntry'],
    procedures: ['move-member', 'rebuild-from-member'],
  },
  'config-nothing-to-join': {
    check: ['readStartupLog'],
    fix: [{ id: 'createCluster', hasWarning: true }],
  },
  'config-bitnami-password': { check: ['readStartupLog'], fix: ['setPassword'] },

  // The members start, but do not work together
  'config-wrong-scheme': { check: ['searchLogs'], fix: ['useSameScheme'] },
  'config-mixed-schemes': {
    check: ['compareConfigFiles'],
    fix: ['useSameScheme'],
    procedures: ['update-peer-url'],
  },
  'config-no-peer-tls': { check: ['searchLogs'], fix: ['setPeerTls'] },
  'config-different-tokens': {
    check: ['compareConfigFiles'],
    fix: ['useSameToken'],
    procedures: ['move-member', 'rebuild-from-member'],
  },
  'config-different-peers': {
    check: ['compareConfigFiles'],
    fix: ['useSameList'],
    procedures: ['move-member', 'rebuild-from-member'],
  },
  'config-separate-clusters': {
    check: ['compareRunningClusterIds'],
    fix: ['createOneCluster'],
    procedures: ['move-member', 'rebuild-from-member'],
  },
  'config-force-new-cluster': {
    check: [{ id: 'countMembers', command: 'etcdctl --endpoints={endpoint} member list -w table' }],
    fix: ['removeFlag', 'chooseData'],
    procedures: ['move-member', 'rebuild-from-member'],
  },
  'config-loopback-listener': {
    check: ['listSockets', 'requestPeerUrl'],
    fix: ['listenExternally'],
  },
  'config-peer-port': { check: ['listSockets', 'requestPeerUrl'], fix: ['useAdvertisedPort'] },
  'config-local-peer-url': {
    check: ['requestPeerUrl'],
    fix: ['advertiseReachableUrl'],
    procedures: ['update-peer-url'],
  },
  'config-unknown-service': { check: ['searchLogs'], fix: ['addAlias'] },
  'config-too-few-replicas': {
    check: [{ id: 'countPods', command: 'kubectl get statefulset {name}' }],
    fix: [{ id: 'scaleUp', command: 'kubectl scale statefulset {name} --replicas={size}' }],
  },
} as const satisfies Record<string, RuleSteps>;
