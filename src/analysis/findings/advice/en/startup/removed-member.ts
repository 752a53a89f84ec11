import type { RuleAdvice, Step } from '#analysis/findings/advice.ts';
import { LIST_MEMBERS } from '#analysis/findings/advice/en/checks.ts';
import { RECOVERED } from '#analysis/findings/advice/en/startup/common.ts';
import { titles } from '#analysis/findings/advice/titles.ts';

const STOP_IF_INTENDED: Step = {
  text:
    'If the removal was intended, stop and disable etcd on that machine. Otherwise, ' +
    'add it again.',
};

export const removedMember: RuleAdvice = {
  'removed-member-started': {
    title: titles('{member} was removed from the cluster, but is still being started.'),
    what: [
      'The cluster never accepts a removed ID again, so the member exits right after each ' +
        'start.',
      ...RECOVERED,
    ],
    doubt:
      'A member also logs this once during a planned removal. Its log from the last start ' +
      'on would show whether it was restarted.',
    check: [
      LIST_MEMBERS,
      {
        text:
          'Find out who removed it. Some Helm charts and operators remove a member when its ' +
          'pod stops.',
      },
    ],
    fix: [STOP_IF_INTENDED],
  },
  'removed-member-no-id': {
    title: titles('{member} may have been removed from the cluster.'),
    what: [
      'The Bitnami start script found old data but no member ID, so it stopped before starting ' +
        'etcd.',
      'The chart can remove a member when its pod stops.',
      ...RECOVERED,
    ],
    doubt:
      'The ID is also missing if the script could not save it or reach the other members. The ' +
      'member list would show whether this member is still registered.',
    check: [LIST_MEMBERS],
    fix: [
      {
        text:
          'If the member is listed, keep its data. If its data directory has an empty ' +
          '`member_id` file, write the listed ID into it. Then restart the pod.',
      },
      { text: 'Only if the member is not listed, add it again.' },
    ],
  },
  'removed-member-rejected': {
    title: titles('{member} was removed from the cluster, but still contacts it.'),
    what: [
      'The remaining members reject its messages. It is probably being restarted with its ' +
        'old data.',
    ],
    doubt:
      'These lines are normal for a few seconds after a removal. The log of the removed ' +
      'member would show whether it keeps starting.',
    check: [LIST_MEMBERS],
    fix: [STOP_IF_INTENDED],
  },
};
