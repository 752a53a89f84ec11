/** Switches to a new configuration and updates the leader's state (paper §6, dissertation §4). */

import { assert } from '#base/assert.ts';
import { logIndex, NO_NODE, type NodeId } from '#base/brand.ts';
import { changeConfiguration, formatConfChangeError } from '#etcd/raft/membership/conf-changer.ts';
import { toV2, type ConfChange } from '#etcd/raft/membership/conf-change-entry.ts';
import {
  isLearner,
  isTracked,
  isVoter,
  toConfState,
  trackedIds,
  type Configuration,
} from '#etcd/raft/membership/configuration.ts';
import { maybeCommit } from '#etcd/raft/replication/commit.ts';
import type { RaftState, LeaderRole } from '#etcd/raft/raft-state.ts';
import { newProgress } from '#etcd/raft/replication/progress.ts';
import { broadcastAppend, maybeSendAppend, peersOf } from '#etcd/raft/replication/replicate.ts';
import { becomeFollower } from '#etcd/raft/roles.ts';
import type { ConfState } from '#etcd/raft/state.ts';

/**
 * Applies a committed configuration change.
 * @returns the new configuration, to store in snapshots
 * @throws AssertionError if the change is invalid and should have been rejected when proposed
 */
export function applyConfChange(raft: RaftState, change: ConfChange): ConfState {
  const outcome = changeConfiguration(raft.config, toV2(change));
  assert(outcome.ok, () =>
    outcome.ok
      ? ''
      : `configuration change refused when applied: ${formatConfChangeError(outcome.error)}`,
  );
  return switchConfiguration(raft, outcome.config, outcome.fresh);
}

/** Adds progress for new peers and removes it for departed ones. */
function trackPeers(raft: RaftState, role: LeaderRole, fresh: ReadonlySet<NodeId>): void {
  for (const id of role.progress.keys()) if (!isTracked(raft.config, id)) role.progress.delete(id);
  const next = logIndex(Math.max(raft.log.lastIndex(), 1));
  for (const id of trackedIds(raft.config)) {
    // A new peer counts as active. Otherwise, the next quorum check could depose the leader before
    // the peer has been contacted.
    if (fresh.has(id) || !role.progress.has(id)) role.progress.set(id, newProgress(next, true));
  }
  const tracked = trackedIds(raft.config).length;
  assert(
    role.progress.size === tracked,
    () => `a leader tracks ${role.progress.size} nodes of ${tracked}`,
  );
}

/** Activates a configuration. */
export function switchConfiguration(
  raft: RaftState,
  config: Configuration,
  fresh: ReadonlySet<NodeId>,
): ConfState {
  raft.config = config;
  raft.emit({ type: 'switched-to-configuration', config });
  const state = toConfState(config);
  const { role } = raft;
  if (role.type !== 'leader') return state;
  trackPeers(raft, role, fresh);
  if (!isVoter(config, raft.id) || isLearner(config, raft.id)) {
    // A leader that is no longer a voter may continue until it has replicated its removal
    // (dissertation §4.2.2).
    if (raft.settings.stepDownOnRemoval) becomeFollower(raft, raft.term, NO_NODE, 'left-voters');
    return state;
  }
  if (config.voters.length === 0) return state;
  // A smaller quorum may commit more entries.
  if (maybeCommit(raft, role)) broadcastAppend(raft, role);
  else for (const id of peersOf(raft, role)) maybeSendAppend(raft, role, id, 'skip');
  if (role.transferee !== NO_NODE && !isVoter(config, role.transferee)) {
    raft.emit({ type: 'transfer-target-lost', term: raft.term, peer: role.transferee });
    role.transferee = NO_NODE;
  }
  return state;
}
