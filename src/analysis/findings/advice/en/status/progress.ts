import type { RuleAdvice } from '#analysis/findings/advice.ts';
import {
  CHECK_DISK_LOAD,
  CHECK_IN_USE,
  CHECK_PEER_PORT,
  FASTER_DISK,
} from '#analysis/findings/advice/en/status/steps.ts';

export const progress: RuleAdvice = {
  'status-slow-fsync': {
    title: ['The disk of {member} is too slow for the WAL.', 'The disk is too slow for the WAL.'],
    what: [
      '{count} of {total} WAL fsyncs took longer than {worst}. etcd needs a 99th ' +
        'percentile below 10ms.',
      'These figures cover all the time since the member started.',
    ],
    check: [CHECK_DISK_LOAD],
    fix: [FASTER_DISK],
  },
  'status-slow-commit': {
    title: [
      'The disk of {member} is too slow for the database.',
      'The disk is too slow for the database.',
    ],
    what: [
      '{count} of {total} backend commits took longer than {worst}. etcd needs a 99th ' +
        'percentile below 25ms.',
      'These figures cover all the time since the member started.',
    ],
    check: [CHECK_DISK_LOAD, CHECK_IN_USE],
    fix: [FASTER_DISK],
  },
  'status-replication-lag': {
    title: ['{member} is far behind the leader.', 'A member is far behind the leader.'],
    what: [
      'Its Raft index is {count} entries behind that of {peer}.',
      'Serializable reads from it return stale data.',
    ],
    doubt:
      'A slow disk looks the same as a slow network, and a member that just started needs ' +
      "time to catch up. Its log and the leader's would settle it.",
    check: [
      {
        text: 'Run this twice. If the gap shrinks, the member is catching up.',
        command: 'etcdctl --endpoints={endpoints} endpoint status -w table',
      },
      CHECK_PEER_PORT,
    ],
    fix: [
      {
        text:
          'Repair the link to the leader, or reduce the write load. Do not stop another member ' +
          'until this one has caught up.',
      },
    ],
  },
  'status-apply-lag': {
    title: [
      '{member} applies entries more slowly than they are committed.',
      'A member applies entries more slowly than they are committed.',
    ],
    what: [
      '{count} committed entries are waiting to be applied.',
      'Beyond 5000, etcd rejects writes with `too many requests`.',
    ],
    doubt:
      'Expensive requests, a slow disk or a running defragmentation can each cause this. ' +
      "The member's log would show which.",
    check: [
      {
        text: 'Search its log for `took too long`, which names the slow requests.',
      },
      CHECK_DISK_LOAD,
    ],
    fix: [
      {
        text: 'Reduce the write rate, and split large transactions and range deletes.',
      },
    ],
  },
};
