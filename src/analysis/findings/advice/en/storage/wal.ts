import type { RuleAdvice } from '#analysis/findings/advice.ts';
import { CHECK_OTHERS_HEALTH } from '#analysis/findings/advice/en/checks.ts';
import {
  CHECK_KERNEL_LOG,
  LIST_FILES,
  RECOVERED,
} from '#analysis/findings/advice/en/startup/common.ts';
import { titles } from '#analysis/findings/advice/titles.ts';

const KEEP_THE_WAL =
  'Do not delete or edit WAL files to get the member started: it would forget its ' +
  'votes and the entries that it acknowledged.';

export const wal: RuleAdvice = {
  'wal-checksum': {
    title: titles('The write-ahead log of {member} is damaged.'),
    what: [
      'A record in the WAL does not match its checksum. etcd can only repair an ' +
        'incomplete last record, so it refuses to start.',
      KEEP_THE_WAL,
      ...RECOVERED,
    ],
    check: [LIST_FILES, CHECK_KERNEL_LOG, CHECK_OTHERS_HEALTH],
    fix: [],
  },
  'wal-record': {
    title: titles('The write-ahead log of {member} is damaged.'),
    what: [
      'A record in the WAL is cut off or cannot be decoded. This usually follows a power ' +
        'failure or a full disk.',
      KEEP_THE_WAL,
      ...RECOVERED,
    ],
    check: [LIST_FILES, CHECK_KERNEL_LOG, CHECK_OTHERS_HEALTH],
    fix: [
      {
        text:
          'If the error is "max entry size limit exceeded", copy the data directory and try ' +
          'the latest patch release, which can repair an incomplete last record.',
      },
    ],
  },
  'snap-file': {
    title: titles('A Raft snapshot file of {member} is damaged.'),
    what: [
      'etcd cannot use `{path}`.',
      'It falls back to an older snapshot, which works only if the WAL still reaches back ' +
        'that far.',
      ...RECOVERED,
    ],
    check: [LIST_FILES, CHECK_KERNEL_LOG, CHECK_OTHERS_HEALTH],
    fix: [
      {
        text:
          'If the member starts, its data needs no repair. Replace it only if it ' + 'does not.',
      },
    ],
  },
  'wal-incomplete': {
    title: titles('Part of the write-ahead log of {member} is missing.'),
    what: [
      'The WAL is empty, has a gap, or does not match the snapshot files, so etcd cannot ' +
        'rebuild its Raft log.',
      'Files in `member/wal` or `member/snap` were probably deleted, cut short or mixed ' +
        'with another copy.',
      ...RECOVERED,
    ],
    check: [
      LIST_FILES,
      { text: 'Check that `--wal-dir`, if you use it, has not changed and is mounted.' },
      CHECK_OTHERS_HEALTH,
    ],
    fix: [{ text: 'If files were only moved, stop etcd and put them back.' }],
  },
  'wal-unreadable': {
    title: titles('The write-ahead log of {member} is damaged.'),
    what: [
      'etcd could neither read nor repair the WAL, so it refuses to start.',
      KEEP_THE_WAL,
      ...RECOVERED,
    ],
    check: [LIST_FILES, CHECK_KERNEL_LOG, CHECK_OTHERS_HEALTH],
    fix: [],
  },
  'wal-truncated': {
    title: titles('The write-ahead log of {member} was cut short.'),
    what: [
      'etcd removed an incomplete record from the end of the WAL, but entries that it had ' +
        'acknowledged are gone too.',
      'The leader expects the log up to index {commit}, but it ends at {lastIndex}.',
      ...RECOVERED,
    ],
    check: [
      { text: 'Check that the disk, its controller and the hypervisor honor fsync.' },
      CHECK_KERNEL_LOG,
      CHECK_OTHERS_HEALTH,
    ],
    fix: [],
  },
};
