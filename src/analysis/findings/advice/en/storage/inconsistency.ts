import type { RuleAdvice, Step } from '#analysis/findings/advice.ts';
import { CHECK_STATUS } from '#analysis/findings/advice/en/checks.ts';
import { RECOVERED } from '#analysis/findings/advice/en/startup/common.ts';
import { titles } from '#analysis/findings/advice/titles.ts';

const COMPARE_HASHES: Step = {
  text: 'Compare the hashes of all members at the same revision.',
  command: 'etcdctl --endpoints={endpoints} endpoint hashkv --rev={revision} -w table',
};

const UPGRADE: Step = {
  text:
    'After the repair, install the latest patch release, one member at a time. etcd ' +
    '3.5.0 to 3.5.2 can become inconsistent after a crash.',
};

const WHICH_MEMBER =
  'The log shows that members differ, but does not prove which one is damaged. The ' +
  'hashes of all members would settle it.';

export const inconsistency: RuleAdvice = {
  'inconsistent-at-start': {
    title: titles('The data of {member} differs from that of a peer.'),
    what: [
      'At startup, its keys had a different hash than those of a peer at the same ' +
        'revision, so it refused to serve clients.',
      'One damaged peer is enough to stop a healthy member in this way.',
      ...RECOVERED,
    ],
    doubt: WHICH_MEMBER,
    check: [COMPARE_HASHES, CHECK_STATUS],
    fix: [UPGRADE],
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
      'The leader compares the others with itself, so a damaged leader reports healthy ' +
        'members.',
    ],
    doubt: WHICH_MEMBER,
    check: [
      COMPARE_HASHES,
      CHECK_STATUS,
      {
        text: 'See whether the alarm is active. It does not always name a member.',
        command: 'etcdctl --endpoints={endpoints} alarm list',
      },
    ],
    fix: [UPGRADE],
  },
};
