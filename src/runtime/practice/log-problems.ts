/** Problems about all members' logs. Each is answered by holding elections on the Raft core. */

import { majorityOf } from '#base/majority.ts';
import type { Prng } from '#base/prng.ts';
import {
  lastEntry,
  sharedLength,
  type Candidacy,
  type EntryId,
  type MemberLog,
} from '#protocol/practice.ts';
import { isVoting, pick, randomHistory, type Shape } from '#runtime/practice/random-history.ts';
import type { RecordedRun, SolvedProblem } from '#runtime/practice/recorded-run.ts';

const holds = ({ log }: MemberLog, { index, term }: EntryId): boolean => log[index - 1] === term;

/** Lists the distinct entries in index order. */
function entriesIn(logs: readonly MemberLog[]): readonly (EntryId & { copies: number })[] {
  return logs
    .flatMap(({ log }, row) =>
      log
        .map((term, at) => ({ index: at + 1, term }))
        .filter((entry) => logs.findIndex((each) => holds(each, entry)) === row),
    )
    .map((entry) => ({ ...entry, copies: logs.filter((each) => holds(each, entry)).length }))
    .toSorted((a, b) => a.index - b.index || a.term - b.term);
}

/** Returns restarted followers of one term with no message in flight, if they are messy enough. */
function quietState(random: Prng, shape: Shape, maxAppendEntries: number): RecordedRun | undefined {
  const run = randomHistory(random, shape, { maxAppendEntries });
  const indexes = entriesIn(run.logs).map(({ index }) => index);
  const conflicts = new Set(indexes.filter((index, at) => index === indexes[at - 1]));
  const longest = Math.max(...indexes);
  const variety = new Set(run.logs.map(({ log }) => log.join())).size;
  if (longest < shape.length[0] || longest > shape.length[1]) return undefined;
  if (conflicts.size < shape.conflicts || variety < majorityOf(shape.members)) return undefined;
  for (const name of run.names) run.reboot(name);
  return run;
}

function campaign(state: RecordedRun, candidate: string): Candidacy & { run: RecordedRun } {
  const run = state.fork();
  run.play({ type: 'timeout', member: candidate });
  run.handleAll('deliver', isVoting);
  const { id, isLeader } = run.cluster.member(candidate);
  const voters = run.cluster.members.filter(({ node }) => node.status().vote === id);
  return { run, candidate, wins: isLeader, voters: voters.map(({ name }) => name) };
}

/** @param hasTrap whether some loser must have a longer log than some winner */
export function electionProblem(
  random: Prng,
  shape: Shape,
  hasTrap: boolean,
): SolvedProblem | undefined {
  const state = quietState(random, shape, 1);
  if (state === undefined) return undefined;
  const results = state.names.map((name) => campaign(state, name));
  const lengths = (won: boolean): number[] =>
    results.filter(({ wins }) => wins === won).map((each) => state.logOf(each.candidate).length);
  if (hasTrap && Math.max(...lengths(false)) <= Math.min(...lengths(true))) return undefined;
  const candidacies = results.map(({ candidate, wins, voters }) => ({ candidate, wins, voters }));
  return {
    problem: { type: 'election', logs: state.logs, term: state.highestTerm, candidacies },
    runs: new Map(results.map(({ candidate, run }) => [candidate, run])),
  };
}

/** @param hasTrap whether an entry on a majority is unsafe, as in the paper's Figure 8 */
export function safeProblem(
  random: Prng,
  shape: Shape,
  hasTrap: boolean,
): SolvedProblem | undefined {
  const state = quietState(random, shape, 1);
  if (state === undefined) return undefined;
  const { logs } = state;
  const isContested = (entry: EntryId): boolean =>
    logs.some((each) => !holds(each, entry) && lastEntry(each.log).term > entry.term);
  const widespread = entriesIn(logs).findLast(({ copies }) => copies >= majorityOf(logs.length));
  if (widespread === undefined || isContested(widespread) !== hasTrap) return undefined;

  const winners = state.names.map((name) => campaign(state, name)).filter(({ wins }) => wins);
  for (const { run } of winners) run.settle();
  const eraserOf = (entry: EntryId): string | undefined =>
    winners.find(({ run }) => !run.logs.some((each) => holds(each, entry)))?.candidate;
  if (hasTrap && !eraserOf(widespread)) return undefined;
  const entries = entriesIn(logs).map((entry) => ({ ...entry, erasedBy: eraserOf(entry) }));
  // Surviving the next leader is not always enough: a partial repair can lower a voter's last term,
  // and so let a rival win later. That takes a rival from a higher term, so skip those states.
  const last = entries.findLast(({ erasedBy }) => !erasedBy);
  if (last === undefined || isContested(last)) return undefined;
  // Many histories leave only the first entry safe, which would reward guessing.
  if (last.index === 1 && !hasTrap && random.nextBelow(3) > 0) return undefined;
  return {
    problem: { type: 'safe', logs, entries, winners: winners.map(({ candidate }) => candidate) },
    runs: new Map(winners.map(({ candidate, run }) => [candidate, run])),
  };
}

/** The state includes the leader's no-op, so the answer is the same with the paper's rules. */
export function repairProblem(random: Prng, shape: Shape): SolvedProblem | undefined {
  const before = quietState(random, shape, 3);
  if (before === undefined) return undefined;
  const { run: state, candidate: leader, wins } = campaign(before, pick(random, before.names));
  if (!wins) return undefined;
  const repairFirst = (name: string): RecordedRun => {
    const run = state.fork();
    if (name !== leader) run.handleAll('deliver', ({ from, to }) => from === name || to === name);
    run.settle();
    return run;
  };
  const { logs, highestTerm: term } = state;
  const after = repairFirst(leader);
  const keptOf = ({ name, log }: MemberLog): number => sharedLength(log, after.logOf(name));
  const losers = logs.filter((each) => keptOf(each) < each.log.length);
  if (losers.length < Math.max(1, shape.conflicts)) return undefined;
  const { name: member } = pick(random, losers);
  const kept = Object.fromEntries(logs.map((each) => [each.name, keptOf(each)]));
  return {
    problem: { type: 'repair', logs, leader, term, kept, member, logAfter: after.logOf(member) },
    runs: new Map(state.names.map((name) => [name, repairFirst(name)])),
  };
}
