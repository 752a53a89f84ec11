/**
 * Converts a search result to a chronological run: each term's leader, its voters, what it writes
 * and whom it replicates to. Members are indexes into the sketch.
 */

import { assertDefined } from '#base/assert.ts';
import type { StateSketch } from '#analysis/reachability/state-sketch.ts';
import { bit, type Prefixes } from '#analysis/reachability/prefixes.ts';
import type { WonElection } from '#analysis/reachability/search.ts';

/** Replication of the first `length` entries of the leader's log to some members. */
export interface ReplicationStep {
  readonly length: number;
  readonly members: readonly number[];
  /**
   * Whether this commits them: the members form a majority, and the last entry is from the leader's
   * own term.
   */
  readonly commits: boolean;
}

export interface LeaderTermPlan {
  readonly term: number;
  readonly leader: number;
  readonly voters: readonly number[];
  /** Length of the leader's log at its election. */
  readonly before: number;
  /** The entry terms of its final log. */
  readonly log: readonly number[];
  /** Shortest first. */
  readonly reaches: readonly ReplicationStep[];
}

/** Returns the terms that had a leader, in order. */
export function runOf(
  elections: readonly WonElection[],
  prefixes: Prefixes,
  members: number,
): readonly LeaderTermPlan[] {
  const { logs } = prefixes;
  const lengthOf = (log: number): number => assertDefined(logs[log], 'log').length;
  const has = Array.from({ length: members }, () => 0);
  return elections.map(({ term, leader, voters, base, log, committed, holders, after }) => {
    const reached = new Map<number, number[]>();
    for (const [member, set] of after.entries()) {
      const old = has[member] ?? 0;
      if (member === leader || (set & bit(old)) !== 0n) continue;
      const taken = longestIn(set & (prefixes.within[log] ?? 0n), logs);
      has[member] = taken;
      reached.set(lengthOf(taken), [...(reached.get(lengthOf(taken)) ?? []), member]);
    }
    has[leader] = log;
    const reaches: ReplicationStep[] = [];
    if (committed !== undefined) {
      const length = lengthOf(committed);
      reaches.push({
        length,
        members: holders.filter((holder) => holder !== leader),
        commits: true,
      });
      const others = (reached.get(length) ?? []).filter((member) => !holders.includes(member));
      reached.set(length, others);
    }
    for (const [length, list] of reached)
      if (list.length > 0) reaches.push({ length, members: list, commits: false });
    reaches.sort((a, b) => a.length - b.length);
    return {
      term,
      leader,
      voters,
      before: lengthOf(base),
      log: assertDefined(logs[log], 'log'),
      reaches,
    };
  });
}

/**
 * Returns members whose own term is above any they took part in. They reach it by campaigning
 * without getting votes.
 */
export function loneTermBumps(
  drawing: StateSketch,
  run: readonly LeaderTermPlan[],
): readonly { readonly member: number; readonly term: number }[] {
  return drawing.flatMap(({ term }, member) => {
    const hasPart = ({ leader, voters, reaches }: LeaderTermPlan): boolean =>
      leader === member ||
      voters.includes(member) ||
      reaches.some(({ members }) => members.includes(member));
    return term !== undefined && term > (run.findLast(hasPart)?.term ?? 0)
      ? [{ member, term }]
      : [];
  });
}

function longestIn(set: bigint, logs: Prefixes['logs']): number {
  let [longest, length] = [0, -1];
  for (const [log, { length: one }] of logs.entries())
    if ((set & bit(log)) !== 0n && one > length) [longest, length] = [log, one];
  return longest;
}
