/** Node status, used for visualization, the `status` command and log retention decisions. */

import { NO_NODE, type LogIndex, type NodeId, type Term } from '#base/brand.ts';
import { compareIds, type Configuration } from '#etcd/raft/membership/configuration.ts';
import type { RaftState } from '#etcd/raft/raft-state.ts';
import type { ProgressView } from '#etcd/raft/replication/progress.ts';
import { peerProgressView } from '#etcd/raft/replication/replicate.ts';
import type { RoleType } from '#etcd/raft/state.ts';

/** A plain-data copy of a node's current state. */
export interface BasicStatus {
  readonly id: NodeId;
  readonly role: RoleType;
  readonly term: Term;
  readonly vote: NodeId;
  readonly lead: NodeId;
  readonly commit: LogIndex;
  readonly applied: LogIndex;
  readonly lastIndex: LogIndex;
  readonly firstIndex: LogIndex;
  /** Ticks since the last contact with a leader. On a leader, ticks since the last quorum check. */
  readonly electionElapsed: number;
  /** Ticks after which this node campaigns. */
  readonly randomizedElectionTimeout: number;
  /** Target of the current leadership transfer, or 0n. */
  readonly transferee: NodeId;
  /** Leader only. Sorted by ID. */
  readonly progressById: ReadonlyMap<NodeId, ProgressView>;
  /** Candidates and pre-candidates only, in arrival order. True means granted. */
  readonly votesById: ReadonlyMap<NodeId, boolean>;
}

export interface Status extends BasicStatus {
  readonly config: Configuration;
}

const NO_PROGRESS: ReadonlyMap<NodeId, ProgressView> = new Map();
const NO_VOTES: ReadonlyMap<NodeId, boolean> = new Map();

export function basicStatusOf(raft: RaftState): BasicStatus {
  const { role, log } = raft;
  return {
    id: raft.id,
    role: role.type,
    term: raft.term,
    vote: raft.vote,
    lead: raft.lead,
    commit: log.committed,
    applied: log.applied,
    lastIndex: log.lastIndex(),
    firstIndex: log.firstIndex(),
    electionElapsed: raft.electionElapsed,
    randomizedElectionTimeout: raft.randomizedElectionTimeout,
    transferee: role.type === 'leader' ? role.transferee : NO_NODE,
    progressById: role.type === 'leader' ? progressOf(raft) : NO_PROGRESS,
    votesById:
      role.type === 'candidate' || role.type === 'pre-candidate' ? new Map(role.votes) : NO_VOTES,
  };
}

/**
 * Returns the leader's progress for every node, including itself, sorted by ID. Empty in other
 * roles.
 */
export function progressOf(raft: RaftState): ReadonlyMap<NodeId, ProgressView> {
  const { role } = raft;
  if (role.type !== 'leader') return NO_PROGRESS;
  const sorted = [...role.progress].sort(([a], [b]) => compareIds(a, b));
  return new Map(sorted.map(([id, progress]) => [id, peerProgressView(raft, id, progress)]));
}
