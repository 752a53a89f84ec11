import type { RuleAdvice } from '#analysis/findings/advice.ts';
import {
  AUTO_COMPACT,
  CHECK_EACH_LIST,
  CHECK_IN_USE,
  RAISE_QUOTA,
} from '#analysis/findings/advice/en/status/steps.ts';

export const data: RuleAdvice = {
  'status-corrupt-alarm': {
    title: [
      'The members’ data differs, and the CORRUPT alarm names {member}.',
      'The members’ data differs, and etcd has raised the CORRUPT alarm.',
    ],
    what: [
      'A corruption check found different hashes for the same revision.',
      'While the CORRUPT alarm is active, the cluster rejects writes, but reads can still ' +
        'return wrong data.',
    ],
    doubt:
      'The alarm can name a healthy member if the leader is the damaged one. The hashes of ' +
      'all members would settle it.',
    check: [
      {
        text:
          'Compare the hashes at one revision. The member that disagrees with the majority is ' +
          'the damaged one.',
        command: 'etcdctl --endpoints={endpoints} endpoint hashkv --rev={revision} -w table',
      },
    ],
    fix: [],
  },
  'status-nospace-alarm': {
    title: [
      'The database of {member} reached its quota, so the cluster rejects writes.',
      'The database reached its quota, so the cluster rejects writes.',
    ],
    what: [
      'The NOSPACE alarm allows only reads and deletes, and it stays active until you ' +
        'clear it.',
      'The database takes up {size}.',
      'Of that, {inUse} is in use.',
      'The quota is {quota}.',
    ],
    check: [CHECK_IN_USE],
    fix: [RAISE_QUOTA, AUTO_COMPACT],
  },
  'status-at-quota': {
    title: [
      'The database of {member} has used up at least 95% of its quota.',
      'The database has used up at least 95% of its quota.',
    ],
    what: [
      'The database takes up {size}.',
      'Of that, {inUse} is in use.',
      'The quota is {quota}.',
      'At the quota, etcd raises the NOSPACE alarm and the whole cluster rejects writes.',
    ],
    check: [
      {
        text: 'See whether the alarm is already active.',
        command: 'etcdctl --endpoints={endpoints} alarm list',
      },
      CHECK_IN_USE,
    ],
    fix: [RAISE_QUOTA, AUTO_COMPACT],
  },
  'status-separate-clusters': {
    title: [
      'These members belong to {count} separate clusters.',
      'These members belong to separate clusters.',
    ],
    what: [
      'They report different cluster IDs or member lists, so a write to one never reaches ' +
        'the others.',
      'This happens when a member first starts without the others in `--initial-cluster`.',
    ],
    doubt:
      'The outputs come from separate commands. Ignore this if they were meant for ' +
      'different clusters, or if the cluster was restored in between. One `endpoint status ' +
      '-w json` for all endpoints would settle it.',
    check: [CHECK_EACH_LIST],
    fix: [],
  },
  'status-several-leaders': {
    title: [
      '{count} members claim to be the leader, so they run as separate clusters.',
      'Several members claim to be the leader, so they run as separate clusters.',
    ],
    what: [
      'One cluster has at most one leader per term.',
      'A member that first starts without the others in `--initial-cluster` forms its own ' +
        'cluster and leads it.',
    ],
    doubt:
      'The leader may have changed while etcdctl ran, or one member may have several ' +
      'addresses. The member list of each endpoint would settle it.',
    check: [CHECK_EACH_LIST],
    fix: [],
  },
};
