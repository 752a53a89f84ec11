/** Advances the logical clock that drives election timeouts and heartbeats (paper §5.2). */

import { NO_NODE } from '#base/brand.ts';
import type { RaftState, LeaderRole } from '#etcd/raft/raft-state.ts';
import { startElection, unpromotableReason } from '#etcd/raft/elections/election.ts';
import { broadcastHeartbeat } from '#etcd/raft/replication/replicate.ts';
import { checkQuorum } from '#etcd/raft/step/step-leader.ts';

export function tick(raft: RaftState): void {
  const { role } = raft;
  if (role.type === 'leader') tickLeader(raft, role);
  else tickElection(raft);
}

function tickElection(raft: RaftState): void {
  raft.electionElapsed += 1;
  if (
    raft.electionElapsed < raft.randomizedElectionTimeout ||
    unpromotableReason(raft) !== undefined
  )
    return;
  const ticks = raft.electionElapsed;
  raft.electionElapsed = 0;
  startElection(raft, 'timeout', ticks);
}

function tickLeader(raft: RaftState, role: LeaderRole): void {
  role.heartbeatElapsed += 1;
  raft.electionElapsed += 1;
  if (raft.electionElapsed >= raft.settings.electionTicks) {
    raft.electionElapsed = 0;
    if (raft.settings.checkQuorum) checkQuorum(raft, role);
    if (raft.role !== role) return; // stepped down
    if (role.transferee !== NO_NODE) {
      // The transfer timed out, so accept proposals again (dissertation §3.10).
      raft.emit({ type: 'transfer-expired', term: raft.term, peer: role.transferee });
      role.transferee = NO_NODE;
    }
  }
  if (role.heartbeatElapsed >= raft.settings.heartbeatTicks) {
    role.heartbeatElapsed = 0;
    broadcastHeartbeat(raft, role);
  }
}
