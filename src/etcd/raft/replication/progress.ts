/**
 * The leader's view of one peer's log. Owned by the leader's role. Each flow state has its own
 * fields:
 *
 * - probe: the peer's last index is unknown, so one nonempty append is sent at a time.
 * - replicate: appends are pipelined, up to the in-flight limit.
 * - snapshot: a snapshot is in flight, and nothing is sent until it succeeds or fails.
 *
 * Invariants: `match < next`. In replicate state, all entries in [match+1, next) are in flight.
 */

import { assert } from '#base/assert.ts';
import { logIndex, type LogIndex } from '#base/brand.ts';
import { Inflights, type InflightLimits } from '#etcd/raft/replication/inflights.ts';

export interface ProbeFlow {
  readonly type: 'probe';
  /** Whether a nonempty append is outstanding. Cleared by an append or heartbeat response. */
  paused: boolean;
}
export interface ReplicateFlow {
  readonly type: 'replicate';
  /**
   * Whether the window was full after the last append. A heartbeat response clears it for one empty
   * append.
   */
  paused: boolean;
  readonly inflights: Inflights;
}
export interface SnapshotFlow {
  readonly type: 'snapshot';
  readonly pendingSnapshot: LogIndex;
}
export type Flow = ProbeFlow | ReplicateFlow | SnapshotFlow;

export interface Progress {
  /**
   * The paper's matchIndex: the peer's log is durable and equal to the leader's up to here.
   * Commitment depends on it, so only an acknowledgment raises it. It never decreases within a
   * term, and is always below `next`.
   */
  match: LogIndex;
  /**
   * The paper's nextIndex: the first index of the next append. It is only a guess, which runs ahead
   * of the acknowledgments in replicate state. A wrong guess costs a rejection and cannot affect
   * safety.
   */
  next: LogIndex;
  /** Highest commit index sent that the peer is known to be able to use. */
  sentCommit: LogIndex;
  /** Whether the peer has sent a message since the last quorum check. */
  recentActive: boolean;
  flow: Flow;
}

const min = (a: LogIndex, b: LogIndex): LogIndex => (a < b ? a : b);
const after = (index: LogIndex): LogIndex => logIndex(index + 1);
const before = (index: LogIndex): LogIndex => logIndex(index - 1);

/** Creates the progress of a peer whose log is unknown, probing from `next`. */
export const newProgress = (next: LogIndex, recentActive: boolean): Progress => ({
  match: logIndex(0),
  next,
  sentCommit: logIndex(0),
  recentActive,
  flow: { type: 'probe', paused: false },
});

/** Returns whether sending entries to the peer is paused. */
export const isPaused = ({ flow }: Progress): boolean =>
  flow.type === 'snapshot' ? true : flow.paused;

/** Switches to probe state, starting after `match` or after the pending snapshot. */
export function becomeProbe(progress: Progress): void {
  const { flow } = progress;
  const known = after(progress.match);
  const sent = flow.type === 'snapshot' ? after(flow.pendingSnapshot) : known;
  progress.flow = { type: 'probe', paused: false };
  progress.next = sent > known ? sent : known;
  progress.sentCommit = min(progress.sentCommit, before(progress.next));
}

/** Switches to probe state after a failed snapshot, starting after `match`. */
export function becomeProbeAfterFailure(progress: Progress): void {
  progress.flow = { type: 'probe', paused: false };
  progress.next = after(progress.match);
  progress.sentCommit = min(progress.sentCommit, progress.match);
}

/** Switches to replicate state once the peer's last index is known. */
export function becomeReplicate(progress: Progress, limits: InflightLimits): void {
  progress.flow = { type: 'replicate', paused: false, inflights: new Inflights(limits) };
  progress.next = after(progress.match);
}

/** Switches to snapshot state after sending a snapshot at `index`. */
export function becomeSnapshot(progress: Progress, index: LogIndex): void {
  assert(index >= progress.match, () => `snapshot ${index} is below match(${progress.match})`);
  progress.flow = { type: 'snapshot', pendingSnapshot: index };
  progress.next = after(index);
  progress.sentCommit = index;
}

/** Records an append of `count` entries starting at `next`. */
export function recordAppend(progress: Progress, count: number, bytes: number): void {
  const { flow } = progress;
  assert(
    flow.type !== 'snapshot',
    () => `append of ${count} entries while a snapshot is in flight`,
  );
  if (flow.type === 'probe') {
    // An empty probe does not pause, because it has no entries to lose.
    if (count > 0) flow.paused = true;
    return;
  }
  if (count > 0) {
    progress.next = logIndex(progress.next + count);
    flow.inflights.add(before(progress.next), bytes);
  }
  flow.paused = flow.inflights.full;
}

/** Returns whether an append would give the peer a new commit index that it can use. */
export const canBumpCommit = (progress: Progress, commit: LogIndex): boolean =>
  commit > progress.sentCommit && progress.sentCommit < progress.next - 1;

/** Records that the peer has the log up to `index`. Returns whether `match` advanced. */
export function raiseMatch(progress: Progress, index: LogIndex): boolean {
  if (index <= progress.match) return false;
  progress.match = index;
  if (progress.next <= index) progress.next = after(index);
  unpause(progress);
  return true;
}

/** Allows one more append, even if the window is full. */
export function unpause({ flow }: Progress): void {
  if (flow.type !== 'snapshot') flow.paused = false;
}

/** Pauses probing until the peer responds. */
export function pauseProbe({ flow }: Progress): void {
  if (flow.type === 'probe') flow.paused = true;
}

/**
 * Lowers `next` after the peer rejected the append following `rejected`. `hint` is where the logs
 * may match.
 * @returns false if the rejection is stale
 */
export function lowerNext(progress: Progress, rejected: LogIndex, hint: LogIndex): boolean {
  if (progress.flow.type === 'replicate') {
    if (rejected <= progress.match) return false; // stale: a matched index cannot be rejected
    progress.next = after(progress.match);
    progress.sentCommit = min(progress.sentCommit, progress.match);
    return true;
  }
  if (progress.next - 1 !== rejected) return false;
  const next = min(rejected, after(hint));
  const floor = after(progress.match);
  progress.next = next > floor ? next : floor;
  progress.sentCommit = min(progress.sentCommit, before(progress.next));
  unpause(progress);
  return true;
}

/** A plain-data copy of a progress, for events, status and visualization. */
export interface ProgressView {
  readonly state: Flow['type'];
  readonly match: LogIndex;
  readonly next: LogIndex;
  readonly isLearner: boolean;
  readonly paused: boolean;
  /** 0 unless a snapshot is in flight. */
  readonly pendingSnapshot: LogIndex;
  readonly recentActive: boolean;
  /** Number of unacknowledged appends. Counted only in replicate state. */
  readonly inflight: number;
  readonly inflightFull: boolean;
}

export function viewProgress(progress: Progress, isLearner: boolean): ProgressView {
  const { flow, match, next, recentActive } = progress;
  return {
    state: flow.type,
    match,
    next,
    isLearner,
    paused: isPaused(progress),
    pendingSnapshot: flow.type === 'snapshot' ? flow.pendingSnapshot : logIndex(0),
    recentActive,
    inflight: flow.type === 'replicate' ? flow.inflights.count : 0,
    inflightFull: flow.type === 'replicate' && flow.inflights.full,
  };
}
