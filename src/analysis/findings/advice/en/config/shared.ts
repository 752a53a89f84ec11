/** Text that the advice for several configuration problems shares. */

import type { Step } from '#analysis/findings/advice.ts';

export const EXITS = 'etcd exits with `{error}`.';

export const UNIT_MAY_SET_IT =
  'The unit or script that reads this file may set the missing flags. Add it, or the ' +
  'member’s log, to settle this.';

export const READ_LOG: Step = { text: 'Start the member and read the last lines of its log.' };

export const COMPARE_FILES: Step = {
  text: 'Compare `--initial-cluster` and `--initial-cluster-token` in the files of all members.',
};

export const COMPARE_IDS: Step = {
  text: 'Compare the `cluster_id` that the running members report.',
  command: 'etcdctl --endpoints={endpoints} endpoint status -w json',
};

export const REQUEST_PEER_URL: Step = {
  text: 'From another member, request this member’s peer URL.',
  command: 'curl {peerUrl}/version',
};

export const LIST_SOCKETS: Step = {
  text: 'List the addresses on which etcd listens.',
  command: 'ss -ltnp | grep etcd',
};
