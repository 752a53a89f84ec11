/** The conditions that a puzzle's goals can name. See docs/reference/puzzle-format.md. */

import type { Property } from '#analysis/checker/report/violation.ts';
import { majorityOf } from '#base/majority.ts';
import type { Entry } from '#etcd/raft/log/entry.ts';
import type { ManualRequest } from '#protocol/manual-run.ts';
import type { Commit, ManualCluster } from '#runtime/manual/cluster.ts';
import { hasEntry, writtenValue } from '#runtime/manual/entries.ts';

/** Called after every action of one run, so it may remember what it has seen. */
type Test = () => boolean;
export type Condition = (cluster: ManualCluster) => Test;

type Outcome = ManualRequest['outcome'];

const writes = ({ clients }: ManualCluster, outcome: Outcome): readonly ManualRequest[] =>
  clients.requests.filter((each) => each.type === 'write' && each.outcome === outcome);

function includesWrite(commits: readonly Commit[], requests: readonly ManualRequest[]): boolean {
  const values = new Set(requests.map(({ value }) => value));
  return values.size > 0 && commits.some(({ entry }) => values.has(writtenValue(entry)));
}

/** The safety checker looks at a leader as it wins, but an older leader can commit after that. */
const lostCommits = ({ commits, members }: ManualCluster): readonly Commit[] =>
  commits.filter(({ entry, term }) =>
    members.some((each) => each.isLeader && each.term > term && !hasEntry(each.log, entry)),
  );

function writesOnMajority({ members }: ManualCluster): readonly Entry[] {
  const copies = (entry: Entry): number => members.filter(({ log }) => hasEntry(log, entry)).length;
  return members
    .flatMap(({ log }) => log)
    .filter(({ type, data }) => type === 'EntryNormal' && data.length > 0)
    .filter((entry) => copies(entry) >= majorityOf(members.length));
}

const majorityOverwritten: Condition = (cluster) => {
  let before: readonly Entry[] = [];
  let logs = cluster.members.map(({ log }) => log);
  return () => {
    const isLost = cluster.members.some(({ log }, at) =>
      before.some((entry) => hasEntry(logs[at] ?? [], entry) && !hasEntry(log, entry)),
    );
    before = writesOnMajority(cluster);
    logs = cluster.members.map(({ log }) => log);
    return isLost;
  };
};

const when =
  (holds: (cluster: ManualCluster) => boolean): Condition =>
  (cluster) =>
  () =>
    holds(cluster);

const violated = (property: Property): Condition =>
  when(({ violations }) => violations.some((each) => each.property === property));

export const CONDITIONS: ReadonlyMap<string, Condition> = new Map(
  Object.entries({
    'write-acknowledged': when((cluster) => writes(cluster, 'ok').length > 0),
    'write-failed': when((cluster) => writes(cluster, 'error').length > 0),
    'failed-write-committed': when((cluster) =>
      includesWrite(cluster.commits, writes(cluster, 'error')),
    ),
    'write-on-majority': when((cluster) => writesOnMajority(cluster).length > 0),
    'majority-overwritten': majorityOverwritten,
    'earlier-term-committed': when(({ commits }) =>
      commits.some(({ entry, term }) => entry.term < term),
    ),
    'two-leaders': when(({ members }) => members.filter(({ isLeader }) => isLeader).length > 1),
    'two-leaders-in-term': violated('election-safety'),
    'logs-mismatch': violated('log-matching'),
    'commits-differ': violated('state-machine-safety'),
    'commit-lost': when((cluster) => lostCommits(cluster).length > 0),
    'write-lost': when((cluster) => includesWrite(lostCommits(cluster), writes(cluster, 'ok'))),
    'stale-read': when(({ clients }) => !clients.isLinearizable),
    'any-violation': when(
      (cluster) =>
        cluster.violations.length > 0 ||
        !cluster.clients.isLinearizable ||
        lostCommits(cluster).length > 0,
    ),
  }),
);
