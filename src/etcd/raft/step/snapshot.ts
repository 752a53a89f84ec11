/** Installs received snapshots (paper §7) and records applied snapshots and entries. */

import { assert } from '#base/assert.ts';
import { NO_NODE, term as termOf, type LogIndex } from '#base/brand.ts';
import { EMPTY_BYTES } from '#base/bytes.ts';
import { isSameConfState } from '#etcd/raft/membership/configuration.ts';
import { restoreConfiguration } from '#etcd/raft/membership/conf-changer.ts';
import type { RaftState } from '#etcd/raft/core.ts';
import { acknowledge } from '#etcd/raft/replication/follow.ts';
import type { MsgSnap } from '#etcd/raft/message.ts';
import { propose } from '#etcd/raft/proposal.ts';
import { switchConfiguration } from '#etcd/raft/reconfigure.ts';
import { broadcastAppend } from '#etcd/raft/replication/replicate.ts';
import { becomeFollower } from '#etcd/raft/roles.ts';
import type { Snapshot } from '#etcd/raft/state.ts';

/** Installs a leader's snapshot, or responds with the commit index if it is not installed. */
export function handleSnapshot(core: RaftState, message: MsgSnap): void {
  const { snapshot } = message;
  const isRestored = restore(core, snapshot);
  const type = isRestored ? 'snapshot-restored' : 'snapshot-ignored';
  core.emit({
    type,
    commit: core.log.committed,
    index: snapshot.index,
    snapshotTerm: snapshot.term,
  });
  acknowledge(core, message.from, isRestored ? core.log.lastIndex() : core.log.committed);
}

function restore(core: RaftState, snapshot: Snapshot): boolean {
  const { log } = core;
  const { index, term: snapshotTerm, confState } = snapshot;
  if (index <= log.committed) return false;
  if (core.role.type !== 'follower') {
    // Unreachable, because a snapshot from the leader makes this node a follower. If it does
    // happen, moving to a new term is safe.
    core.emit({ type: 'snapshot-for-non-follower' });
    becomeFollower(core, termOf(core.term + 1), NO_NODE, 'snapshot-as-non-follower');
    return false;
  }
  const isMember =
    confState.voters.includes(core.id) ||
    confState.learners.includes(core.id) ||
    confState.votersOutgoing.includes(core.id);
  if (!isMember) {
    // Installing it would make this node believe that it was never a member.
    core.emit({ type: 'snapshot-without-self', index });
    return false;
  }
  if (log.matches({ term: snapshotTerm, index })) {
    // The log already has these entries, so only advance the commit index.
    const last = log.lastId();
    core.emit({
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
  const restored = switchConfiguration(core, config, new Set());
  assert(isSameConfState(restored, confState), 'a restored configuration must match the snapshot');
  const last = log.lastId();
  core.emit({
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
export function appliedTo(core: RaftState, index: LogIndex, size: number): void {
  const { log, role } = core;
  const applied = index > log.applied ? index : log.applied;
  log.appliedTo(applied, size);
  if (!core.config.autoLeave || role.type !== 'leader' || applied < role.pendingConfIndex) return;
  // The joint configuration is applied, so leave it (dissertation §4.3). The change has no data, so
  // the size limit cannot reject it.
  const error = propose(core, role, [{ type: 'EntryConfChangeV2', data: EMPTY_BYTES }]);
  if (error === undefined) broadcastAppend(core, role);
  core.emit({
    type: error === undefined ? 'auto-leave-started' : 'auto-leave-refused',
    config: core.config,
  });
}

/** Records that a snapshot is durable and applied. */
export function appliedSnapshot(core: RaftState, snapshot: Snapshot): void {
  core.log.unstable.stableSnapshotTo(snapshot.index);
  appliedTo(core, snapshot.index, 0);
}
