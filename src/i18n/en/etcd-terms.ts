/** English definitions of the etcd and Kubernetes terms, by the lesson that teaches them. */

import { englishGlossary } from '#i18n/en/page/glossary.ts';
import { term } from '#i18n/glossary.ts';
import { defineNamespace } from '#i18n/registry/namespaces.ts';

export const englishEtcdTerms = defineNamespace('etcd-terms', {
  'keys-and-revisions': {
    endpoint: term('endpoint', 'The address at which a client reaches one member.'),
    prefix: term(
      'prefix',
      'The start of a key. One request can read, watch or delete all keys with the same prefix.',
      'prefixes',
    ),
    revision: englishGlossary.revision,
    createRevision: term(
      'create_revision',
      'The revision at which a key was created. A transaction sees 0 if the key does not exist.',
    ),
    modRevision: term('mod_revision', 'The revision at which a key was last changed.'),
    version: term(
      'version',
      'The number of times that a key has been written since it was created, starting at 1. Deleting the key resets it.',
    ),
    mvcc: term(
      'MVCC',
      'Multi-version concurrency control. A write adds a new version of a key, and earlier versions stay readable until they are compacted.',
      'multi-version concurrency control',
      'multiversion concurrency control',
    ),
  },
  'read-consistency': {
    serializable: term(
      'serializable read',
      'A read that one member serves from its own store. It needs no quorum, but can be stale.',
      'serializable',
    ),
    consistency: term(
      'consistency',
      'The guarantee about which writes a read sees. With strong consistency, it sees every completed write.',
    ),
    availability: term(
      'availability',
      'The ability to serve requests. A member that is cut off from the quorum cannot offer both availability and strong consistency.',
    ),
  },
  timeouts: {
    unknownOutcome: term(
      'unknown outcome',
      'The result of a write that timed out. It may have failed, may have succeeded, or may still succeed later.',
      'unknown',
    ),
    idempotent: term(
      'idempotent',
      'Having the same effect whether it runs once or several times. A repeated put can still overwrite another client’s write.',
      'idempotence',
      'idempotency',
    ),
  },
  transactions: {
    transaction: term(
      'transaction',
      'A request that checks conditions and then runs one of two lists of operations, all in one atomic step.',
      'txn',
    ),
    compareAndSwap: term(
      'compare-and-swap',
      'A write that takes effect only if the key has not changed since the client read it.',
      'CAS',
    ),
    lostUpdate: term(
      'lost update',
      'Two clients read the same value and both write a change, so the second write erases the first.',
    ),
  },
  watches: {
    watch: englishGlossary.watch,
    event: term(
      'event',
      'A watch’s report of one put or delete, with the key and the revision of the change.',
    ),
    startRevision: term(
      'start revision',
      'The first revision that a watch reports. To resume, a client uses the revision after the last one that it received.',
    ),
    compactedRevision: term(
      'compacted revision',
      'The revision up to which history has been discarded. A read or watch at an earlier revision fails.',
      'compacted',
      'compaction',
    ),
  },
  leases: {
    lease: englishGlossary.lease,
    ttl: term(
      'TTL',
      'Time to live: how long a lease lasts without renewal. It runs on the leader’s clock, and starts over when the leader changes.',
      'time to live',
    ),
    serviceDiscovery: term(
      'service discovery',
      'Finding the running instances of a service. Each one registers a key with a lease, and clients watch those keys.',
    ),
    keepAlive: term(
      'keep-alive',
      'A request that renews a lease, which resets its countdown to the full TTL.',
      'keepalive',
    ),
  },
  locks: {
    lock: term(
      'lock',
      'A key that makes one client the owner of a resource. It is attached to a lease, so a paused client can lose it without knowing.',
      'distributed lock',
    ),
    fencingToken: term(
      'fencing token',
      'A number that increases with each new lock holder, such as the lock key’s create_revision. The protected resource rejects writes with an older token.',
      'fencing',
    ),
  },
  'cluster-health': {
    memberList: term(
      'member list',
      'The etcdctl command that lists the configured members. It does not show whether they are running.',
      'etcdctl member list',
    ),
    endpointStatus: term(
      'endpoint status',
      'The etcdctl command that shows each member’s own view: whether it is the leader, its term, its Raft index and its database size.',
      'etcdctl endpoint status',
    ),
    endpointHealth: term(
      'endpoint health',
      'The etcdctl command that tries a linearizable read on each endpoint. Without a quorum, even a running member is unhealthy.',
      'etcdctl endpoint health',
    ),
    alarm: term(
      'alarm',
      'A cluster-wide flag that restricts requests until it is cleared. NOSPACE reports a full database, and CORRUPT reports diverged data.',
    ),
  },
  latency: {
    fsyncLatency: term(
      'fsync latency',
      'The time that a disk takes to make a write durable. Every commit waits for it on a quorum of members.',
    ),
    roundTrip: term(
      'round-trip time',
      'The time for a message to reach another member and for the response to come back.',
      'round trip',
      'RTT',
    ),
    heartbeatFlag: term(
      '--heartbeat-interval',
      'The etcd flag for the time between heartbeats, 100 ms by default. Set it to about the round-trip time.',
      'heartbeat interval',
    ),
    electionFlag: term(
      '--election-timeout',
      'The etcd flag for the shortest election timeout, 1,000 ms by default. Set it to at least ten times the round-trip time.',
    ),
  },
  'rolling-restarts': {
    rollingRestart: term(
      'rolling restart',
      'Restarting one member at a time, and waiting until all members are healthy before the next, so that the cluster keeps its quorum.',
    ),
    gracefulShutdown: term(
      'graceful shutdown',
      'Stopping a member with SIGTERM. A leader transfers its leadership before it exits, which SIGKILL does not allow.',
    ),
    leadershipTransfer: term(
      'leadership transfer',
      'The leader brings a follower up to date and tells it to start an election immediately.',
    ),
    moveLeader: term(
      'move-leader',
      'The etcdctl command that transfers leadership to the member with a given ID.',
      'etcdctl move-leader',
    ),
  },
  'replacing-a-member': {
    memberId: term(
      'member ID',
      'The number that identifies a member. A replacement gets a new ID, even if it has the same name.',
    ),
    dataDirectory: term(
      'data directory',
      'The folder with a member’s write-ahead log and database. A member that loses it must be removed and added again.',
    ),
    memberRemove: term(
      'member remove',
      'The etcdctl command that removes a member from the configuration. Like a write, it needs a quorum.',
      'etcdctl member remove',
    ),
    memberAdd: term(
      'member add --learner',
      'The etcdctl command that adds a member as a learner, which leaves the quorum size unchanged.',
      'etcdctl member add --learner',
    ),
    memberPromote: term(
      'member promote',
      'The etcdctl command that turns a learner into a voter. It fails until the learner has caught up.',
      'etcdctl member promote',
      'promote',
    ),
  },
  'compaction-and-defrag': {
    historyCompaction: term(
      'history compaction',
      'Discarding old versions of keys up to a revision. It frees space inside the database file, but does not shrink the file.',
      'compaction',
    ),
    defragmentation: term(
      'defragmentation',
      'Rewriting one member’s database file without its free space. Clients that are connected to that member wait until it is done. On the leader, it also delays every lease keep-alive.',
      'defragment',
      'defrag',
    ),
    databaseSize: term(
      'database size',
      'The size of a member’s database file, including its free space. The quota applies to this size.',
    ),
    sizeInUse: term(
      'size in use',
      'The part of the database file that holds current data and history. Defragmentation shrinks the file to about this size.',
    ),
  },
  'disaster-recovery': {
    backup: term(
      'backup',
      'A file with a copy of one member’s database. etcd’s tools call it a snapshot, but it is separate from the snapshots that compact the Raft log.',
      'snapshot',
      'snapshot file',
    ),
    snapshotSave: term(
      'etcdctl snapshot save',
      'The command that saves a backup of one running member’s database.',
      'snapshot save',
    ),
    snapshotRestore: term(
      'etcdutl snapshot restore',
      'The command that creates a data directory for a new cluster from a backup. Restore every member from the same file. Writes made after the backup are lost, and the revision goes backward unless you bump it.',
      'snapshot restore',
    ),
    forceNewCluster: term(
      '--force-new-cluster',
      'The etcd flag that restarts a surviving member as a cluster of one. Writes that it did not know were committed are lost. It is a last resort: copy the data directory first, and never let the other members return.',
    ),
  },
  'kubernetes-objects': {
    apiServer: term(
      'API server',
      'The Kubernetes component that serves its API. It is the only component that connects to etcd.',
      'kube-apiserver',
    ),
    object: term(
      'object',
      'A record in the Kubernetes API, such as a Pod or a Deployment. Each object is stored as one etcd key.',
    ),
    registry: term(
      '/registry',
      'The default prefix of the keys that Kubernetes stores, as in /registry/pods/default/web.',
    ),
    resourceVersion: term(
      'resourceVersion',
      'An object’s version, which is its key’s mod_revision. For a list, it is the revision that was read. Clients pass it back unchanged.',
    ),
  },
  'kubernetes-conflicts': {
    optimisticConcurrency: term(
      'optimistic concurrency',
      'Updating without a lock. The update is rejected if the object has changed since it was read, and the client tries again.',
      'optimistic concurrency control',
    ),
    conflict: term(
      '409 Conflict',
      'The API server’s response to an update with an outdated resourceVersion. Read the object again and reapply the change.',
    ),
  },
  'kubernetes-informers': {
    informer: term(
      'informer',
      'The part of a Kubernetes client that keeps a local cache of objects up to date by listing and watching them.',
    ),
    listAndWatch: term(
      'list and watch',
      'Reading all objects once, and then watching for changes from the list’s resourceVersion.',
      'list-and-watch',
    ),
    watchCache: term(
      'watch cache',
      'The API server’s in-memory copy of objects and their recent changes, from which it serves most watches.',
    ),
    gone: term(
      '410 Gone',
      'The API server’s response when the changes after a resourceVersion have left the watch cache or have been compacted in etcd.',
    ),
    relist: term(
      'relist',
      'Listing all objects again to replace a cache, when a watch cannot resume.',
    ),
  },
  'kubernetes-leader-election': {
    leaseObject: term(
      'Lease object',
      'A Kubernetes object that records which replica of a component is active. It is an ordinary key, not an etcd lease, and etcd never expires it.',
      'Lease',
    ),
    holderIdentity: term(
      'holderIdentity',
      'The field of a Lease object that names its current holder.',
    ),
    renewTime: term(
      'renewTime',
      'The field of a Lease object that its holder updates to show that it is still running.',
    ),
    leaseDuration: term(
      'lease duration',
      'How long a standby waits, by its own clock, after it last saw a Lease object change before it takes over. The default is 15 seconds.',
      'leaseDurationSeconds',
    ),
  },
  nospace: {
    quota: term(
      'quota',
      'The limit on the size of a member’s database file, 2 GiB by default.',
      'storage quota',
    ),
    nospace: term(
      'NOSPACE alarm',
      'The alarm that a member raises when its database reaches the quota. The whole cluster then rejects puts, but reads and deletes still work.',
      'NOSPACE',
    ),
    alarmDisarm: term(
      'alarm disarm',
      'The etcdctl command that clears alarms. Free space first, or the NOSPACE alarm returns.',
      'etcdctl alarm disarm',
    ),
  },
  'revision-bump': {
    bumpRevision: term(
      '--bump-revision',
      'The restore flag that adds a number to the backup’s revision, so that clients never see the revision go backward. Use a number well above the revisions since the backup, and add --mark-compacted. It does not bring lost writes back.',
      'revision bump',
    ),
    markCompacted: term(
      '--mark-compacted',
      'The restore flag that marks all revisions before the bumped one as compacted, which makes every watcher list again.',
    ),
  },
});
