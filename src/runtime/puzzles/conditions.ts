/** The conditions that a puzzle's goals can name. See docs/reference/puzzle-format.md. */

import type { Property } from '#analysis/checker/report/violation.ts';
import { majorityOf } from '#base/majority.ts';
import type { Entry } from '#etcd/raft/log/entry.ts';
import { choicesOf, type ManualRequest } from '#protocol/manual-run.ts';
import type { Damage } from '#protocol/puzzle.ts';
import type { Commit, ManualCluster } from '#runtime/manual/cluster.ts';
import { hasEntry } from '#runtime/manual/entries.ts';

/** Called after every action of one run. Returns undefined unless the condition holds. */
export type GoalTest = () => Damage | undefined;
type Condition = (cluster: ManualCluster) => GoalTest;

type Check = (cluster: ManualCluster) => Damage | undefined;
type Outcome = ManualRequest['outcome'];

export const writes = ({ clients }: ManualCluster, outcome: Outcome): readonly ManualRequest[] =>
  clients.requests.filter((each) => each.type === 'write' && each.outcome === outcome);

const atServer = (request: ManualRequest | undefined): Damage | undefined =>
  request && { members: [request.member] };

const holders = ({ members }: ManualCluster, entry: Entry): readonly string[] =>
  members.filter(({ log }) => hasEntry(log, entry)).map(({ name }) => name);

const atCopies = (cluster: ManualCluster, entry: Entry | undefined): Damage | undefined =>
  entry && { members: holders(cluster, entry), index: entry.index };

function committedWrites(cluster: ManualCluster, outcome: Outcome): readonly Commit[] {
  const values = new Set(writes(cluster, outcome).map(({ value }) => value));
  return cluster.commits.filter(({ value }) => values.has(value));
}

/** The safety checker looks at a leader as it wins, but an older leader can commit after that. */
function lostCommit({ members }: ManualCluster, commits: readonly Commit[]): Damage | undefined {
  for (const leader of members.filter(({ isLeader }) => isLeader)) {
    const lost = commits.find(
      ({ entry, term }) => term < leader.term && !hasEntry(leader.log, entry),
    );
    if (lost !== undefined) return { members: [leader.name], index: lost.entry.index };
  }
  return undefined;
}

const writesOnMajority = (cluster: ManualCluster): readonly Entry[] =>
  [...new Set(cluster.members.flatMap(({ log }) => log))]
    .filter(({ type, data }) => type === 'EntryNormal' && data.length > 0)
    .filter((entry) => holders(cluster, entry).length >= majorityOf(cluster.members.length));

const majorityOverwritten: Condition = (cluster) => {
  const stored = new Map<Entry, readonly string[]>();
  return () => {
    for (const [entry, names] of stored) {
      const members = names.filter((name) => !hasEntry(cluster.member(name).log, entry));
      const isGone = holders(cluster, entry).every((name) => cluster.member(name).life !== 'up');
      if (members.length > 0 && isGone) return { members, index: entry.index };
    }
    for (const entry of writesOnMajority(cluster)) stored.set(entry, holders(cluster, entry));
    return undefined;
  };
};

/** @param property any, if omitted */
function violation({ violations }: ManualCluster, property?: Property): Damage | undefined {
  const found = violations.find((each) => property === undefined || each.property === property);
  return found && { members: found.members, ...(found.index > 0 && { index: found.index }) };
}

const twoLeaders: Check = (cluster) => {
  const members = cluster.members.filter(({ isLeader }) => isLeader).map(({ name }) => name);
  return members.length > 1 ? { members } : undefined;
};

/** Points out the members that voted twice too, since they made both wins possible. */
const twoWinners: Check = (cluster) => {
  const leaders = violation(cluster, 'election-safety')?.members;
  if (leaders === undefined) return undefined;
  const voters = cluster.ballots
    .filter(({ voter, term }) => choicesOf(cluster, voter, term).length > 1)
    .map(({ voter }) => voter);
  return { members: [...new Set([...leaders, ...voters])] };
};

const when =
  (check: Check): Condition =>
  (cluster) =>
  () =>
    check(cluster);

export const CONDITIONS = {
  'write-acknowledged': when((c) => atServer(writes(c, 'ok')[0])),
  'write-failed': when((c) => atServer(writes(c, 'error')[0])),
  'failed-write-committed': when((c) => atCopies(c, committedWrites(c, 'error')[0]?.entry)),
  'write-on-majority': when((c) => atCopies(c, writesOnMajority(c)[0])),
  'majority-overwritten': majorityOverwritten,
  'earlier-term-committed': when((c) =>
    atCopies(c, c.commits.find(({ entry, term }) => entry.term < term)?.entry),
  ),
  'two-leaders': when(twoLeaders),
  'two-leaders-in-term': when(twoWinners),
  'logs-mismatch': when((c) => violation(c, 'log-matching')),
  'commits-differ': when((c) => violation(c, 'state-machine-safety')),
  'commit-lost': when((c) => lostCommit(c, c.commits)),
  'write-lost': when((c) => lostCommit(c, committedWrites(c, 'ok'))),
  'stale-read': when((c) => atServer(c.clients.staleRead)),
  'any-violation': when(
    (c) => violation(c) ?? atServer(c.clients.staleRead) ?? lostCommit(c, c.commits),
  ),
} satisfies Record<string, Condition>;

export type ConditionName = keyof typeof CONDITIONS;

export const CONDITION_NAMES: readonly ConditionName[] = Object.keys(CONDITIONS).filter(
  (name): name is ConditionName => name in CONDITIONS,
);
