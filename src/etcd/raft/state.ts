/** Small state types shared across the protocol. */

import { NO_NODE, logIndex, term, type LogIndex, type NodeId, type Term } from '#base/brand.ts';
import { EMPTY_BYTES, type Bytes } from '#base/bytes.ts';

/**
 * Durable state other than the log (paper, figure 2). Must be persisted before dependent messages
 * are sent.
 */
export interface HardState {
  readonly term: Term;
  /** The candidate that this node voted for in `term`, or NO_NODE. */
  readonly vote: NodeId;
  readonly commit: LogIndex;
}

/** A configuration as stored in snapshots, with sorted IDs. */
export interface ConfState {
  readonly voters: readonly NodeId[];
  /** The outgoing half of a joint configuration; otherwise empty. */
  readonly votersOutgoing: readonly NodeId[];
  readonly learners: readonly NodeId[];
  /** Outgoing voters that become learners on leaving the joint configuration. */
  readonly learnersNext: readonly NodeId[];
  readonly autoLeave: boolean;
}

/** The state machine's state at `index`, which replaces the log up to that point. */
export interface Snapshot {
  readonly index: LogIndex;
  readonly term: Term;
  readonly confState: ConfState;
  readonly data: Bytes;
}

/** The four roles (paper §5.1, dissertation §9.6 for the pre-candidate). */
export type RoleType = 'follower' | 'pre-candidate' | 'candidate' | 'leader';

/** Volatile state that is useful to the application. */
export interface SoftState {
  readonly lead: NodeId;
  readonly role: RoleType;
}

/**
 * A confirmed linearizable read, which can be served once `index` is applied (dissertation §6.4).
 */
export interface ReadState {
  readonly index: LogIndex;
  readonly context: Bytes;
}

export const EMPTY_HARD_STATE: HardState = { term: term(0), vote: NO_NODE, commit: logIndex(0) };
export const EMPTY_CONF_STATE: ConfState = {
  voters: [],
  votersOutgoing: [],
  learners: [],
  learnersNext: [],
  autoLeave: false,
};
/** The snapshot of a log that has never been compacted. */
export const EMPTY_SNAPSHOT: Snapshot = {
  index: logIndex(0),
  term: term(0),
  confState: EMPTY_CONF_STATE,
  data: EMPTY_BYTES,
};

export const isSameHardState = (a: HardState, b: HardState): boolean =>
  a.term === b.term && a.vote === b.vote && a.commit === b.commit;
/** Returns whether this is the initial state of a new node. */
export const isEmptyHardState = (state: HardState): boolean =>
  isSameHardState(state, EMPTY_HARD_STATE);
