/** The steps to take for members that crash, are stopped, or fail to replace their database. */

import { GET_LOG, type RuleSteps } from '#analysis/findings/advice/steps.ts';

export const CRASHES_STEPS = {
  'memory-killed': { check: ['readKernelLog', 'checkMemory'], fix: ['addMemory', 'reduceMemory'] },
  'memory-exhausted': { check: ['checkMemory'], fix: ['addMemory', 'reduceMemory'] },
  'memory-victim-unknown': {
    check: ['readKernelLog', 'checkMemory'],
    fix: ['addMemory', 'reduceMemory'],
  },
  'files-exhausted': { check: ['checkOpenFiles', 'findConnections'], fix: ['raiseFileLimit'] },
  'files-nearly-exhausted': {
    check: ['checkOpenFiles', 'findConnections'],
    fix: ['raiseFileLimit'],
  },
  'stopped-repeatedly': {
    check: [
      {
        id: 'readKubeletLog',
        command: "journalctl -u kubelet --since -1h | grep -iE 'etcd|sandbox'",
      },
      {
        id: 'compareDrivers',
        command:
          'containerd config dump | grep SystemdCgroup; grep cgroupDriver /var/lib/kubelet/config.yaml',
      },
    ],
    fix: ['matchDrivers', 'correctProbe'],
  },
  'stopped-by-probe': { check: ['readPreviousLog', 'checkHealth'], fix: ['relaxProbe'] },
  'stopped-by-timeout': {
    check: ['readUnitLog', 'checkOthersHealth'],
    fix: ['startTogether', 'correctUnit'],
  },
  'crash-seen-by-supervisor': { check: [...GET_LOG], fix: [] },
  'member-not-serving': { check: ['checkStatus', 'listMembers'], fix: ['keepData'] },
  'error-fields-missing': { check: ['checkStatus'], fix: [] },
  'crash-fatal': { check: ['checkOthersHealth', 'searchMessage'], fix: ['restartWithData'] },
  'crash-killed': {
    check: ['readKernelLog', 'readUnitLog', 'checkOthersHealth'],
    fix: ['restartWithData'],
  },
  'crash-of-program': { check: ['readEarlierLines', 'checkHealth'], fix: [] },
  'snapshot-not-applied': {
    check: ['checkOthersHealth', 'listDataFiles', 'findDiskErrors', 'searchMessage'],
    fix: ['restartWithData'],
    procedures: ['replace-member'],
  },
  'snapshot-index-mismatch': {
    check: ['checkOthersHealth', 'listDataFiles', 'searchMessage'],
    fix: ['restartWithData'],
    procedures: ['replace-member'],
  },
  'snapshot-not-sent': { check: ['checkStatus', 'testPeerUrl'], fix: ['clearPath'] },
  'defrag-failed': {
    check: ['checkSizeInUse', { id: 'checkSpace', command: 'df -h {dataDir}' }],
    fix: ['retryLonger'],
  },
} as const satisfies Record<string, RuleSteps>;
