/** The steps to take for problems that status output and metrics show. */

import type { RuleSteps } from '#analysis/findings/advice/steps.ts';

export const STATUS_STEPS = {
  // Alarms and separate clusters
  'status-corrupt-alarm': {
    check: [
      {
        id: 'findOddHash',
        command: 'etcdctl --endpoints={endpoints} endpoint hashkv --rev={revision} -w table',
      },
    ],
    fix: [],
    procedures: ['replace-inconsistent-member', 'restore-backup'],
  },
  'status-hashes-differ': {
    check: ['compareHashes', 'readOldKeys'],
    fix: [],
    procedures: ['replace-inconsistent-member', 'restore-backup'],
  },
  'status-nospace-alarm': {
    check: ['checkSizeInUse'],
    fix: ['raiseQuota', 'autoCompact'],
    procedures: ['reclaim-space'],
  },
  'status-at-quota': {
    check: [
      { id: 'listAlarms', command: 'etcdctl --endpoints={endpoints} alarm list' },
      'checkSizeInUse',
    ],
    fix: ['raiseQuota', 'autoCompact'],
    procedures: ['reclaim-space'],
  },
  'status-separate-clusters': {
    check: ['compareMemberLists'],
    fix: [],
    procedures: ['move-member', 'rebuild-from-member'],
  },
  'status-several-leaders': {
    check: ['compareMemberLists'],
    fix: [],
    procedures: ['move-member', 'rebuild-from-member'],
  },

  // Unavailable members
  'status-member-isolated': { check: ['testPeerUrl', 'listMembers'], fix: ['openBothDirections'] },
  'status-checks-disagree': { check: ['checkOnMember', 'compareClients'], fix: [] },
  'status-no-response': {
    check: [
      { id: 'checkProcess', command: 'ss -ltnp | grep etcd' },
      { id: 'testAddress', command: 'curl {endpoint}/version' },
    ],
    fix: ['startMember', 'makeReachable'],
  },
  'status-unstarted-members': {
    check: ['checkListedUrl'],
    fix: ['startNewMember'],
    procedures: ['rebuild-from-member', 'restore-backup'],
  },
  'status-no-leader': {
    check: ['checkStatus'],
    fix: ['startMissingMembers'],
    procedures: ['rebuild-from-member', 'restore-backup'],
  },

  // Slow members
  'status-slow-fsync': { check: ['findDiskUsers'], fix: ['useFasterDisk'] },
  'status-slow-commit': { check: ['findDiskUsers', 'checkSizeInUse'], fix: ['useFasterDisk'] },
  'status-replication-lag': {
    check: [
      { id: 'watchGap', command: 'etcdctl --endpoints={endpoints} endpoint status -w table' },
      'testPeerUrl',
    ],
    fix: ['repairLink'],
  },
  'status-apply-lag': { check: ['findSlowRequests', 'findDiskUsers'], fix: ['reduceWrites'] },
} as const satisfies Record<string, RuleSteps>;
