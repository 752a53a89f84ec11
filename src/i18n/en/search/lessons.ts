/** English search hints for the lessons, by name. */

import type { SearchHints } from '#i18n/registry/search-hints.ts';

export const hints: SearchHints = {
  'what-is-etcd': {
    keywords:
      'getting started, beginner introduction, consensus algorithm, distributed key-value store, high availability, single point of failure, ZooKeeper alternative, Paxos',
    questions:
      'What is etcd used for? How does Raft work? Where do I start? Why keep several copies of the data?',
  },
  'terms-and-elections': {
    keywords:
      'leader election, voting, heartbeat, epoch, follower and candidate roles, RequestVote',
    questions:
      'How is the leader chosen? Who starts an election? What is a term? How do nodes know that the leader is alive?',
  },
  'split-votes': {
    keywords: 'tie, tied election, no winner, equal votes, jitter, repeated elections',
    questions:
      'What happens if two candidates get the same number of votes? Why is the election timeout random? What if nobody wins?',
  },
  quorum: {
    keywords:
      'quorum, majority, more than half, odd number of nodes, even number of nodes, fault tolerance, 2f+1, three or five nodes',
    questions:
      'How many nodes do I need? How many failures can a cluster survive? Why is four no better than three?',
  },
  prevote: {
    keywords:
      'flaky node, flapping connection, trial election, unnecessary election, term keeps increasing, rejoin',
    questions:
      'Why does a reconnecting node trigger an election? How do I keep an unstable node from disturbing the leader?',
  },
  'quiz-elections': {
    keywords: 'election test, practice questions, self-check',
    questions: 'How well do I understand elections?',
  },
  'replicating-a-write': {
    keywords:
      'log replication, write path, data sync, replicas, AppendEntries, commit index, committed versus applied',
    questions:
      'How is data copied to the other nodes? When does a write count as successful? Does the leader wait for every follower?',
  },
  partitions: {
    keywords: 'split brain, netsplit, network outage, isolated leader, minority side, CAP theorem',
    questions:
      'What happens when the network splits in two? Can both sides accept writes? What happens when the network comes back?',
  },
  'log-matching': {
    keywords:
      'inconsistent logs, out of sync, conflicting entries, consistency check, nextIndex, prevLogIndex, duplicate messages, catch up after being offline',
    questions:
      'How does the leader fix a follower with a different log? What happens when a follower misses an entry?',
  },
  persistence: {
    keywords: 'power outage, durability, write-ahead log, WAL, fsync, flush to disk, reboot',
    questions:
      'Is my data lost if all nodes lose power? What must be saved to disk? What does a node remember after a restart?',
  },
  snapshots: {
    keywords:
      'log grows forever, trim the log, checkpoint, InstallSnapshot, lagging follower, discard old entries',
    questions:
      'How does Raft keep the log from getting too big? How does a node that is far behind catch up?',
  },
  'quiz-replication': {
    keywords: 'replication test, practice questions, self-check',
    questions: 'How well do I understand replication?',
  },
  'election-restriction': {
    keywords:
      'up-to-date log, longest log, vote refused, eligible candidate, lastLogTerm, lastLogIndex',
    questions:
      'Can a node with old data become the leader? Why does a node refuse to vote? Does the longest log win?',
  },
  'figure-8': {
    keywords:
      'previous term, commit rule, no-op entry, counting replicas, indirect commit, section 5.4.2',
    questions:
      'Why can a leader not commit old entries directly? Why does a new leader append an empty entry?',
  },
  'safety-properties': {
    keywords: 'guarantees, invariants, correctness, liveness, state machine safety, Figure 3',
    questions:
      'What does Raft guarantee? What is the difference between safety and liveness? Is Raft always available?',
  },
  'leader-completeness': {
    keywords: 'safety proof, induction, overlapping majorities, quorum intersection, section 5.4.3',
    questions:
      'Why is committed data never lost? Why does a new leader have every committed write?',
  },
  'be-a-member': {
    keywords: 'role play, hands-on practice, act as a node, manual voting, local view',
    questions: 'Can I make the decisions of a node myself? What does a single node know?',
  },
  'late-messages': {
    keywords:
      'out-of-order messages, delayed packets, stale RPC, reordering, implementation mistakes, MIT 6.824 lab',
    questions:
      'What should a node do with an outdated response? Which edge cases matter when I implement Raft?',
  },
  'membership-changes': {
    keywords:
      'add a node, remove a node, scale out, scale in, resize the cluster, reconfiguration, learner, non-voting observer',
    questions:
      'How do I go from three nodes to five? Why add only one node at a time? What is a learner for?',
  },
  'joining-and-leaving': {
    keywords:
      'joint consensus, two-phase reconfiguration, remove the leader, removed node, decommission',
    questions:
      'Can I change several members at once? What happens when the leader removes itself? Does a removed node know that it was removed?',
  },
  'clients-and-speed': {
    keywords:
      'exactly once, deduplication, client session, request ID, batching, throughput, performance optimization, clock drift',
    questions:
      'How does Raft detect a duplicate request? How can I make writes faster? Is a lease read safe?',
  },
  'quiz-safety': {
    keywords: 'safety test, practice questions, self-check',
    questions: 'How well do I understand safety?',
  },
  'keys-and-revisions': {
    keywords: 'put get delete, CRUD, MVCC, version history, prefix query, folders, data model',
    questions:
      'How do I store and read a value? How do I get the previous value of a key? How do I list all keys under a path?',
  },
  'read-consistency': {
    keywords:
      'linearizable, strong consistency, eventual consistency, read from a replica, read your writes, replication lag, consistency level',
    questions:
      'Do I always get the latest value? Can I read from a follower? Why do I read old data after a write?',
  },
  'read-index': {
    keywords: 'read path, confirm leadership, deposed leader, zombie leader, quorum read',
    questions:
      'Why can the leader not answer a read on its own? How are linearizable reads implemented? Do reads go through the log?',
  },
  timeouts: {
    keywords:
      'context deadline exceeded, request timed out, idempotent, safe retry, no response, ambiguous result',
    questions: 'Did my write succeed if it timed out? Is it safe to retry after an error?',
  },
  transactions: {
    keywords:
      'CAS, txn, atomic update, race condition, lost update, concurrent writes, conditional write, Redis MULTI',
    questions:
      'What if two clients change the same key at once? How do I write only if the value has not changed? How do I update several keys together?',
  },
  watches: {
    keywords:
      'subscribe, change notification, pub/sub, event stream, listen for changes, push instead of polling, config reload',
    questions:
      'How do I get notified when a key changes? Will I miss events while I am disconnected?',
  },
  leases: {
    keywords:
      'TTL, key expiration, time to live, keepalive, ephemeral node, service registry, Redis EXPIRE',
    questions:
      'How do I delete a key automatically after some time? How do I detect that a service has gone offline?',
  },
  locks: {
    keywords: 'mutex, mutual exclusion, critical section, fencing token, Redlock, SETNX, GC pause',
    questions:
      'How do I let only one process run a job at a time? What happens if the lock holder freezes or crashes?',
  },
  'quiz-using-etcd': {
    keywords: 'client API test, practice questions, self-check',
    questions: 'How well do I understand the client API?',
  },
  'cluster-health': {
    keywords:
      'monitoring, troubleshooting, endpoint status, endpoint health, member list, diagnose',
    questions:
      'Is my cluster working? How do I find out which node is down? How do I see who the leader is?',
  },
  'rolling-restarts': {
    keywords:
      'zero downtime upgrade, planned maintenance, graceful shutdown, switchover, move-leader, SIGTERM, patch servers',
    questions:
      'How do I upgrade without an outage? In which order do I restart the nodes? How do I change the leader manually?',
  },
  'replacing-a-member': {
    keywords:
      'broken disk, hardware failure, swap a server, corrupted data directory, rebuild a node, member promote',
    questions: 'How do I replace a dead server? Do I add the new node or remove the old one first?',
  },
  latency: {
    keywords:
      'high latency, frequent leader changes, leader flapping, tuning, heartbeat-interval, cross-region deployment, SSD, slow fdatasync, two datacenters',
    questions:
      'Why is etcd slow? Why does the leader keep changing? How long should the election timeout be?',
  },
  'compaction-and-defrag': {
    keywords:
      'database too big, reclaim disk space, shrink the file, defrag, purge history, VACUUM, OPTIMIZE TABLE',
    questions:
      'Why does the database keep growing? How do I free disk space? Does defrag block requests?',
  },
  'disaster-recovery': {
    keywords:
      'restore a backup, snapshot save, snapshot restore, data loss, data center destroyed, RPO',
    questions:
      'How do I back up etcd? How do I get my data back when most nodes are gone for good? Which writes does a restore lose?',
  },
  'quiz-running-etcd': {
    keywords: 'operations test, practice questions, self-check',
    questions: 'How well do I understand cluster maintenance?',
  },
  'kubernetes-objects': {
    keywords: 'k8s storage, kube-apiserver, kubectl, Pod data, control plane, ConfigMap',
    questions:
      'How does Kubernetes use etcd? Where are Pods stored? What does resourceVersion mean?',
  },
  'kubernetes-conflicts': {
    keywords:
      'the object has been modified, optimistic locking, k8s update conflict, RetryOnConflict, Operation cannot be fulfilled',
    questions:
      'Why was my Kubernetes update rejected? What if two controllers edit the same object?',
  },
  'kubernetes-informers': {
    keywords:
      'too old resource version, list and watch, relist, k8s controller cache, reflector, client-go',
    questions:
      'How do Kubernetes controllers learn about changes? Why does an informer list everything again?',
  },
  'kubernetes-leader-election': {
    keywords:
      'active and standby, k8s scheduler, controller manager, leader-elect, operator replicas, leaderelection lost',
    questions:
      'How does Kubernetes keep only one scheduler active? Is a Kubernetes Lease the same as an etcd lease?',
  },
  nospace: {
    keywords:
      'database space exceeded, disk full, out of space, quota-backend-bytes, size limit, read-only cluster',
    questions: 'What do I do when etcd is full? Why do writes still fail after I delete data?',
  },
  'revision-bump': {
    keywords:
      'k8s restore, bump-revision, mark-compacted, stale controller cache, revision rollback',
    questions:
      'How do I restore a Kubernetes cluster safely? Why do controllers miss changes after a restore?',
  },
  'final-quiz': {
    keywords: 'final exam, course review, Kubernetes test',
    questions: 'How can I test myself on the whole course?',
  },
};
