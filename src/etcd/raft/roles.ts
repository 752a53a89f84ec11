/** Role transitions (paper §5.1, figure 4) and the state that each one resets. */

import { assert } from '#base/assert.ts';
import { logIndex, NO_NODE, term as termOf, type NodeId, type Term } from '#base/brand.ts';
import { EMPTY_BYTES } from '#base/bytes.ts';
import { trackedIds } from '#etcd/raft/membership/configuration.ts';
import type { RaftState, LeaderRole } from '#etcd/raft/raft-state.ts';
import type { RaftEventFields } from '#etcd/raft/event.ts';
import { becomeReplicate, newProgress, type Progress } from '#etcd/raft/replication/progress.ts';
import { appendProposals } from '#etcd/raft/proposal.ts';
import { ReadQueue } from '#etcd/raft/reads/read-only.ts';

/**
 * Resets state for a term or role change. The vote is cleared only if the term is new: a candidate
 * that loses and becomes a follower has already voted for itself.
 */
function reset(raft: RaftState, term: Term): void {
  if (raft.term !== term) {
    assert(term > raft.term, () => `term decreased from ${raft.term} to ${term}`);
    raft.term = term;
    raft.vote = NO_NODE;
  }
  raft.lead = NO_NODE;
}

/** Restarts the election timer with a new random timeout. */
export function restartElectionTimer(raft: RaftState): void {
  raft.electionElapsed = 0;
  // Uniform in [electionTicks, 2 * electionTicks - 1], so that split votes are rare and quickly
  // resolved (paper §5.2).
  const ticks =
    raft.settings.electionTicks + raft.settings.prng.nextBelow(raft.settings.electionTicks);
  raft.randomizedElectionTimeout = ticks;
  raft.emit({ type: 'election-timeout-drawn', ticks });
}

/** Becomes a follower of `lead` in `term`. `lead` is NO_NODE if the leader is unknown. */
export function becomeFollower(
  raft: RaftState,
  term: Term,
  lead: NodeId,
  reason: RaftEventFields<'became-follower'>['reason'],
): void {
  reset(raft, term);
  // In the paper, a candidate that cannot win does not delay the others by raising the term. A
  // leader has no running timer to keep.
  const keepsTimer =
    raft.settings.paperElections &&
    reason === 'higher-term' &&
    lead === NO_NODE &&
    raft.role.type !== 'leader';
  if (!keepsTimer) restartElectionTimer(raft);
  raft.lead = lead;
  raft.role = { type: 'follower' };
  raft.emit({ type: 'became-follower', term, lead, reason });
}

/** Starts a new term and votes for itself. */
export function becomeCandidate(raft: RaftState): void {
  assert(raft.role.type !== 'leader', () => `leader of term ${raft.term} cannot become candidate`);
  reset(raft, termOf(raft.term + 1));
  restartElectionTimer(raft);
  raft.vote = raft.id;
  raft.role = { type: 'candidate', votes: new Map() };
  raft.emit({ type: 'became-candidate', term: raft.term });
}

/**
 * Becomes a pre-candidate without changing the term or vote (dissertation §9.6). An isolated node
 * therefore keeps its term, and does not depose a healthy leader when it returns.
 */
export function becomePreCandidate(raft: RaftState): void {
  assert(
    raft.role.type !== 'leader',
    () => `leader of term ${raft.term} cannot become pre-candidate`,
  );
  raft.lead = NO_NODE;
  raft.role = { type: 'pre-candidate', votes: new Map() };
  raft.emit({ type: 'became-pre-candidate', term: raft.term });
}

/**
 * Becomes the leader. It knows nothing about its peers' logs, so they start in probe state with a
 * match index of 0.
 *
 * The term starts with an empty entry (paper §8). A leader may count replicas only of its own
 * entries, so without one it could neither commit the entries that it inherited nor serve reads
 * until a client wrote something.
 */
export function becomeLeader(raft: RaftState): LeaderRole {
  assert(
    raft.role.type === 'candidate',
    () => `${raft.role.type} of term ${raft.term} cannot become leader`,
  );
  reset(raft, raft.term);
  restartElectionTimer(raft);
  raft.lead = raft.id;
  const last = raft.log.lastIndex();
  const progress = new Map<NodeId, Progress>();
  for (const id of trackedIds(raft.config))
    progress.set(id, newProgress(logIndex(last + 1), false));
  const self = progress.get(raft.id);
  assert(self !== undefined, () => `node ${raft.id} cannot lead a configuration without itself`);
  self.match = last;
  self.recentActive = true;
  becomeReplicate(self, raft.inflightLimits);
  const role: LeaderRole = {
    type: 'leader',
    progress,
    reads: new ReadQueue(),
    transferee: NO_NODE,
    // Any unapplied entry could be a configuration change, so block new ones until all are applied.
    pendingConfIndex: last,
    uncommittedSize: 0,
    heartbeatElapsed: 0,
  };
  raft.role = role;
  if (raft.settings.broken.noEmptyEntry !== true) {
    const error = appendProposals(raft, role, [{ type: 'EntryNormal', data: EMPTY_BYTES }]);
    assert(error === undefined, 'an empty entry must not exceed the size limit');
  }
  raft.emit({ type: 'became-leader', term: raft.term });
  return role;
}
