/** English messages for the new cluster settings. */

export const englishNewCluster = {
  more: 'More settings',
  profile: 'etcd version',
  snapshotCount: 'Snapshot after … entries',
  snapshotDefault: 'etcd default',
  latency: 'Network latency',
  preVote: 'PreVote: a member asks whether it could win before it raises the term',
  checkQuorum: 'CheckQuorum: a leader steps down if it does not hear from a majority',
  enableV2: 'The v2 API (--enable-v2)',
  async: 'Asynchronous storage: a slow disk does not hold up the Raft loop',
};
