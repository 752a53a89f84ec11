/** Advice for lost, damaged or inaccessible data. */

import { titles, type AreaText } from '#analysis/findings/advice.ts';
import { LATER_START } from '#i18n/en/advice/shared.ts';

const USUAL_REASONS =
  'The usual reasons are a power failure on storage that ignores fsync, a failing disk, or a ' +
  'copy made while etcd ran.';

const WHICH_MEMBER =
  'The log shows that members differ, but not which data is right. A majority is no proof, ' +
  'because it may have started empty. Add the logs of all members, from before their last start.';

const KEEP_THE_WAL =
  'Do not delete or edit WAL files to get the member started: it would forget its votes and the ' +
  'entries that it acknowledged.';

const MAY_BE_RECOVERABLE =
  'Because {onlyMember} is the only member, keep a copy of its data directory: the writes ' +
  'before the bad record may still be recoverable from that copy.';

const TEMPORARY_COPY = {
  title: titles('{member} crashed on a temporary copy of its data.'),
  what: [
    'At startup, k3s and RKE2 copy the data directory and run a temporary etcd on the copy. A ' +
      'copy that is made while etcd is running can be damaged although the original is intact.',
    ...LATER_START,
  ],
  doubt:
    'The original is damaged only if the crash repeats while no other etcd is running on this ' +
    'machine.',
  steps: {
    restartService:
      'Restart the k3s or RKE2 service first. If it crashes again, reboot the machine, which ' +
      'also stops a leftover etcd pod. If it starts, no repair is needed.',
  },
};

const COUNT_FIRST =
  ' Then follow `replace-member`, which counts the keys that each of the next two options ' +
  'would lose before it removes anything.';

