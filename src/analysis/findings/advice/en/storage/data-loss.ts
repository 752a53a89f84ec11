import type { RuleAdvice, Step } from '#analysis/findings/advice.ts';
import { CHECK_OTHERS_HEALTH, LIST_MEMBERS } from '#analysis/findings/advice/en/checks.ts';
import { LIST_FILES, RECOVERED } from '#analysis/findings/advice/en/startup/common.ts';
import { titles } from '#analysis/findings/advice/titles.ts';

const CHECK_MOUNT: Step = {
  text:
    'Check that `--data-dir` is the same as before, and that its volume is mounted and ' +
    'survives restarts.',
  command: 'findmnt --target {dataDir}',
};

const USE_LATEST_DATA: Step = {
  text:
    'If the latest data directory still exists, stop etcd and start it on that ' +
    'directory. Do not use an older copy.',
};

export const dataLoss: RuleAdvice = {
  'data-dir-empty': {
    title: titles('{member} came back with an empty data directory.'),
    what: [
      'The leader expects it to have the log up to index {commit}, but its log is new.',
      'A member cannot rejoin under its old ID without its data, so it panics.',
      ...RECOVERED,
    ],
    check: [CHECK_MOUNT, CHECK_OTHERS_HEALTH],
    fix: [USE_LATEST_DATA],
  },
  'data-dir-older': {
    title: titles('{member} has lost log entries that it had acknowledged.'),
    what: [
      'The leader expects it to have the log up to index {commit}, but its log ends at ' +
        '{lastIndex}.',
      'This happens when a data directory or virtual machine is rolled back to an older ' +
        'copy, or when a disk loses synced writes in a power failure.',
      ...RECOVERED,
    ],
    check: [CHECK_MOUNT, LIST_FILES, CHECK_OTHERS_HEALTH],
    fix: [USE_LATEST_DATA],
  },
  'already-bootstrapped': {
    title: titles('{member} has no data, but the cluster already knows it as a member.'),
    what: [
      'It found no WAL and tried to bootstrap, although a member with its peer URL has ' +
        'started before.',
      'Changing only `--initial-cluster-state` to `existing` is not safe, because the ' +
        'member would reuse its ID without its log.',
      ...RECOVERED,
    ],
    check: [CHECK_MOUNT, LIST_MEMBERS],
    fix: [USE_LATEST_DATA],
  },
  'files-deleted': {
    title: titles('The data directory of {member} disappeared while it was running.'),
    what: [
      'etcd could no longer find its own WAL or snapshot directory. They were deleted or ' +
        'moved, or their volume was unmounted.',
      ...RECOVERED,
    ],
    check: [
      CHECK_MOUNT,
      { text: 'Look for cleanup jobs that cover the directory, especially under `/tmp`.' },
    ],
    fix: [USE_LATEST_DATA],
  },
};
