/** English definitions of the Raft terms, by the lesson that teaches them. */

import { englishGlossary } from '#i18n/en/page/glossary.ts';
import { term } from '#i18n/glossary.ts';
import { defineNamespace } from '#i18n/registry/namespaces.ts';

export const englishRaftTerms = defineNamespace('raft-terms', {
  'what-is-etcd': {
    etcd: term(
      'etcd',
      'A key-value store that keeps a copy of its data on several servers, so that it keeps working when some of them fail.',
    ),
    raft: term(
      'Raft',
      'The consensus algorithm that etcd uses. Members elect a leader, and the leader replicates its log to the others.',
    ),
    store: term(
      'key-value store',
      'A database that stores each value under a name, called a key.',
      'store',
    ),
    replication: term(
      'replication',
      'Keeping copies of the same data on several servers.',
      'replicate',
      'replicated',
      'log replication',
    ),
    cluster: term('cluster', 'A group of etcd servers that work together as one store.'),
    member: term(
      'member',
      'One etcd server in a cluster. The Raft paper calls it a server.',
      'node',
    ),
    consensus: term(
      'consensus',
      'Agreement among several servers on the same sequence of changes, even if some servers fail or messages are lost.',
      'consensus algorithm',
    ),
    leader: englishGlossary.leader,
    log: englishGlossary.log,
    stateMachine: term(
      'replicated state machine',
      'Servers that start in the same state and apply the same log in the same order, so that they reach the same result. Applying an entry must be deterministic.',
      'state machine',
    ),
    majority: term(
      'majority',
      'More than half of the voting members, such as two of three or three of five.',
      'majorities',
    ),
  },
  'terms-and-elections': {
    follower: term(
      'follower',
      'A member that copies the leader’s log and responds to vote requests. Every member starts as a follower.',
    ),
    candidate: englishGlossary.candidate,
    election: term(
      'election',
      'A vote for the leader of a new term. A candidate wins with the votes of a quorum, including its own.',
      'leader election',
    ),
    electionTimeout: term(
      'election timeout',
      'How long a member waits without hearing from a leader before it starts an election.',
      'election timer',
    ),
    term: englishGlossary.term,
    requestVote: term(
      'RequestVote',
      'The message in which a candidate requests a vote. It carries the candidate’s term and the index and term of its last entry.',
      'vote request',
    ),
    quorum: englishGlossary.quorum,
    heartbeat: englishGlossary.heartbeat,
  },
  'split-votes': {
    splitVote: term(
      'split vote',
      'An election in which no candidate gets a quorum of votes. The term has no leader, and another election follows.',
    ),
    randomTimeout: term(
      'randomized election timeout',
      'An election timeout that each member picks at random, so that one member usually times out well before the others.',
      'randomized timeout',
      'random timeout',
    ),
  },
  quorum: {
    faultTolerance: term(
      'fault tolerance',
      'The number of members that can fail while the cluster still has a quorum. Tolerating f failures takes 2f + 1 voting members.',
    ),
    quorumLoss: term(
      'quorum loss',
      'The state in which no majority of the voting members can communicate. Writes and linearizable reads fail until a quorum is back.',
      'lost quorum',
    ),
  },
  prevote: {
    preVote: term(
      'PreVote',
      'A trial vote that changes no terms. A member starts a real election only if a quorum would vote for it.',
      'pre-vote',
    ),
    preCandidate: englishGlossary['pre-candidate'],
    checkQuorum: term(
      'CheckQuorum',
      'The rule that a leader steps down if it has not heard from a quorum for an election timeout. It also makes a member ignore candidates while it hears from a leader.',
    ),
  },
  'replicating-a-write': {
    entry: term(
      'log entry',
      'One change in the log, with its index and the term of the leader that created it.',
      'entry',
      'entries',
      'log entries',
    ),
    index: term(
      'index',
      'The position of an entry in the log, counting from 1.',
      'log index',
      'indexes',
    ),
    appendEntries: term(
      'AppendEntries',
      'The message in which a leader sends entries and its commit index to a follower.',
    ),
    committed: englishGlossary.committed,
    commitIndex: term(
      'commit index',
      'The index of the last entry that a member knows to be committed.',
    ),
    applied: englishGlossary.applied,
  },
  partitions: {
    partition: term(
      'network partition',
      'A network failure that splits running members into groups that cannot reach each other.',
      'partition',
    ),
    splitBrain: term(
      'split brain',
      'Two parts of a system each accepting writes, so that their data diverges. Raft prevents it, because only a quorum can commit.',
      'split-brain',
    ),
  },
  'log-matching': {
    noOp: englishGlossary.empty,
    consistencyCheck: term(
      'consistency check',
      'A follower accepts new entries only if it has the entry before them, with the same index and term as in the leader’s log.',
    ),
    logMatching: term(
      'Log Matching',
      'If two logs have an entry with the same index and term, they are identical up to that entry.',
      'Log Matching property',
    ),
    nextIndex: term(
      'next index',
      'The index of the next entry that the leader will send to a follower. The leader lowers it after a rejection.',
      'nextIndex',
    ),
    matchIndex: term(
      'match index',
      'The highest index up to which the leader knows that a follower’s log matches its own.',
      'matchIndex',
    ),
  },
  snapshots: {
    snapshot: englishGlossary.snapshot,
    logCompaction: term(
      'log compaction',
      'Discarding the start of the Raft log once a snapshot covers it. This does not remove old revisions of keys.',
      'compaction',
    ),
    installSnapshot: term(
      'InstallSnapshot',
      'The message in which a leader sends a snapshot to a follower that needs entries that the leader has discarded.',
    ),
  },
  'election-restriction': {
    upToDate: term(
      'up-to-date',
      'Of two logs, the one whose last entry has the higher term is more up-to-date. Only if those terms are equal is it the longer one.',
      'more up-to-date',
      'up to date',
    ),
    electionRestriction: term(
      'election restriction',
      'A member refuses to vote for a candidate whose log is less up-to-date than its own.',
    ),
    leaderCompleteness: term(
      'Leader Completeness',
      'An entry that is committed in one term is in the log of every leader of a later term.',
      'Leader Completeness property',
    ),
  },
  'figure-8': {
    indirectCommit: term(
      'indirect commit',
      'An entry from an earlier term is not committed by counting its copies. It is committed along with a later entry from the leader’s own term.',
      'indirectly',
      'committed indirectly',
    ),
  },
  'leader-completeness': {
    induction: term(
      'induction',
      'A proof that covers a first case, and shows that each later case follows from those before it.',
    ),
  },
  persistence: {
    persistentState: term(
      'persistent state',
      'A member’s term, vote and log. The member saves changes to them on disk before it responds or requests votes.',
    ),
    wal: term(
      'write-ahead log',
      'The files (WAL) to which a member appends its persistent state, and which it reads when it restarts.',
      'WAL',
    ),
    fsync: term(
      'fsync',
      'The system call that waits until written data is on the disk, where it survives a power failure.',
    ),
  },
  'read-index': {
    staleRead: term(
      'stale read',
      'A read that misses a write that had completed before the read started.',
      'stale',
    ),
    linearizable: term(
      'linearizable read',
      'A read that reflects every write that completed before it started. It is etcd’s default, and needs a quorum.',
      'linearizable',
      'linearizability',
    ),
    readIndex: term(
      'ReadIndex',
      'How etcd serves a linearizable read. A new leader must first commit an entry from its own term. For each read, the leader notes its commit index, then waits for a quorum to accept new heartbeats. The member responds once it has applied that index.',
      'read index',
    ),
  },
  'membership-changes': {
    configuration: term(
      'configuration',
      'The list of a cluster’s voters and learners, which determines its quorum.',
    ),
    configurationChange: term(
      'configuration change',
      'A log entry that adds, removes or promotes a member. etcd changes one member at a time, so that old and new majorities overlap. A change must wait until the previous one is applied, and until the leader has committed an entry from its own term.',
      'membership change',
    ),
    voter: term(
      'voter',
      'A member that can vote. It counts toward quorum size from the moment it is added, even while it is down or its log is empty.',
      'voting member',
    ),
    learner: term(
      'learner',
      'A member that receives the log, but neither votes nor counts toward quorum until it is promoted.',
    ),
    jointConsensus: term(
      'joint consensus',
      'A way to change several members in one operation, in which decisions temporarily need both an old and a new majority. etcd’s member API does not use it.',
    ),
  },
  'safety-properties': {
    safety: term(
      'safety',
      'A guarantee that something bad never happens, such as losing a committed entry. Raft’s safety does not depend on timing.',
      'safety property',
      'safety properties',
    ),
    liveness: term(
      'liveness',
      'A guarantee that something good eventually happens, such as electing a leader. It needs a quorum and timely messages.',
    ),
    electionSafety: term('Election Safety', 'At most one leader is elected in each term.'),
    appendOnly: term(
      'Leader Append-Only',
      'A leader never overwrites or deletes entries in its own log.',
    ),
    stateMachineSafety: term(
      'State Machine Safety',
      'No two members ever apply different entries at the same index.',
    ),
  },
  'late-messages': {
    staleTerm: term(
      'stale term',
      'A term lower than the receiver’s own. A message that carries one never changes the receiver’s state.',
    ),
    broadcastTime: term(
      'broadcast time',
      'The average time to send a request to all other members in parallel and get their replies, including their disk writes.',
    ),
  },
  'joining-and-leaving': {
    disruptiveServer: term(
      'disruptive server',
      'A removed or cut-off member whose elections raise the term and unseat a working leader.',
    ),
    chunk: term(
      'chunk',
      'The part of a snapshot that one InstallSnapshot message carries in the Raft paper.',
    ),
  },
  'clients-and-speed': {
    serialNumber: term(
      'serial number',
      'A number that a client gives to a request and keeps for its retries, so that the state machine runs it only once. The client sends one request at a time, each with a higher number.',
    ),
    leaseRead: term(
      'lease read',
      'A read that a leader answers alone, within an election timeout of sending a heartbeat that a quorum accepted. It is only safe if those members refuse to vote for that long, and the leader allows for a bounded clock drift.',
    ),
    pipelining: term(
      'pipelining',
      'Sending more entries before the earlier ones are acknowledged.',
    ),
    batching: term('batching', 'Handling several entries with one message or one fsync.'),
  },
});
