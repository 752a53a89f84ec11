/** The leader's commit rules (paper §5.3, §5.4.2, §6). */

import { logIndex, type LogIndex, type NodeId } from '#base/brand.ts';
import { majorityOf } from '#base/majority.ts';
import { compareIds, isVoter, voterIds } from '#etcd/raft/membership/configuration.ts';
import type { RaftState, LeaderRole } from '#etcd/raft/raft-state.ts';
import { jointCommitted } from '#etcd/raft/membership/quorum.ts';

/** Returns the highest index replicated on a quorum, or Infinity if there are no voters. */
export function quorumIndex(raft: RaftState, role: LeaderRole): number {
  const acked = (id: NodeId): number | undefined => role.progress.get(id)?.match;
  const { broken } = raft.settings;
  if (broken.commitWithoutMajority === true) {
    const ids = voterIds(raft.config);
    return heldBy(ids, Math.max(1, majorityOf(ids.length) - 1), acked);
  }
  const { voters, outgoing, learners } = raft.config;
  if (broken.countLearners === true)
    return heldBy([...voters, ...learners], majorityOf(voters.length), acked);
  return jointCommitted(voters, broken.ignoreOutgoing === true ? [] : outgoing, acked);
}

/**
 * Returns the highest index replicated on `count` of the nodes. Used only by deliberately broken
 * rules.
 */
function heldBy(
  ids: readonly NodeId[],
  count: number,
  acked: (id: NodeId) => number | undefined,
): number {
  const indexes = ids.map((id) => acked(id) ?? 0).sort((a, b) => b - a);
  return indexes[count - 1] ?? 0;
}

/**
 * Advances the commit index to the quorum index if that entry is from the current term.
 *
 * An entry from an earlier term can be on a majority and still be overwritten: a node whose last
 * entry has a later term can win the votes of that majority (paper §5.4.2, figure 8). Once an entry
 * of the current term is on a majority, only a node that has it can win. Log Matching then protects
 * all entries before it, so they are committed with it.
 * @returns whether the commit index advanced
 */
export function maybeCommit(raft: RaftState, role: LeaderRole): boolean {
  const at = quorumIndex(raft, role);
  const { log } = raft;
  if (at <= log.committed || at > log.lastIndex()) return false;
  const index: LogIndex = logIndex(at);
  if (
    log.termOrZero(index) !== raft.term &&
    raft.settings.broken.commitOlderTermByCounting !== true
  )
    return false;
  const previous = log.committed;
  log.advanceCommit(index);
  const acks: NodeId[] = [];
  for (const [id, { match }] of role.progress)
    if (match >= index && isVoter(raft.config, id)) acks.push(id);
  raft.emit({
    type: 'commit-advanced',
    previous,
    index,
    reason: 'quorum',
    acks: acks.sort(compareIds),
  });
  return true;
}

/**
 * Returns whether this leader has committed an entry in its term. Only then is its commit index
 * known to be up to date (paper §8).
 */
export const hasCommittedInTerm = (raft: RaftState): boolean =>
  raft.log.termOrZero(raft.log.committed) === raft.term;
