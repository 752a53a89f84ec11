import type { Advice, RuleAdvice, Step } from '#analysis/findings/advice.ts';
import { CHECK_OTHERS_HEALTH } from '#analysis/findings/advice/en/checks.ts';
import {
  CHECK_KERNEL_LOG,
  LIST_FILES,
  RECOVERED,
} from '#analysis/findings/advice/en/startup/common.ts';
import { titles } from '#analysis/findings/advice/titles.ts';

const USUAL_REASONS =
  'The usual reasons are a power failure on storage that ignores fsync, a failing ' +
  'disk, or a copy made while etcd ran.';

const CHECK_FILE: Step = {
  text:
    'With etcd stopped, check the file with the `bbolt` tool, which is installed ' + 'separately.',
  command: 'bbolt check {dataDir}/member/snap/db',
};

const TEMPORARY_COPY: Advice = {
  title: titles('{member} crashed on a temporary copy of its data.'),
  what: [
    'At startup, k3s and RKE2 copy the data directory and run a temporary etcd on the ' +
      'copy. A copy that is made while etcd is running can be damaged although the ' +
      'original is intact.',
    ...RECOVERED,
  ],
  doubt:
    'The original is damaged only if the crash repeats while no other etcd is running on ' +
    'this machine.',
  check: [CHECK_KERNEL_LOG],
  fix: [
    {
      text:
        'Restart the k3s or RKE2 service first. If it crashes again, reboot the machine, ' +
        'which also stops a leftover etcd pod. If it starts, no repair is needed.',
    },
  ],
};

export const database: RuleAdvice = {
  'db-header': {
    title: titles('The database file of {member} is damaged.'),
    what: [
      '`member/snap/db` is too short or has no valid meta page, so etcd cannot open it.',
      USUAL_REASONS,
      ...RECOVERED,
    ],
    check: [LIST_FILES, CHECK_KERNEL_LOG, CHECK_OTHERS_HEALTH],
    fix: [],
  },
  'db-pages': {
    title: titles('The database file of {member} is damaged.'),
    what: [
      'bbolt, the storage engine, found invalid pages in `member/snap/db`. Restarting ' +
        'does not repair them.',
      USUAL_REASONS,
      ...RECOVERED,
    ],
    check: [CHECK_FILE, CHECK_KERNEL_LOG, CHECK_OTHERS_HEALTH],
    fix: [],
  },
  'db-behind-snapshot': {
    title: titles('The database of {member} is missing or older than its last snapshot.'),
    what: [
      '`member/snap/db` lacks changes that the member had already applied, and etcd ' +
        'cannot rebuild them from the WAL.',
      'Its last snapshot is at index {index}.',
      'The usual reasons are a power failure, or a file that was deleted or copied while ' +
        'etcd ran.',
      ...RECOVERED,
    ],
    check: [LIST_FILES, CHECK_OTHERS_HEALTH],
    fix: [],
  },
  'db-fault': {
    title: titles('The database file of {member} is truncated or damaged.'),
    what: [
      'etcd crashed on a page of `member/snap/db` that lies outside the file or cannot be ' +
        'read.',
      USUAL_REASONS,
      ...RECOVERED,
    ],
    check: [CHECK_FILE, CHECK_KERNEL_LOG, CHECK_OTHERS_HEALTH],
    fix: [],
  },
  'db-crash': {
    title: titles('The database file of {member} is probably damaged.'),
    what: [
      'etcd crashed in a way that is typical of invalid pages in `member/snap/db`.',
      ...RECOVERED,
    ],
    doubt:
      'A bug or faulty memory can cause the same crash. If the log of the next start ' +
      'shows the same stack trace, the file is damaged.',
    check: [CHECK_FILE, CHECK_KERNEL_LOG, CHECK_OTHERS_HEALTH],
    fix: [
      {
        text:
          'Restart the member. If it runs and `bbolt check` found no errors, no repair is ' +
          'needed.',
      },
    ],
  },
  'db-contents': {
    title: titles('The database file of {member} is probably damaged.'),
    what: ['etcd found a missing or invalid record in its database.', ...RECOVERED],
    doubt:
      'Bugs in older releases cause some of these errors too. If the log of the next ' +
      'start shows the same error, the file is damaged.',
    check: [CHECK_FILE, CHECK_KERNEL_LOG, CHECK_OTHERS_HEALTH],
    fix: [{ text: 'Install the latest patch release, and restart the member.' }],
  },
  'db-not-opened': {
    title: titles('{member} cannot open its database file.'),
    what: [
      'This panic does not include the reason. A damaged `member/snap/db` is the most ' +
        'common one.',
      ...RECOVERED,
    ],
    doubt:
      'Wrong permissions or too little memory cause the same panic. Add the log line ' +
      'before it, whose `error` field gives the reason.',
    check: [LIST_FILES, CHECK_FILE],
    fix: [
      {
        text:
          'Add the log line with the reason to this diagnosis before you replace or restore ' +
          'anything.',
      },
    ],
  },
  'db-temporary-copy': TEMPORARY_COPY,
  'wal-temporary-copy': TEMPORARY_COPY,
};
