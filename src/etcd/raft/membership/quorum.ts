/**
 * Computes commit indexes and vote results for majority and joint quorums (paper §6). An empty half
 * of a joint configuration agrees with everything.
 */

import { elementAt } from '#base/assert.ts';
import type { NodeId } from '#base/brand.ts';
import { majorityOf } from '#base/majority.ts';

export type VoteResult = 'pending' | 'lost' | 'won';

/**
 * Scratch array that keeps {@link majorityCommitted} allocation-free. Grows to the longest voter
 * list seen.
 */
const ascending: number[] = [];

/**
 * Returns the highest index that a majority of `voters` has acknowledged (paper §5.3).
 * @param acked returns a voter's match index, or undefined if unknown; must not reenter this
 * function
 * @returns Infinity if there are no voters
 */
export function majorityCommitted(
  voters: readonly NodeId[],
  acked: (id: NodeId) => number | undefined,
): number {
  const n = voters.length;
  if (n === 0) return Infinity;
  let count = 0;
  for (const id of voters) {
    const index = acked(id) ?? 0;
    // Insertion sort, since there are few voters.
    let at = count;
    for (; at > 0; at--) {
      const previous = elementAt(ascending, at - 1);
      if (previous <= index) break;
      ascending[at] = previous;
    }
    ascending[at] = index;
    count += 1;
  }
  return elementAt(ascending, n - majorityOf(n));
}

/** Returns the highest index committed in both halves. */
export function jointCommitted(
  incoming: readonly NodeId[],
  outgoing: readonly NodeId[],
  acked: (id: NodeId) => number | undefined,
): number {
  const index = majorityCommitted(incoming, acked);
  return outgoing.length === 0 ? index : Math.min(index, majorityCommitted(outgoing, acked));
}

/** Tallies the votes of `voters`. An empty voter set always wins. */
export function majorityVote(
  voters: readonly NodeId[],
  votes: ReadonlyMap<NodeId, boolean>,
): VoteResult {
  if (voters.length === 0) return 'won';
  let granted = 0;
  let missing = 0;
  for (const id of voters) {
    const vote = votes.get(id);
    if (vote === undefined) missing += 1;
    else if (vote) granted += 1;
  }
  const quorum = majorityOf(voters.length);
  if (granted >= quorum) return 'won';
  return granted + missing >= quorum ? 'pending' : 'lost';
}

/** Tallies a joint vote. Winning requires both halves, and losing either one loses. */
export function jointVote(
  incoming: readonly NodeId[],
  outgoing: readonly NodeId[],
  votes: ReadonlyMap<NodeId, boolean>,
): VoteResult {
  const a = majorityVote(incoming, votes);
  const b = majorityVote(outgoing, votes);
  if (a === b) return a;
  return a === 'lost' || b === 'lost' ? 'lost' : 'pending';
}
