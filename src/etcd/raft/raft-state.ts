/**
 * A Raft node's state and settings. The protocol is implemented as functions over this state, with
 * one file per role and message, and raw-node.ts owns it. Role-specific state lives in the role.
 */

import type { LogIndex, NodeId, Term } from '#base/brand.ts';
import type { Prng } from '#base/prng.ts';
import type { Configuration } from '#etcd/raft/membership/configuration.ts';
import type { EventSink } from '#etcd/raft/event.ts';
import type { InflightLimits } from '#etcd/raft/replication/inflights.ts';
import type { Message } from '#etcd/raft/message.ts';
import type { Progress } from '#etcd/raft/replication/progress.ts';
import type { RaftLog } from '#etcd/raft/log/raft-log.ts';
import type { ReadQueue, ReadRequest } from '#etcd/raft/reads/read-only.ts';
import type { ReadState } from '#etcd/raft/state.ts';
import type { Storage } from '#etcd/raft/log/storage.ts';

/**
 * Rules that a test can deliberately break to verify that a checker catches it. Never set in a real
 * run.
 */
export interface BrokenRules {
  /** Commit entries from earlier terms by counting replicas (violates paper §5.4.2). */
  readonly commitOlderTermByCounting?: boolean;
  /** Discard the saved vote on restart (violates paper §5.2, "at most one vote per term"). */
  readonly forgetVoteOnRestart?: boolean;
  /** Grant a second vote in a term (violates paper §5.2). */
  readonly voteTwice?: boolean;
  /** Grant votes regardless of the candidate's log (violates paper §5.4.1). */
  readonly voteForOutdatedLog?: boolean;
  /** Commit with one acknowledgment fewer than a majority (violates paper §5.3). */
  readonly commitWithoutMajority?: boolean;
  /** Append without checking the previous entry's term (violates paper §5.3, Log Matching). */
  readonly skipLogMatching?: boolean;
  /** Serve reads without confirming leadership with a quorum (violates dissertation §6.4). */
  readonly readWithoutQuorum?: boolean;
  /** Identify a read by its context, which a retry repeats, instead of by number (etcd #20418). */
  readonly confirmReadsByContext?: boolean;
  /** Keep entries that conflict with the leader's, but still acknowledge (violates paper §5.3). */
  readonly keepConflicting?: boolean;
  /** Remain leader after adopting a message's higher term (violates paper §5.1). */
  readonly leadIntoHigherTerm?: boolean;
  /** Count learners' acknowledgments toward the quorum (violates dissertation §4.2.1). */
  readonly countLearners?: boolean;
  /** In a joint configuration, require only the incoming majority (violates paper §6). */
  readonly ignoreOutgoing?: boolean;
  /** Skip a new leader's empty entry, as the paper's figures do (violates paper §8). */
  readonly noEmptyEntry?: boolean;
}

/**
 * How a leader makes reads linearizable: by confirming with a quorum, or by trusting its lease and
 * therefore the clocks.
 */
export type ReadOnlyOption = 'safe' | 'lease-based';

/** A node's settings. Sizes are in bytes, and NO_LIMIT disables a limit. */
export interface RaftSettings {
  /** Must not be 0. */
  readonly id: NodeId;
  /**
   * Ticks without a leader before an election. Must exceed heartbeatTicks. The randomized timeout
   * is in [electionTicks, 2*electionTicks-1].
   */
  readonly electionTicks: number;
  /** Ticks between a leader's heartbeats, at least 1. */
  readonly heartbeatTicks: number;
  readonly storage: Storage;
  /** The last applied index on restart, or 0 if unknown. */
  readonly applied: LogIndex;
  /**
   * Whether storage is written asynchronously through MsgStorageAppend and MsgStorageApply instead
   * of Advance.
   */
  readonly asyncStorageWrites: boolean;
  readonly maxSizePerMessage: number;
  /** Deviation: etcd-io/raft limits only a message's size. */
  readonly maxEntriesPerMessage: number;
  /** Maximum size of committed entries that have been handed out but not applied. */
  readonly maxCommittedSizePerReady: number;
  /** Maximum size of a leader's uncommitted proposals. */
  readonly maxUncommittedSize: number;
  /** Per-peer limits on in-flight appends. */
  readonly maxInflightMessages: number;
  readonly maxInflightBytes: number;
  /**
   * A leader steps down if it loses contact with a quorum, and nodes do not vote while they have an
   * active leader (dissertation §6.2).
   */
  readonly checkQuorum: boolean;
  /** Check that an election can be won before disrupting the cluster (dissertation §9.6). */
  readonly preVote: boolean;
  /**
   * Answer a request from an earlier term with a rejection (paper figure 2). Deviation:
   * etcd-io/raft has no such setting, and drops most of these requests.
   */
  readonly rejectStaleTerms: boolean;
  /**
   * Elect as in the paper's figure 2: a higher term alone resets only a leader's election timer, a
   * rejected candidate waits for its timeout, and knowing the leader is no reason to reject a vote.
   * Deviation: etcd-io/raft has no such setting.
   */
  readonly paperElections: boolean;
  readonly readOnly: ReadOnlyOption;
  readonly disableProposalForwarding: boolean;
  readonly disableConfChangeValidation: boolean;
  /** Whether a leader steps down when it applies its own removal or demotion. */
  readonly stepDownOnRemoval: boolean;
  /** The `election/<name>` stream, used to randomize election timeouts. */
  readonly prng: Prng;
  readonly onEvent: EventSink;
  readonly broken: BrokenRules;
}

