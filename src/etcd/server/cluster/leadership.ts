/** What a member does when leaders come and go: lessor, cluster version, reads that must not go on. */

import { NO_NODE, simTime, type EventId, type NodeId } from '#base/brand.ts';
import type { SoftState } from '#etcd/raft/state.ts';
import { breaks } from '#etcd/server/contract/broken-rules.ts';
import { askAnew } from '#etcd/server/lease/forwarding.ts';
import { formatId } from '#etcd/server/contract/ids.ts';
import { coreOf, type Parts } from '#etcd/server/state/parts.ts';
import { askNewLeader } from '#etcd/server/cluster/promotion.ts';
import { askAgain, onLeaderChangedForReads } from '#etcd/server/kv/read-index.ts';
import { momentOf } from '#etcd/server/contract/time-of-day.ts';
import { checkVersion } from '#etcd/server/cluster/version-monitor.ts';
import { LEASE_CHECK_MICROS } from '#etcd/lease/lessor.ts';

/** The core's role or leader changed. */
export function onSoftState(m: Parts, soft: SoftState, cause: EventId): void {
  const before = m.loop.knownLead;
  const isNewLeader = soft.lead !== NO_NODE && soft.lead !== before;
  m.loop.knownLead = soft.lead;
  if (isNewLeader) m.v2Stats.leaderSince = momentOf(m.out);
  if (soft.lead === NO_NODE && before !== NO_NODE) m.loop.leaderLostAt = m.out.now;
  if (soft.lead !== before) logLeader(m, before, soft.lead, cause);
  if (soft.role !== 'leader') {
    m.machine.lessor.demote();
    m.loop.leaseCheckAt = simTime(0);
    m.peers.forgetBeats();
  } else if (isNewLeader) {
    m.loop.electedAt = m.out.now;
  }
  if (isNewLeader) m.loop.leaderChanges++;
  if (isNewLeader) onLeaderChangedForReads(m, cause);
  if (isNewLeader) askAnew(m);
  if (isNewLeader) askNewLeader(m, cause);
}

/** The first entry of a leader's term is applied here. */
export function onFirstEntryOfTerm(m: Parts, cause: EventId, leads: boolean): void {
  askAgain(m);
  if (!leads) return;
  // With the rule broken, leases count from this member's own start.
  if (breaks(m.config, 'lease-clock')) m.machine.lessor.promote(m.info.now, 0);
  else m.machine.lessor.promote(m.out.now, m.config.electionMicros);
  m.loop.leaseCheckAt = simTime(m.out.now + LEASE_CHECK_MICROS);
  m.loop.memberVersions = [];
  checkVersion(m, cause);
}

/** What etcd's node says of a change of leaders. */
function logLeader(m: Parts, before: NodeId, now: NodeId, cause: EventId): void {
  const self = `raft.node: ${formatId(m.self)}`;
  const at = `at term ${coreOf(m).term}`;
  if (before === NO_NODE) m.out.log('leader-elected', {}, cause, `${self} elected leader ${formatId(now)} ${at}`);
  else if (now === NO_NODE) m.out.log('leader-lost', {}, cause, `${self} lost leader ${formatId(before)} ${at}`);
  else m.out.log('leader-changed', {}, cause, `${self} changed leader from ${formatId(before)} to ${formatId(now)} ${at}`);
}
