/** The steps to take for lost, damaged or inaccessible data. */

import type { RuleSteps } from '#analysis/findings/advice/steps.ts';

const REPLACE_OR_RESTORE = ['replace-member', 'rebuild-from-member', 'restore-backup'] as const;

const REPAIR_DATABASE = [
  'replace-member',
  'replay-wal',
  'rebuild-from-member',
  'restore-backup',
] as const;

const TEMPORARY_COPY = {
  check: ['findDiskErrors'],
  fix: ['restartService'],
  procedures: REPLACE_OR_RESTORE,
} as const;

export const STORAGE_STEPS = {
  // Lost data
  'majority-started-empty': {
    check: ['readOldKey'],
    fix: [
      'stopClients',
      'keepOldData',
      { id: 'keepNewData', hasWarning: true },
      { id: 'rebuildFromOldData', hasWarning: true },
    ],
    procedures: REPLACE_OR_RESTORE,
  },
  'majority-started-stale': {
    check: ['readLastKey'],
    fix: [
      'stopClients',
      'keepNewerData',
      { id: 'chooseMajority', hasWarning: true },
      { id: 'chooseMinority', hasWarning: true },
    ],
    procedures: REPLACE_OR_RESTORE,
  },
  'data-dir-copied': {
    check: ['listMembers', 'checkOthersHealth'],
    fix: ['stopCopy'],
    procedures: REPLACE_OR_RESTORE,
  },
  'data-dir-empty': {
    check: ['checkMount', 'checkOthersHealth'],
    fix: ['useLatestData'],
    procedures: REPLACE_OR_RESTORE,
  },
  'data-dir-older': {
    check: ['checkMount', 'listDataFiles', 'checkOthersHealth'],
    fix: ['useLatestData'],
    procedures: REPLACE_OR_RESTORE,
  },
  'already-bootstrapped': {
    check: ['checkMount', 'listMembers'],
    fix: ['useLatestData'],
    procedures: REPLACE_OR_RESTORE,
  },
  'files-deleted': {
    check: ['checkMount', 'findCleanupJobs'],
    fix: ['useLatestData'],
    procedures: REPLACE_OR_RESTORE,
  },

  // The database file
  'db-header': {
    check: ['listDataFiles', 'findDiskErrors', 'checkOthersHealth'],
    fix: [],
    procedures: REPAIR_DATABASE,
  },
  'db-pages': {
    check: ['checkDatabase', 'findDiskErrors', 'checkOthersHealth'],
    fix: [],
    procedures: REPAIR_DATABASE,
  },
  'db-behind-snapshot': {
    check: ['listDataFiles', 'checkOthersHealth'],
    fix: [],
    procedures: REPAIR_DATABASE,
  },
  'db-fault': {
    check: ['checkDatabase', 'findDiskErrors', 'checkOthersHealth'],
    fix: [],
    procedures: REPAIR_DATABASE,
  },
  'db-crash': {
    check: ['checkDatabase', 'findDiskErrors', 'checkOthersHealth'],
    fix: ['restartMember'],
    procedures: REPAIR_DATABASE,
  },
  'db-contents': {
    check: ['checkDatabase', 'findDiskErrors', 'checkOthersHealth'],
    fix: ['installPatch'],
    procedures: REPAIR_DATABASE,
  },
  'db-not-opened': { check: ['listDataFiles', 'checkDatabase'], fix: ['addReason'] },
  'db-temporary-copy': TEMPORARY_COPY,
  'wal-temporary-copy': TEMPORARY_COPY,

  // The WAL and Raft snapshots
  'wal-checksum': {
    check: ['listDataFiles', 'findDiskErrors', 'checkOthersHealth'],
    fix: [],
    procedures: REPLACE_OR_RESTORE,
  },
  'wal-record': {
    check: ['listDataFiles', 'findDiskErrors', 'checkOthersHealth'],
    fix: ['installPatch'],
    procedures: REPLACE_OR_RESTORE,
  },
  'snap-file': {
    check: ['listDataFiles', 'findDiskErrors', 'checkOthersHealth'],
    fix: ['tryStarting'],
    procedures: REPLACE_OR_RESTORE,
  },
  'wal-incomplete': {
    check: ['listDataFiles', 'checkWalDirectory', 'checkOthersHealth'],
    fix: ['putFilesBack'],
    procedures: REPLACE_OR_RESTORE,
  },
  'wal-unreadable': {
    check: ['listDataFiles', 'findDiskErrors', 'checkOthersHealth'],
    fix: [],
    procedures: REPLACE_OR_RESTORE,
  },
  'wal-truncated': {
    check: ['checkFsync', 'findDiskErrors', 'checkOthersHealth'],
    fix: [],
    procedures: REPLACE_OR_RESTORE,
  },

  // The file system
  'disk-full': {
    check: [
      { id: 'checkFreeSpace', command: 'df -h {dataDir}; df -i {dataDir}' },
      { id: 'checkUsedSpace', command: 'du -h {dataDir}' },
    ],
    fix: [{ id: 'freeSpace', hasWarning: true }, 'useOwnVolume'],
    procedures: ['reclaim-space'],
  },
  'disk-io-error': {
    check: ['findDiskErrors', 'checkOthersHealth'],
    fix: ['repairStorage'],
    procedures: REPLACE_OR_RESTORE,
  },
  'read-only-file-system': {
    check: [{ id: 'checkMountOptions', command: 'findmnt --target {dataDir}' }, 'findDiskErrors'],
    fix: ['useWritableVolume', { id: 'repairFileSystem', hasWarning: true }],
  },
  'key-file-unreadable': {
    check: ['checkFileOwner', 'checkSelinux'],
    fix: [{ id: 'changeFileOwner', command: 'chown {etcdUser} {path}' }],
  },
  'config-file-unreadable': { check: ['checkFileOwner', 'checkSelinux'], fix: ['grantAccess'] },
  'data-dir-mode': {
    check: ['checkDirectoryOwner'],
    fix: [{ id: 'changeMode', command: 'chmod 700 {dataDir}' }],
  },
  'data-dir-denied': {
    check: ['checkDirectoryOwner', 'checkSelinux'],
    fix: ['changeOwner', 'changeContainerOwner'],
  },
  'data-dir-not-listed': {
    check: ['checkDirectoryOwner', 'checkSelinux'],
    fix: ['changeOwner', 'changeContainerOwner'],
  },

  // Members whose data differs
  'inconsistent-at-start': {
    check: ['compareHashes', 'checkStatus'],
    fix: ['upgradeAfterRepair'],
    procedures: ['replace-inconsistent-member', 'restore-backup'],
  },
  'compaction-ahead': {
    check: ['compareRevisions', 'compareHashes'],
    fix: ['upgradeAfterRepair'],
    procedures: ['replace-inconsistent-member', 'restore-backup'],
  },
  'hash-mismatch': {
    check: [
      'compareHashes',
      'checkStatus',
      { id: 'listAlarms', command: 'etcdctl --endpoints={endpoints} alarm list' },
    ],
    fix: ['upgradeAfterRepair'],
    procedures: ['replace-inconsistent-member', 'restore-backup'],
  },
} as const satisfies Record<string, RuleSteps>;