/** Votes by voter ID; true means granted. */
export type Votes = Map<NodeId, boolean>;

export interface FollowerRole {
  readonly type: 'follower';
}
export interface CandidateRole {
  readonly type: 'candidate' | 'pre-candidate';
  readonly votes: Votes;
}
export interface LeaderRole {
  readonly type: 'leader';
  /** One entry per node in the configuration, including this one. */
  readonly progress: Map<NodeId, Progress>;
  readonly reads: ReadQueue;
  /** Target of the current leadership transfer, or NO_NODE. */
  transferee: NodeId;
  /**
   * No configuration change may be proposed until this index is applied. Never decreases.
   *
   * Majorities of two configurations are sure to overlap only if they differ by one voter. Two
   * changes in flight could create disjoint majorities, each with its own leader.
   */
  pendingConfIndex: LogIndex;
  /** Payload size of proposals that have not been applied yet. */
  uncommittedSize: number;
  heartbeatElapsed: number;
}
export type Role = FollowerRole | CandidateRole | LeaderRole;

/** A node's mutable state, owned by its RawNode. */
export interface RaftState {
  readonly settings: RaftSettings;
  readonly id: NodeId;
  readonly emit: EventSink;
  readonly inflightLimits: InflightLimits;
  /**
   * The paper's currentTerm. It never decreases, even across a restart, so it orders leaders
   * without a clock: whatever carries a lower term comes from a leader or candidate that has been
   * superseded.
   */
  term: Term;
  /**
   * The paper's votedFor. Once set, it is fixed for the term, and it is durable before the vote is
   * sent. Any two majorities share a node, so a term cannot have two leaders (paper §5.2).
   */
  vote: NodeId;
  /**
   * The known leader of `term`. Equals `id` exactly when this node is the leader, and is NO_NODE
   * during a campaign.
   */
  lead: NodeId;
  role: Role;
  config: Configuration;
  readonly log: RaftLog;
  /**
   * Ticks since the last message from a leader or the last granted vote. On a leader, ticks since
   * the last quorum check.
   */
  electionElapsed: number;
  /**
   * The election timeout chosen at the last reset. Timing affects only how soon a leader is
   * elected. Safety does not depend on it, except with lease-based reads.
   */
  randomizedElectionTimeout: number;
  readStates: ReadState[];
  /**
   * Reads that a leader received before it committed an entry in its term (paper §8). They outlive
   * the term, as in etcd-io/raft. That is safe, because a read gets its index only when it starts.
   */
  postponedReads: ReadRequest[];
  /** Messages that can be sent immediately. */
  messages: Message[];
  /**
   * Messages that may be sent only after earlier writes are durable, including those addressed to
   * this node.
   */
  messagesAfterAppend: Message[];
}

/**
 * Copies the state with a fixed property order. New and restored nodes must share a hidden class,
 * or V8 deoptimizes the code.
 */
export const createRaftState = (from: RaftState): RaftState => ({
  settings: from.settings,
  id: from.id,
  emit: from.emit,
  inflightLimits: from.inflightLimits,
  term: from.term,
  vote: from.vote,
  lead: from.lead,
  role: from.role,
  config: from.config,
  log: from.log,
  electionElapsed: from.electionElapsed,
  randomizedElectionTimeout: from.randomizedElectionTimeout,
  readStates: from.readStates,
  postponedReads: from.postponedReads,
  messages: from.messages,
  messagesAfterAppend: from.messagesAfterAppend,
});
