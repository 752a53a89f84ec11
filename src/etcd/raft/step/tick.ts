/** Advances the logical clock that drives election timeouts and heartbeats (paper §5.2). */

import { NO_NODE } from '#base/brand.ts';
import type { RaftState, LeaderRole } from '#etcd/raft/core.ts';
import { startElection, unpromotableReason } from '#etcd/raft/elections/election.ts';
import { broadcastHeartbeat } from '#etcd/raft/replication/replicate.ts';
import { checkQuorum } from '#etcd/raft/step/step-leader.ts';

export function tick(core: RaftState): void {
  const { role } = core;
  if (role.type === 'leader') tickLeader(core, role);
  else tickElection(core);
}

function tickElection(core: RaftState): void {
  core.electionElapsed += 1;
  if (
    core.electionElapsed < core.randomizedElectionTimeout ||
    unpromotableReason(core) !== undefined
  )
    return;
  const ticks = core.electionElapsed;
  core.electionElapsed = 0;
  startElection(core, 'timeout', ticks);
}

function tickLeader(core: RaftState, role: LeaderRole): void {
  role.heartbeatElapsed += 1;
  core.electionElapsed += 1;
  if (core.electionElapsed >= core.settings.electionTicks) {
    core.electionElapsed = 0;
    if (core.settings.checkQuorum) checkQuorum(core, role);
    if (core.role !== role) return; // stepped down
    if (role.transferee !== NO_NODE) {
      // The transfer timed out, so accept proposals again (dissertation §3.10).
      core.emit({ type: 'transfer-expired', term: core.term, peer: role.transferee });
      role.transferee = NO_NODE;
    }
  }
  if (role.heartbeatElapsed >= core.settings.heartbeatTicks) {
    role.heartbeatElapsed = 0;
    broadcastHeartbeat(core, role);
  }
}
