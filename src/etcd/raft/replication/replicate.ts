/** Sends the leader's appends, snapshots and heartbeats (paper §5.3, §7). */

import { assert } from '#base/assert.ts';
import { logIndex, type LogIndex, type NodeId } from '#base/brand.ts';
import { compareIds, isLearner } from '#etcd/raft/membership/configuration.ts';
import type { RaftState, LeaderRole } from '#etcd/raft/raft-state.ts';
import { payloadsSize, type Entry } from '#etcd/raft/log/entry.ts';
import {
  becomeSnapshot,
  isPaused,
  recordAppend,
  viewProgress,
  type Progress,
  type ProgressView,
} from '#etcd/raft/replication/progress.ts';
import { heartbeatContext } from '#etcd/raft/replication/heartbeat-context.ts';
import { send } from '#etcd/raft/send.ts';

/** Returns a view of a peer's progress, for events and status. */
export const peerProgressView = (raft: RaftState, id: NodeId, progress: Progress): ProgressView =>
  viewProgress(progress, isLearner(raft.config, id));

/** Returns the IDs of all other nodes, sorted. */
export function peersOf(raft: RaftState, role: LeaderRole): NodeId[] {
  return [...role.progress.keys()].filter((id) => id !== raft.id).sort(compareIds);
}

/**
 * Sends a peer its next entries unless it is paused, or a snapshot if they were compacted.
 * @param whenEmpty whether to `send` or `skip` an append that would carry only the commit index
 * @returns whether a message was sent
 */
export function maybeSendAppend(
  raft: RaftState,
  role: LeaderRole,
  to: NodeId,
  whenEmpty: 'send' | 'skip',
): boolean {
  const progress = role.progress.get(to);
  if (progress === undefined || isPaused(progress)) return false;
  const previous = logIndex(progress.next - 1);
  const previousTerm = raft.log.term(previous);
  if (!previousTerm.ok) return maybeSendSnapshot(raft, to, progress);
  let entries: readonly Entry[] = [];
  // With a full window, an empty append can still carry the commit index.
  if (progress.flow.type !== 'replicate' || !progress.flow.inflights.full) {
    const next = raft.log.entriesFrom(progress.next, raft.settings.maxSizePerMessage);
    if (!next.ok) return maybeSendSnapshot(raft, to, progress);
    const most = raft.settings.maxEntriesPerMessage;
    entries = next.value.length > most ? next.value.slice(0, most) : next.value;
  }
  if (entries.length === 0 && whenEmpty !== 'send') return false;
  const commit = raft.log.committed;
  send(raft, {
    type: 'MsgApp',
    from: raft.id,
    to,
    term: raft.term,
    logTerm: previousTerm.value,
    index: previous,
    entries,
    commit,
  });
  recordAppend(progress, entries.length, payloadsSize(entries));
  progress.sentCommit = commit;
  if (entries.length > 0 && progress.flow.type === 'replicate' && progress.flow.paused) {
    raft.emit({ type: 'window-full', peer: to, progress: peerProgressView(raft, to, progress) });
  }
  return true;
}

/** Sends a snapshot if the peer was recently active. */
function maybeSendSnapshot(raft: RaftState, to: NodeId, progress: Progress): boolean {
  if (!progress.recentActive) {
    raft.emit({ type: 'snapshot-not-sent-to-inactive', peer: to });
    return false;
  }
  const snapshot = raft.log.snapshot();
  if (snapshot === undefined) {
    raft.emit({ type: 'snapshot-unavailable', peer: to });
    return false;
  }
  assert(
    snapshot.index > 0,
    () =>
      `node ${to} needs a snapshot, but none exists and the log starts at ${raft.log.firstIndex()}`,
  );
  raft.emit({
    type: 'snapshot-sent',
    firstIndex: raft.log.firstIndex(),
    commit: raft.log.committed,
    index: snapshot.index,
    snapshotTerm: snapshot.term,
    peer: to,
    progress: peerProgressView(raft, to, progress),
  });
  becomeSnapshot(progress, snapshot.index);
  raft.emit({
    type: 'replication-paused',
    peer: to,
    progress: peerProgressView(raft, to, progress),
  });
  send(raft, { type: 'MsgSnap', from: raft.id, to, term: raft.term, snapshot });
  return true;
}

/** Sends an append, even an empty one, to every peer that is not paused. */
export function broadcastAppend(raft: RaftState, role: LeaderRole): void {
  for (const id of peersOf(raft, role)) maybeSendAppend(raft, role, id, 'send');
}

/** Sends a heartbeat to every peer. Its responses confirm the reads that are pending now. */
export function broadcastHeartbeat(raft: RaftState, role: LeaderRole): void {
  const context = heartbeatContext(raft, role);
  for (const to of peersOf(raft, role)) {
    const progress = role.progress.get(to);
    if (progress === undefined) continue;
    // Cap the commit index at `match`, because the peer's log may diverge after it.
    const commit: LogIndex =
      progress.match < raft.log.committed ? progress.match : raft.log.committed;
    send(raft, { type: 'MsgHeartbeat', from: raft.id, to, term: raft.term, commit, context });
    progress.sentCommit = commit;
  }
}
