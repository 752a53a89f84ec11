/** Recognizes positions in which the learner's progress can no longer lead to a win. */

import { majorityOf } from '#base/majority.ts';
import type { Entry } from '#etcd/raft/log/entry.ts';
import type { Setback } from '#protocol/puzzle.ts';
import type { ManualCluster } from '#runtime/manual/cluster.ts';
import { hasEntry, writtenValue } from '#runtime/manual/entries.ts';
import { writes, type ConditionName } from '#runtime/puzzles/conditions.ts';
import type { Puzzle, PuzzleRun } from '#runtime/puzzles/puzzle-run.ts';

const entriesInFlight = ({ network }: ManualCluster): readonly Entry[] =>
  network.waiting.flatMap(({ message }) => (message.type === 'MsgApp' ? message.entries : []));

/** Holds with any missing rule, because no log or message has anything to replace the entry. */
function isEverywhere(cluster: ManualCluster, entry: Entry): boolean {
  const logs = cluster.members.map(({ log }) => log);
  return [entry, ...logs.flat(), ...entriesInFlight(cluster)]
    .filter(({ index }) => index <= entry.index)
    .every((each) => logs.every((log) => hasEntry(log, each)));
}

function allEverywhere(
  cluster: ManualCluster,
  commits: ManualCluster['commits'],
): Setback | undefined {
  const value = commits.findLast((each) => each.value !== undefined)?.value;
  const isSafe = value !== undefined && commits.every(({ entry }) => isEverywhere(cluster, entry));
  return isSafe ? { type: 'everywhere', value } : undefined;
}

function acknowledgedEverywhere(cluster: ManualCluster): Setback | undefined {
  const values = new Set(writes(cluster, 'ok').map(({ value }) => value));
  return allEverywhere(
    cluster,
    cluster.commits.filter(({ value }) => values.has(value)),
  );
}

const oldEntriesEverywhere = (cluster: ManualCluster): Setback | undefined =>
  allEverywhere(
    cluster,
    cluster.commits.filter(({ entry, term }) => entry.term < term),
  );

function failedWritesGone(cluster: ManualCluster): Setback | undefined {
  const left = [...cluster.members.flatMap(({ log }) => log), ...entriesInFlight(cluster)];
  const values = new Set(left.map(writtenValue));
  const failed = writes(cluster, 'error').map(({ value }) => value);
  const value = failed.at(-1);
  const isGone = value !== undefined && !failed.some((each) => values.has(each));
  return isGone ? { type: 'gone', value } : undefined;
}

/** Only correct Raft never overwrites a committed entry. */
function majorityCommitted(cluster: ManualCluster, puzzle: Puzzle): Setback | undefined {
  const { members, commits } = cluster;
  // A write that has left some logs may have been on a majority before.
  const isInPlay = (entry: Entry): boolean =>
    members.filter(
      ({ log, overwritten }) =>
        hasEntry(log, entry) || overwritten.get(entry.index)?.term === entry.term,
    ).length >= majorityOf(members.length);
  const committed = commits.flatMap(({ value }) => value ?? []);
  const isOpen = (entry: Entry): boolean => {
    const value = writtenValue(entry);
    return value !== undefined && !committed.includes(value) && isInPlay(entry);
  };
  const value = committed.at(-1);
  if (value === undefined || puzzle.missing !== undefined) return undefined;
  return members.some(({ log }) => log.some(isOpen)) ? undefined : { type: 'committed', value };
}

/** Each row has a goal, a second one that builds on it, and the way to waste the first. */
const WASTED_GOALS: readonly (readonly [
  ConditionName,
  ConditionName,
  (cluster: ManualCluster, puzzle: Puzzle) => Setback | undefined,
])[] = [
  ['write-acknowledged', 'write-lost', acknowledgedEverywhere],
  ['earlier-term-committed', 'commit-lost', oldEntriesEverywhere],
  ['write-failed', 'failed-write-committed', failedWritesGone],
  ['write-on-majority', 'majority-overwritten', majorityCommitted],
];

/**
 * Members are only ever removed. Once all of them count at most two voters and share one history,
 * their configurations can differ by only one member, so their majorities always overlap.
 */
function hasTooFewVoters({ members }: ManualCluster): boolean {
  const longest = members.map(({ log }) => log).reduce((a, b) => (b.length > a.length ? b : a));
  return members.every(
    ({ node, log }) =>
      node.configuration.voters.length <= 2 && log.every((entry) => hasEntry(longest, entry)),
  );
}

/** Returns a setback only if it is certain, along with the goals that still count as progress. */
export function setbackOf(
  puzzle: Puzzle,
  { cluster, goals }: PuzzleRun,
): { readonly setback: Setback; readonly goals: readonly boolean[] } | undefined {
  const { conditions, missing } = puzzle;
  const isOpen = (name: ConditionName): boolean => goals[conditions.indexOf(name)] === false;
  if (missing?.rule.name === 'many-conf-changes' && isOpen('write-lost'))
    if (hasTooFewVoters(cluster))
      return { setback: { type: 'too-few-voters' }, goals: goals.map(() => false) };
  for (const [first, second, find] of WASTED_GOALS) {
    const at = conditions.indexOf(first);
    const setback = goals[at] === true && isOpen(second) ? find(cluster, puzzle) : undefined;
    if (setback !== undefined) return { setback, goals: goals.with(at, false) };
  }
  return undefined;
}