export const storage: AreaText<'storage'> = {
  // Lost data
  'majority-started-empty': {
    title: [
      'A majority ({emptied}) started without its data. The old data is on {keepers}.',
      'A majority of the members started without its data.',
    ],
    what: [
      'These members created an empty cluster with the old ID. It looks healthy and accepts ' +
        'writes, but it has none of the old keys.',
      'The first of them started at {emptyAt}.',
    ],
    doubt:
      'The input does not show whether the remaining members still have their data. Their logs ' +
      'would settle it.',
    steps: {
      readOldKey: 'Ask one of {emptied} for a key that existed before. It should be missing.',
      stopClients: 'Stop the clients now, because they are working with the empty cluster.',
      keepOldData:
        'Stop etcd on {keepers} and copy its data directory, before the new leader overwrites ' +
        'it.' +
        COUNT_FIRST,
      keepNewData: {
        text:
          'To keep the data that the cluster serves now, replace {keepers} (`replace-member`). ' +
          'Recreate what you need from its copy before you restart the clients.',
        warning: 'All the old keys, users and roles then exist only in that copy.',
      },
      rebuildFromOldData: {
        text:
          'To go back to the old data, rebuild the cluster from the database of {keepers}, even ' +
          'if its revision is lower (`rebuild-from-member`).',
        warning:
          'This loses the writes that the empty cluster accepted. If {keepers} has applied some ' +
          'of them, its data is a mix of both histories.',
      },
    },
  },
  'majority-started-stale': {
    title: [
      'A majority ({stale}) restarted with older or restored data, which lacked entries ' +
        'that {keepers} had committed.',
      'A majority of the members restarted with older or restored data.',
    ],
    what: [
      'They elected a leader whose log ended at index {lastIndex}, although {keepers} had ' +
        'committed index {commit}.',
      'etcd cannot merge the two histories, and a higher revision does not show that one ' +
        'contains the other.',
    ],
    steps: {
      readLastKey:
        'Ask one of {stale} for the last key that was written before the failure. Older keys ' +
        'exist on both sides.',
      stopClients: 'Stop the clients now, because they are working with outdated data.',
      keepNewerData: 'Stop etcd on {keepers} and copy its data directory.' + COUNT_FIRST,
      chooseMinority: {
        text:
          'To keep the writes from before the failure, rebuild the cluster from the database of' +
          ' {keepers}, even if its revision is lower (`rebuild-from-member`).',
        warning:
          'This loses the writes that {stale} accepted since their restart. If {keepers} has ' +
          'applied some of them, its data is a mix of both histories.',
      },
      chooseMajority: {
        text:
          'To keep the data that the cluster serves now, replace {keepers} (`replace-member`). ' +
          'Then restart the clients, including those that cache keys.',
        warning: 'This loses the acknowledged writes that exist only on {keepers}.',
      },
    },
  },
  'data-dir-copied': {
    title: [
      '{member} was started with the data of {owner}.',
      '{member} was started with the data of another member.',
      'A member was started with the data of another member.',
    ],
    what: [
      'The data directory contains the member’s ID, so this process runs as {borrowedId}, while ' +
        'the cluster expects {memberId} at its address.',
      'Copying a data directory does not repair or add a member.',
    ],
    doubt:
      'Two members that have swapped their addresses log the same. The other members’ logs would ' +
      'settle it.',
    steps: {
      stopCopy:
        'Stop etcd on {member}, and leave the other members running. If its own data directory ' +
        'still exists, start it on that directory.',
    },
  },
  'data-dir-empty': {
    title: titles('{member} came back with an empty data directory.'),
    what: [
      'The leader expects it to have the log up to index {commit}, but its log is new.',
      'A member cannot rejoin under its old ID without its data, so it panics.',
      ...LATER_START,
    ],
  },
  'data-dir-older': {
    title: titles('{member} has lost log entries that it had acknowledged.'),
    what: [
      'The leader expects it to have the log up to index {commit}, but its log ends at ' +
        '{lastIndex}.',
      'This happens when a data directory or virtual machine is rolled back to an older copy, ' +
        'or when a disk loses synced writes in a power failure.',
      ...LATER_START,
    ],
  },
  'already-bootstrapped': {
    title: titles('{member} has no data, but the cluster already knows it as a member.'),
    what: [
      'It found no WAL and tried to bootstrap, although a member with its peer URL has started ' +
        'before.',
      'Changing only `--initial-cluster-state` to `existing` is not safe, because the member ' +
        'would reuse its ID without its log.',
      ...LATER_START,
    ],
  },
  'files-deleted': {
    title: titles('The data directory of {member} disappeared while it was running.'),
    what: [
      'etcd could no longer find its own WAL or snapshot directory. They were deleted or ' +
        'moved, or their volume was unmounted.',
      ...LATER_START,
    ],
    steps: {
      findCleanupJobs: 'Look for cleanup jobs that cover the directory, especially under `/tmp`.',
    },
  },

  // The database file
  'db-header': {
    title: titles('The database file of {member} is damaged.'),
    what: [
      '`member/snap/db` is too short or has no valid meta page, so etcd cannot open it.',
      USUAL_REASONS,
      ...LATER_START,
    ],
  },
  'db-pages': {
    title: titles('The database file of {member} is damaged.'),
    what: [
      'bbolt, the storage engine, found invalid pages in `member/snap/db`. Restarting does not ' +
        'repair them.',
      USUAL_REASONS,
      ...LATER_START,
    ],
  },
  'db-behind-snapshot': {
    title: titles('The database of {member} is missing or older than its last snapshot.'),
    what: [
      '`member/snap/db` lacks changes that the member had already applied, so etcd does not start.',
      'Its last snapshot is at index {index}.',
      'The usual reasons are a power failure, or a file that was deleted or copied while etcd ran.',
      ...LATER_START,
    ],
  },
  'db-fault': {
    title: titles('The database file of {member} is truncated or damaged.'),
    what: [
      'etcd crashed on a page of `member/snap/db` that lies outside the file or cannot be read.',
      USUAL_REASONS,
      ...LATER_START,
    ],
  },
  'db-crash': {
    title: titles('The database file of {member} is probably damaged.'),
    what: [
      'etcd crashed in a way that is typical of invalid pages in `member/snap/db`.',
      ...LATER_START,
    ],
    doubt:
      'A bug or faulty memory can cause the same crash. If the log of the next start shows the ' +
      'same stack trace, the file is damaged.',
    steps: {
      restartMember:
        'Restart the member. If it runs and `bbolt check` found no errors, no repair is needed.',
    },
  },
  'db-contents': {
    title: titles('The database file of {member} is probably damaged.'),
    what: ['etcd found a missing or invalid record in its database.', ...LATER_START],
    doubt:
      'Bugs in older releases cause some of these errors too. If the log of the next start shows ' +
      'the same error, the file is damaged.',
    steps: { installPatch: 'Install the latest patch release, and restart the member.' },
  },
  'db-not-opened': {
    title: titles('{member} cannot open its database file.'),
    what: [
      'This panic does not include the reason. A damaged `member/snap/db` is the most common one.',
      ...LATER_START,
    ],
    doubt:
      'Wrong permissions or too little memory cause the same panic. Add the log line before it, ' +
      'whose `error` field gives the reason.',
    steps: {
      addReason:
        'Add the log line with the reason to this diagnosis before you replace or restore ' +
        'anything.',
    },
  },
  'db-temporary-copy': TEMPORARY_COPY,
  'wal-temporary-copy': TEMPORARY_COPY,

  // The WAL and Raft snapshots
  'wal-checksum': {
    title: titles('The write-ahead log of {member} is damaged.'),
    what: [
      'A record in the WAL does not match its checksum. etcd can only repair an incomplete ' +
        'last record, so it refuses to start.',
      KEEP_THE_WAL,
      MAY_BE_RECOVERABLE,
      ...LATER_START,
    ],
  },
  'wal-record': {
    title: titles('The write-ahead log of {member} is damaged.'),
    what: [
      'A record in the WAL is cut off or cannot be decoded. This usually follows a power ' +
        'failure or a full disk.',
      KEEP_THE_WAL,
      MAY_BE_RECOVERABLE,
      ...LATER_START,
    ],
    steps: {
      installPatch:
        'If the error is "max entry size limit exceeded", copy the data directory and try the ' +
        'latest patch release, which can repair an incomplete last record.',
    },
  },
  'snap-file': {
    title: titles('A Raft snapshot file of {member} is damaged.'),
    what: [
      'etcd cannot use `{path}`.',
      'It falls back to an older snapshot, which works only if the WAL still reaches back that ' +
        'far.',
      ...LATER_START,
    ],
    steps: {
      tryStarting:
        'If the member starts, its data needs no repair. Replace it only if it does not.',
    },
  },
  'wal-incomplete': {
    title: titles('Part of the write-ahead log of {member} is missing.'),
    what: [
      'The WAL is empty, has a gap, or does not match the snapshot files, so etcd cannot ' +
        'rebuild its Raft log.',
      'Files in `member/wal` or `member/snap` were probably deleted, cut short or mixed with ' +
        'another copy.',
      ...LATER_START,
    ],
    steps: {
      checkWalDirectory: 'Check that `--wal-dir`, if you use it, has not changed and is mounted.',
      putFilesBack: 'If files were only moved, stop etcd and put them back.',
    },
  },
  'wal-unreadable': {
    title: titles('The write-ahead log of {member} is damaged.'),
    what: [
      'etcd could neither read nor repair the WAL, so it refuses to start.',
      KEEP_THE_WAL,
      MAY_BE_RECOVERABLE,
      ...LATER_START,
    ],
  },
  'wal-truncated': {
    title: titles('The write-ahead log of {member} was cut short.'),
    what: [
      'etcd removed an incomplete record from the end of the WAL, but entries that it had ' +
        'acknowledged are gone too.',
      'The leader expects the log up to index {commit}, but it ends at {lastIndex}.',
      ...LATER_START,
    ],
    steps: { checkFsync: 'Check that the disk, its controller and the hypervisor honor fsync.' },
  },

  // The file system
  'disk-full': {
    title: titles('The disk of {member} is full.'),
    what: [
      'The file system refused a write, and etcd stops when it cannot write its WAL or database.',
      'This is not the backend quota, so raising `--quota-backend-bytes` does not help.',
      ...LATER_START,
    ],
    steps: {
      checkFreeSpace: 'Check the free space and inodes.',
      checkUsedSpace: 'See how much of the space etcd uses.',
      freeSpace: {
        text:
          'Enlarge the volume or move other files off it, then start etcd. Each new WAL file ' +
          'needs 64 MB.',
        warning:
          'Do not delete anything under `member/`. The member cannot start without those files.',
      },
      useOwnVolume: 'Give etcd its own volume, so that logs and images cannot fill it.',
    },
  },
  'disk-io-error': {
    title: titles('The storage of {member} returns I/O errors.'),
    what: [
      'The operating system could not read or write a file. The disk, the file system or the ' +
        'connection to network storage has failed.',
      ...LATER_START,
    ],
    steps: {
      repairStorage:
        'Repair or reattach the storage, then start etcd. Replace the member only if its files ' +
        'turn out to be damaged.',
    },
  },
  'read-only-file-system': {
    title: titles('{member} cannot write, because its file system is read-only.'),
    what: [
      'Either the volume is mounted read-only, or the kernel made it read-only after a disk error.',
      ...LATER_START,
    ],
    steps: {
      checkMountOptions: 'Check the mount options.',
      useWritableVolume:
        'Put the data directory on a writable volume. In a container, remove `readOnly` or `:ro` ' +
        'from its mount. With systemd, add it to `ReadWritePaths`.',
      repairFileSystem: {
        text: 'After a disk error, unmount and repair the file system.',
        warning: 'A repair can discard damaged files. Copy the data directory first.',
      },
    },
  },
  'key-file-unreadable': {
    title: titles('{member} is not allowed to read a key or certificate.'),
    what: ['The user that runs etcd cannot open `{path}`.', ...LATER_START],
    steps: {
      changeFileOwner:
        'Give the file to the user that runs etcd. Do not make a private key readable by everyone.',
    },
  },
  'config-file-unreadable': {
    title: titles('{member} is not allowed to open a file that its settings name.'),
    what: ['The user that runs etcd cannot open `{path}`.', ...LATER_START],
    steps: {
      grantAccess:
        'Let that user read the configuration file, and write to the files in `--log-outputs`.',
    },
  },
  'data-dir-mode': {
    title: titles('{member} refuses a data directory whose mode is not 0700.'),
    what: [
      'A few 3.3 and 3.4 releases require this mode. Later releases only log a warning.',
      ...LATER_START,
    ],
    steps: { changeMode: 'Change the mode, or install the latest patch release.' },
  },
  'data-dir-denied': {
    title: titles('{member} is not allowed to access its data directory.'),
    what: [
      'The operating system denied access to `{path}`.',
      'This often happens with a new volume, or after root has run etcd or restored a snapshot.',
      ...LATER_START,
    ],
  },
  'data-dir-not-listed': {
    title: titles('{member} cannot read its data directory.'),
    what: [
      'etcd could not list `{dataDir}`. Usually, the directory belongs to a different user.',
      ...LATER_START,
    ],
    doubt:
      'The path may also be a file instead of a directory. With `--logger=zap`, the log of etcd ' +
      '3.4 includes the reason.',
  },

  // Members whose data differs
  'inconsistent-at-start': {
    title: titles('The data of {member} differs from that of a peer.'),
    what: [
      'At startup, its keys had a different hash than those of a peer at the same revision, so ' +
        'it refused to serve clients.',
      'One damaged peer is enough to stop a healthy member in this way.',
      ...LATER_START,
    ],
    doubt: WHICH_MEMBER,
  },
  'compaction-ahead': {
    title: [
      'The data of {member} is probably behind that of the other members.',
      'The data of a member is probably behind that of the others.',
    ],
    what: [
      'It keeps failing to compact, because it has not reached the requested revision. ' +
        'Members that have applied the same entries should have the same revision.',
    ],
    doubt:
      'If every member logs this, a client is requesting wrong revisions, for example after' +
      ' a restore. The status of all members would settle it.',
  },
  'hash-mismatch': {
    title: [
      'The data of the leader, {leader}, differs from that of most members.',
      'The data of {member} differs from that of the leader.',
      'The members do not all have the same data.',
    ],
    what: [
      'A corruption check found different contents at the same revision.',
      'While the CORRUPT alarm is active, the cluster rejects writes, but reads can still ' +
        'return wrong data.',
      'The leader compares the others with itself, so a damaged leader reports healthy members.',
    ],
    doubt: WHICH_MEMBER,
    steps: { listAlarms: 'See whether the alarm is active. It does not always name a member.' },
  },
};
