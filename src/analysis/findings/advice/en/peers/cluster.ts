/** Advice for a lost quorum, and for members that belong to different clusters. */

import type { RuleAdvice, Step } from '#analysis/findings/advice.ts';
import { LIST_MEMBERS } from '#analysis/findings/advice/en/checks.ts';
import { titles } from '#analysis/findings/advice/titles.ts';

const OLDER_DATA =
  '{newerMembers} started without data when {olderMembers} already had some, so the older ' +
  'data is probably on {olderMembers}.';

const CHOOSE_CLUSTER: Step = {
  text:
    'etcd cannot merge clusters. Decide whose data to keep, and point all clients at ' +
    'that cluster.',
};

const COMPARE_CLUSTER_IDS: Step = {
  text: 'Compare the `cluster_id` that each member reports.',
  command: 'etcdctl --endpoints={endpoints} endpoint status -w json',
};

const COMPARE_REVISIONS: Step = {
  text: 'Compare the `revision` of all members. A new cluster starts at 1.',
  command: 'etcdctl --endpoints={endpoints} endpoint status -w json',
};

const COMPARE_FLAGS: Step = {
  text:
    'Compare `--initial-cluster` and `--initial-cluster-token` on all members. They take ' +
    'effect only on the first start, with an empty data directory.',
};

export const cluster: RuleAdvice = {
  'cluster-id-rejected': {
    title: [
      '{member} belongs to a different cluster than its peers.',
      'Members reject each other because their cluster IDs differ.',
    ],
    what: [
      'Its cluster ID is {oddCluster}, but that of {others} is {mainCluster}.',
      'The local cluster ID is {localCluster}, and the peer’s is {remoteCluster}.',
      'It was started with the token `{token}` instead of `{otherToken}`.',
      'A member keeps the ID from its first start. The IDs differ if it was bootstrapped ' +
        'with other settings, was added with `--initial-cluster-state=new`, or has another ' +
        'cluster’s data.',
      OLDER_DATA,
    ],
    check: [COMPARE_CLUSTER_IDS, COMPARE_FLAGS, LIST_MEMBERS],
    fix: [
      { text: 'If the requests come from a leftover member of an old cluster, stop that member.' },
      {
        text:
          'Otherwise, decide which cluster has the data to keep. Correcting the flags alone ' +
          'does not change the ID.',
      },
    ],
  },
  'clusters-running-apart': {
    title: ['{member} runs as a separate cluster.', 'The members run as separate clusters.'],
    what: [
      'There are {count|cluster|clusters}: {groups}.',
      'Each elects its own leader and stores its own data, so no log shows an error. ' +
        'Clients see different keys depending on the member that they reach.',
      OLDER_DATA,
    ],
    doubt:
      'This is fine if they are meant to be separate. The `--initial-cluster` setting of ' +
      'each member would settle it.',
    check: [COMPARE_CLUSTER_IDS, COMPARE_FLAGS],
    fix: [CHOOSE_CLUSTER],
  },
  'quorum-lost': {
    title: [
      'The cluster had no quorum until {recovered}.',
      'The cluster has no quorum and cannot elect a leader.',
    ],
    what: [
      'A leader needs {quorum} of the {size} voting members.',
      'From {since}, {peer} started {count|election|elections} without success.',
      'No response came from {missing}.',
      'Without a leader, writes and linearizable reads fail.',
    ],
    doubt: 'The other members may have a quorum without this one. Their logs would settle it.',
    check: [
      {
        text:
          'Check which members are running. Unlike `endpoint health`, this works without a ' +
          'quorum.',
        command: 'etcdctl --endpoints={endpoints} endpoint status -w table',
      },
      {
        text: 'Read the end of the log of each missing member.',
      },
    ],
    fix: [
      {
        text:
          'Start the missing members with their data, or repair the network to them. The ' +
          'cluster recovers automatically once a majority is connected. Members cannot be ' +
          'added or removed until then.',
      },
    ],
  },
  'restarted-alone': {
    title: titles('{member} lost its data and now runs as a separate, empty cluster.'),
    what: [
      'It started without data while its `--initial-cluster` listed only itself, so it ' +
        'created a new cluster instead of joining the others.',
      'This start was at {emptyAt} UTC.',
      'It looks healthy, accepts writes and can even have its old cluster ID, but its ' +
        'clients see none of the old keys.',
    ],
    check: [COMPARE_REVISIONS],
    fix: [
      {
        text:
          'Stop the clients of this member now, such as the Kubernetes API server on its node. ' +
          'Correcting the flags does not help, because etcd ignores them once it has data.',
      },
    ],
  },
  'restarted-empty': {
    title: titles('{member} started a new, empty cluster after its data was damaged or lost.'),
    what: [
      'It found no data and bootstrapped again. It may look healthy, but it has none of ' +
        'the old keys.',
      'This start was at {emptyAt} UTC.',
    ],
    doubt:
      'If other members kept their data, it may have received a copy from them. Their logs ' +
      'would settle it.',
    check: [COMPARE_REVISIONS],
    fix: [
      {
        text:
          'If that was not intended, stop its clients now, and keep any old data directory. If ' +
          'other members still have the data, add their logs to this diagnosis before you ' +
          'restore anything.',
      },
    ],
  },
};
