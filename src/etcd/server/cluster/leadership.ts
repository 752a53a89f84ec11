/** Handles leader changes for the lessor, the cluster version and pending reads. */

import { NO_NODE, simTime, type EventId, type NodeId } from '#base/brand.ts';
import type { SoftState } from '#etcd/raft/state.ts';
import { isRuleDisabled } from '#etcd/server/contract/broken-rules.ts';
import { formatId } from '#etcd/server/contract/ids.ts';
import { coreOf, type ServerState } from '#etcd/server/state/server-state.ts';
import { retryReadIndex, onLeaderChangedForReads } from '#etcd/server/kv/read-index.ts';
import { readWallClock } from '#etcd/server/contract/wall-clock.ts';
import { checkVersion } from '#etcd/server/cluster/version-monitor.ts';
import { LEASE_CHECK_MICROS } from '#etcd/lease/lessor.ts';

/** Handles a change of Raft role or leader. */
export function onSoftState(server: ServerState, soft: SoftState, cause: EventId): void {
  const before = server.loop.knownLead;
  const isNewLeader = soft.lead !== NO_NODE && soft.lead !== before;
  server.loop.knownLead = soft.lead;
  if (isNewLeader) server.v2Stats.leaderSince = readWallClock(server.out);
  if (soft.lead === NO_NODE && before !== NO_NODE) server.loop.leaderLostAt = server.out.now;
  if (soft.lead !== before) logLeader(server, before, soft.lead, cause);
  if (soft.role !== 'leader') {
    server.machine.lessor.demote();
    server.loop.leaseCheckAt = simTime(0);
    server.peers.resetHeartbeats();
  } else if (isNewLeader) {
    server.loop.electedAt = server.out.now;
  }
  if (isNewLeader) server.loop.leaderChanges++;
  if (isNewLeader) onLeaderChangedForReads(server, cause);
}

/** Called when the first entry of a leader's term is applied. */
export function onFirstEntryOfTerm(server: ServerState, cause: EventId, leads: boolean): void {
  retryReadIndex(server);
  if (!leads) return;
  // With this rule disabled, lease TTLs count from this member's start time.
  if (isRuleDisabled(server.config, 'lease-clock'))
    server.machine.lessor.promote(server.info.now, 0);
  else server.machine.lessor.promote(server.out.now, server.config.electionMicros);
  server.loop.leaseCheckAt = simTime(server.out.now + LEASE_CHECK_MICROS);
  server.loop.memberVersions = [];
  checkVersion(server, cause);
}

/** Logs a leader change as etcd's raft.node does. */
function logLeader(server: ServerState, before: NodeId, now: NodeId, cause: EventId): void {
  const self = `raft.node: ${formatId(server.self)}`;
  const at = `at term ${coreOf(server).term}`;
  if (before === NO_NODE)
    server.out.log('leader-elected', {}, cause, `${self} elected leader ${formatId(now)} ${at}`);
  else if (now === NO_NODE)
    server.out.log('leader-lost', {}, cause, `${self} lost leader ${formatId(before)} ${at}`);
  else
    server.out.log(
      'leader-changed',
      {},
      cause,
      `${self} changed leader from ${formatId(before)} to ${formatId(now)} ${at}`,
    );
}
