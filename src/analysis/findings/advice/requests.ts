/** The steps to take for slow or rejected requests. */

import type { RuleSteps } from '#analysis/findings/advice/steps.ts';

export const REQUESTS_STEPS = {
  'quota-exceeded': {
    check: [
      { id: 'listAlarms', command: 'etcdctl --endpoints={endpoints} alarm list' },
      { id: 'compareSizes', command: 'etcdctl --endpoints={endpoints} endpoint status -w json' },
    ],
    fix: ['raiseQuota', 'autoCompact'],
    procedures: ['reclaim-space'],
  },
  'quota-raised': {
    check: [
      { id: 'listAlarms', command: 'etcdctl --endpoints={endpoints} alarm list' },
      { id: 'compareSizes', command: 'etcdctl --endpoints={endpoints} endpoint status -w json' },
    ],
    fix: ['disarmAlarm', 'autoCompact'],
    procedures: ['reclaim-space'],
  },
  'quota-full-or-alarm': {
    check: [
      {
        id: 'compareWithQuota',
        command: 'etcdctl --endpoints={endpoints} endpoint status -w json',
      },
      { id: 'listAlarms', command: 'etcdctl --endpoints={endpoints} alarm list' },
    ],
    fix: ['makeRoom', 'disarmIfRoom', 'autoCompact'],
    procedures: ['reclaim-space'],
  },
  'alarm-fields-missing': {
    check: [{ id: 'listAlarms', command: 'etcdctl --endpoints={endpoints} alarm list' }],
    fix: [],
  },
  'requests-slow-disk': { check: ['checkDiskMetrics'], fix: ['fixDiskFirst'] },
  'requests-slow-pause': { check: ['checkHealth'], fix: ['removePause'] },
  'requests-slow-defragmentation': {
    check: [
      { id: 'compareSizes', command: 'etcdctl --endpoints={endpoints} endpoint status -w json' },
    ],
    fix: ['defragmentLess'],
  },
  'requests-slow-compaction': {
    check: ['checkDiskMetrics'],
    fix: ['compactMoreOften', 'addResources'],
  },
  'requests-slow-large-range': { check: ['findClient', 'checkCpu'], fix: ['readInPages'] },
  'requests-slow-read-index': {
    check: [
      'checkStatus',
      'checkDiskMetrics',
      {
        id: 'readRoundTripMetric',
        command: 'curl -s {endpoint}/metrics | grep etcd_network_peer_round_trip_time_seconds',
      },
    ],
    fix: ['restoreMember', 'addResources'],
  },
  'requests-slow': { check: ['checkDiskMetrics', 'checkCpu'], fix: ['addResources'] },
  'requests-backlog': {
    check: [
      {
        id: 'watchBacklog',
        command: "curl -s {endpoint}/metrics | grep -E 'proposals_(committed|applied)_total'",
      },
      'checkDiskMetrics',
    ],
    fix: ['reduceWrites', 'addResources'],
  },
} as const satisfies Record<string, RuleSteps>;
