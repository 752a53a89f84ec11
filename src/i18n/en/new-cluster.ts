/** English messages for the new cluster settings. */

import { defineNamespace } from '#i18n/registry/namespaces.ts';

export const englishNewCluster = defineNamespace('new-cluster', {
  more: 'More settings',
  changeMembers: 'Add or remove members instead',
  profile: 'etcd version',
  snapshotCount: 'Entries between snapshots',
  snapshotDefault: 'etcd default',
  latency: 'Network latency',
  preVote: 'PreVote: a member checks that it can win before incrementing its term',
  checkQuorum: 'CheckQuorum: a leader steps down if it loses contact with a quorum',
  enableV2: 'v2 API (--enable-v2)',
  async: 'Asynchronous storage: a slow disk does not block the Raft loop',
});
