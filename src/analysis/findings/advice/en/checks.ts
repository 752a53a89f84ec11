/** Checks that the advice of several rules shares. */

import type { Step } from '#analysis/findings/advice.ts';

export const CHECK_STATUS: Step = {
  text: 'Compare the leader, Raft index and database size of all members.',
  command: 'etcdctl --endpoints={endpoints} endpoint status -w table',
};

export const CHECK_HEALTH: Step = {
  text: 'Check which members can commit a request.',
  command: 'etcdctl --endpoints={endpoints} endpoint health',
};

export const CHECK_OTHERS_HEALTH: Step = {
  text:
    'Check whether the other members are healthy and have a quorum. Without the right ' +
    'TLS flags, healthy members appear to be down.',
  command: 'etcdctl --endpoints={otherEndpoints} endpoint health',
};

export const LIST_MEMBERS: Step = {
  text:
    'List the members and peer URLs that the cluster has on record. Since etcd 3.5, this ' +
    'needs a quorum.',
  command: 'etcdctl --endpoints={otherEndpoints} member list -w table',
};
