/** Sends the leader's appends, snapshots and heartbeats (paper §5.3, §7). */

import { assert } from '#base/assert.ts';
import { logIndex, type LogIndex, type NodeId } from '#base/brand.ts';
import { EMPTY_BYTES, type Bytes } from '#base/bytes.ts';
import { compareIds, isLearner } from '#etcd/raft/membership/configuration.ts';
import type { RaftState, LeaderRole } from '#etcd/raft/core.ts';
import { payloadsSize, type Entry } from '#etcd/raft/log/entry.ts';
import {
  becomeSnapshot,
  isPaused,
  recordAppend,
  viewProgress,
  type Progress,
  type ProgressView,
} from '#etcd/raft/replication/progress.ts';
import { send } from '#etcd/raft/send.ts';

/** Returns a view of a peer's progress, for events and status. */
export const peerProgressView = (core: RaftState, id: NodeId, progress: Progress): ProgressView =>
  viewProgress(progress, isLearner(core.config, id));

/** Returns the IDs of all other nodes, sorted. */
export function peersOf(core: RaftState, role: LeaderRole): NodeId[] {
  return [...role.progress.keys()].filter((id) => id !== core.id).sort(compareIds);
}

/**
 * Sends a peer its next entries unless it is paused, or a snapshot if they were compacted.
 * @param whenEmpty whether to `send` or `skip` an append that would carry only the commit index
 * @returns whether a message was sent
 */
export function maybeSendAppend(
  core: RaftState,
  role: LeaderRole,
  to: NodeId,
  whenEmpty: 'send' | 'skip',
): boolean {
  const progress = role.progress.get(to);
  if (progress === undefined || isPaused(progress)) return false;
  const previous = logIndex(progress.next - 1);
  const previousTerm = core.log.term(previous);
  if (!previousTerm.ok) return maybeSendSnapshot(core, to, progress);
  let entries: readonly Entry[] = [];
  // With a full window, an empty append can still carry the commit index.
  if (progress.flow.type !== 'replicate' || !progress.flow.inflights.full) {
    const next = core.log.entriesFrom(progress.next, core.settings.maxSizePerMessage);
    if (!next.ok) return maybeSendSnapshot(core, to, progress);
    entries = next.value;
  }
  if (entries.length === 0 && whenEmpty !== 'send') return false;
  const commit = core.log.committed;
  send(core, {
    type: 'MsgApp',
    from: core.id,
    to,
    term: core.term,
    logTerm: previousTerm.value,
    index: previous,
    entries,
    commit,
  });
  recordAppend(progress, entries.length, payloadsSize(entries));
  progress.sentCommit = commit;
  if (entries.length > 0 && progress.flow.type === 'replicate' && progress.flow.paused) {
    core.emit({ type: 'window-full', peer: to, progress: peerProgressView(core, to, progress) });
  }
  return true;
}

/** Sends a snapshot if the peer was recently active. */
function maybeSendSnapshot(core: RaftState, to: NodeId, progress: Progress): boolean {
  if (!progress.recentActive) {
    core.emit({ type: 'snapshot-not-sent-to-inactive', peer: to });
    return false;
  }
  const snapshot = core.log.snapshot();
  if (snapshot === undefined) {
    core.emit({ type: 'snapshot-unavailable', peer: to });
    return false;
  }
  assert(
    snapshot.index > 0,
    () =>
      `node ${to} needs a snapshot, but none exists and the log starts at ${core.log.firstIndex()}`,
  );
  core.emit({
    type: 'snapshot-sent',
    firstIndex: core.log.firstIndex(),
    commit: core.log.committed,
    index: snapshot.index,
    snapshotTerm: snapshot.term,
    peer: to,
    progress: peerProgressView(core, to, progress),
  });
  becomeSnapshot(progress, snapshot.index);
  core.emit({
    type: 'replication-paused',
    peer: to,
    progress: peerProgressView(core, to, progress),
  });
  send(core, { type: 'MsgSnap', from: core.id, to, term: core.term, snapshot });
  return true;
}

/** Sends an append, even an empty one, to every peer that is not paused. */
export function broadcastAppend(core: RaftState, role: LeaderRole): void {
  for (const id of peersOf(core, role)) maybeSendAppend(core, role, id, 'send');
}

/** Sends a heartbeat to every peer, with the latest pending read's context. */
export function broadcastHeartbeat(core: RaftState, role: LeaderRole): void {
  broadcastHeartbeatWith(core, role, role.reads.lastContext() ?? EMPTY_BYTES);
}

/** Like {@link broadcastHeartbeat}, but with an explicit read context. */
export function broadcastHeartbeatWith(core: RaftState, role: LeaderRole, context: Bytes): void {
  for (const to of peersOf(core, role)) {
    const progress = role.progress.get(to);
    if (progress === undefined) continue;
    // Cap the commit index at `match`, because the peer's log may diverge after it.
    const commit: LogIndex =
      progress.match < core.log.committed ? progress.match : core.log.committed;
    send(core, { type: 'MsgHeartbeat', from: core.id, to, term: core.term, commit, context });
    progress.sentCommit = commit;
  }
}
