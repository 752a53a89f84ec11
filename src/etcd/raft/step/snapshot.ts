/** Installs received snapshots (paper §7) and records applied snapshots and entries. */

import { assert } from '#base/assert.ts';
import { NO_NODE, term as termOf, type LogIndex } from '#base/brand.ts';
import { EMPTY_BYTES } from '#base/bytes.ts';
import { isSameConfState } from '#etcd/raft/membership/configuration.ts';
import { restoreConfiguration } from '#etcd/raft/membership/conf-changer.ts';
import type { RaftState } from '#etcd/raft/raft-state.ts';
import { acknowledge } from '#etcd/raft/replication/follow.ts';
import type { MsgSnap } from '#etcd/raft/message.ts';
import { propose } from '#etcd/raft/proposal.ts';
import { switchConfiguration } from '#etcd/raft/reconfigure.ts';
import { broadcastAppend } from '#etcd/raft/replication/replicate.ts';
import { becomeFollower } from '#etcd/raft/roles.ts';
import type { Snapshot } from '#etcd/raft/state.ts';

/** Installs a leader's snapshot, or responds with the commit index if it is not installed. */
export function handleSnapshot(raft: RaftState, message: MsgSnap): void {
  const { snapshot } = message;
  const isRestored = restore(raft, snapshot);
  const type = isRestored ? 'snapshot-restored' : 'snapshot-ignored';
  raft.emit({
    type,
    commit: raft.log.committed,
    index: snapshot.index,
    snapshotTerm: snapshot.term,
  });
  acknowledge(raft, message.from, isRestored ? raft.log.lastIndex() : raft.log.committed);
}

/**
 * Returns whether the snapshot replaced the log. It does so only if the log lacks the snapshot's
 * last entry. Otherwise the log may continue with acknowledged entries, which must be kept (paper
 * §7).
 */
function restore(raft: RaftState, snapshot: Snapshot): boolean {
  const { log } = raft;
  const { index, term: snapshotTerm, confState } = snapshot;
  if (index <= log.committed) return false;
  if (raft.role.type !== 'follower') {
    // Unreachable, because a snapshot from the leader makes this node a follower. If it does
    // happen, moving to a new term is safe.
    raft.emit({ type: 'snapshot-for-non-follower' });
    becomeFollower(raft, termOf(raft.term + 1), NO_NODE, 'snapshot-as-non-follower');
    return false;
  }
  const isMember =
    confState.voters.includes(raft.id) ||
    confState.learners.includes(raft.id) ||
    confState.votersOutgoing.includes(raft.id);
  if (!isMember) {
    // Installing it would make this node believe that it was never a member.
    raft.emit({ type: 'snapshot-without-self', index, config: restoreConfiguration(confState) });
    return false;
  }
  if (log.matches({ term: snapshotTerm, index })) {
    // The log already has these entries, so only advance the commit index.
    const last = log.lastId();
    raft.emit({
      type: 'snapshot-fast-forwarded',
      commit: log.committed,
      lastIndex: last.index,
      lastTerm: last.term,
      index,
      snapshotTerm,
    });
    log.commitTo(index, 'snapshot');
    return false;
  }
  log.restore(snapshot);
  const config = restoreConfiguration(confState);
  const restored = switchConfiguration(raft, config, new Set());
  assert(isSameConfState(restored, confState), 'a restored configuration must match the snapshot');
  const last = log.lastId();
  raft.emit({
    type: 'snapshot-restored-to-log',
    commit: log.committed,
    lastIndex: last.index,
    lastTerm: last.term,
    index,
    snapshotTerm,
  });
  return true;
}

/** Records that the application has applied up to `index`, releasing `size` outstanding bytes. */
export function appliedTo(raft: RaftState, index: LogIndex, size: number): void {
  const { log, role } = raft;
  const applied = index > log.applied ? index : log.applied;
  log.appliedTo(applied, size);
  if (!raft.config.autoLeave || role.type !== 'leader' || applied < role.pendingConfIndex) return;
  // The joint configuration is applied, so leave it (dissertation §4.3). The change has no data, so
  // the size limit cannot reject it.
  const error = propose(raft, role, [{ type: 'EntryConfChangeV2', data: EMPTY_BYTES }]);
  if (error === undefined) broadcastAppend(raft, role);
  raft.emit({
    type: error === undefined ? 'auto-leave-started' : 'auto-leave-refused',
    config: raft.config,
  });
}

/** Records that a snapshot is durable and applied. */
export function appliedSnapshot(raft: RaftState, snapshot: Snapshot): void {
  raft.log.unstable.stableSnapshotTo(snapshot.index);
  appliedTo(raft, snapshot.index, 0);
}
