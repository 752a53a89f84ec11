/** Role transitions (paper §5.1, figure 4) and the state that each one resets. */

import { assert } from '#base/assert.ts';
import { logIndex, NO_NODE, term as termOf, type NodeId, type Term } from '#base/brand.ts';
import { EMPTY_BYTES } from '#base/bytes.ts';
import { trackedIds } from '#etcd/raft/membership/configuration.ts';
import type { RaftState, LeaderRole } from '#etcd/raft/core.ts';
import type { RaftEventFields } from '#etcd/raft/event.ts';
import { becomeReplicate, newProgress, type Progress } from '#etcd/raft/replication/progress.ts';
import { appendProposals } from '#etcd/raft/proposal.ts';
import { ReadQueue } from '#etcd/raft/reads/read-only.ts';

/**
 * Resets state for a term or role change. Clears the vote if the term is new, and picks a new
 * election timeout.
 */
function reset(core: RaftState, term: Term): void {
  if (core.term !== term) {
    assert(term > core.term, () => `term decreased from ${core.term} to ${term}`);
    core.term = term;
    core.vote = NO_NODE;
  }
  core.lead = NO_NODE;
  core.electionElapsed = 0;
  // Uniform in [electionTicks, 2 * electionTicks - 1], so that split votes are rare and quickly
  // resolved (paper §5.2).
  const ticks =
    core.settings.electionTicks + core.settings.prng.nextBelow(core.settings.electionTicks);
  core.randomizedElectionTimeout = ticks;
  core.emit({ type: 'election-timeout-drawn', ticks });
}

/** Becomes a follower of `lead` in `term`. `lead` is NO_NODE if the leader is unknown. */
export function becomeFollower(
  core: RaftState,
  term: Term,
  lead: NodeId,
  reason: RaftEventFields<'became-follower'>['reason'],
): void {
  reset(core, term);
  core.lead = lead;
  core.role = { type: 'follower' };
  core.emit({ type: 'became-follower', term, lead, reason });
}

/** Starts a new term and votes for itself. */
export function becomeCandidate(core: RaftState): void {
  assert(core.role.type !== 'leader', () => `leader of term ${core.term} cannot become candidate`);
  reset(core, termOf(core.term + 1));
  core.vote = core.id;
  core.role = { type: 'candidate', votes: new Map() };
  core.emit({ type: 'became-candidate', term: core.term });
}

/** Becomes a pre-candidate without changing the term or vote (dissertation §9.6). */
export function becomePreCandidate(core: RaftState): void {
  assert(
    core.role.type !== 'leader',
    () => `leader of term ${core.term} cannot become pre-candidate`,
  );
  core.lead = NO_NODE;
  core.role = { type: 'pre-candidate', votes: new Map() };
  core.emit({ type: 'became-pre-candidate', term: core.term });
}

/**
 * Becomes the leader. All peers start in probe state, and the term starts with an empty entry that
 * can be committed (paper §8).
 */
export function becomeLeader(core: RaftState): LeaderRole {
  assert(
    core.role.type === 'candidate',
    () => `${core.role.type} of term ${core.term} cannot become leader`,
  );
  reset(core, core.term);
  core.lead = core.id;
  const last = core.log.lastIndex();
  const progress = new Map<NodeId, Progress>();
  for (const id of trackedIds(core.config))
    progress.set(id, newProgress(logIndex(last + 1), false));
  const self = progress.get(core.id);
  assert(self !== undefined, () => `node ${core.id} cannot lead a configuration without itself`);
  self.match = last;
  self.recentActive = true;
  becomeReplicate(self, core.inflightLimits);
  const role: LeaderRole = {
    type: 'leader',
    progress,
    reads: new ReadQueue(),
    postponedReads: [],
    transferee: NO_NODE,
    // Any unapplied entry could be a configuration change, so block new ones until all are applied.
    pendingConfIndex: last,
    uncommittedSize: 0,
    heartbeatElapsed: 0,
  };
  core.role = role;
  if (core.settings.broken.noEmptyEntry !== true) {
    const error = appendProposals(core, role, [{ type: 'EntryNormal', data: EMPTY_BYTES }]);
    assert(error === undefined, 'an empty entry must not exceed the size limit');
  }
  core.emit({ type: 'became-leader', term: core.term });
  return role;
}
