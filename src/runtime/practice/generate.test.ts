/** Checks the core's answers against the paper's rules, which are written out only here. */

import { describe, expect, it } from 'vitest';
import { assert, assertDefined, elementAt } from '#base/assert.ts';
import { FULL_RUN_ONLY, sampleEvery } from '#base/testing/sampling.ts';
import {
  PRACTICE_LEVELS,
  type PracticeTopic,
  type Problem,
  type ReplyProblem,
  type TermLog,
} from '#protocol/practice.ts';
import { generateProblem, generateWithProofs } from '#runtime/practice/generate.ts';

const rank = (log: TermLog): number => (log.at(-1) ?? 0) * 100 + log.length;
const canWin = (log: TermLog, logs: readonly TermLog[]): boolean =>
  logs.filter((other) => rank(other) <= rank(log)).length > logs.length / 2;

/**
 * Returns every log that can lead within some elections. Each leader helps the member `rival`:
 * it sends any other member one conflicting entry if that makes its vote easier to get.
 */
function futureLeaders(
  logs: readonly TermLog[],
  elections: number,
  rival: number,
): readonly TermLog[] {
  if (elections === 0) return [];
  return logs
    .filter((log) => canWin(log, logs))
    .flatMap((leader) => {
      const weakened = logs.map((log, row) => {
        const at = log.findIndex((term, i) => i < leader.length && term !== leader[i]);
        const cut = leader.slice(0, at + 1);
        return row !== rival && at >= 0 && rank(cut) < rank(log) ? cut : log;
      });
      return [leader, ...futureLeaders(weakened, elections - 1, rival)];
    });
}

/** Follows Figure 2, using only what the question shows. */
function paperReply(problem: ReplyProblem): object {
  const { term, messageTerm, anchor, from } = problem;
  const log = [...elementAt(problem.logs, 0).log];
  const termAfter = Math.max(term, messageTerm);
  if (problem.type === 'vote') {
    const isFree = messageTerm > term || (messageTerm === term && (problem.vote ?? from) === from);
    return { termAfter, accepts: isFree && anchor.term * 100 + anchor.index >= rank(log) };
  }
  const accepts = messageTerm >= term && log[anchor.index - 1] === anchor.term;
  for (const [at, entry] of accepts ? problem.entries.entries() : [])
    if (log[anchor.index + at] !== entry) log.splice(anchor.index + at, Infinity, entry);
  return { termAfter, accepts, logAfter: log };
}

function paperAnswer(problem: Problem): object {
  assert(problem.type !== 'possible', 'possible logs have their own tests');
  const logs = problem.logs.map(({ log }) => log);
  if ('anchor' in problem) return paperReply(problem);
  if (problem.type === 'election') {
    const votersFor = (log: TermLog): string[] =>
      problem.logs.filter((each) => rank(each.log) <= rank(log)).map(({ name }) => name);
    return {
      candidacies: logs.map((log) => ({ wins: canWin(log, logs), voters: votersFor(log) })),
    };
  }
  if (problem.type === 'safe') {
    const leaders = logs.flatMap((_, rival) => futureLeaders(logs, 3, rival));
    const someone: unknown = expect.any(String);
    const entries = problem.entries.map(({ index, term }) => ({
      erasedBy: leaders.every((log) => log[index - 1] === term) ? undefined : someone,
    }));
    return { entries };
  }
  const logAfter = problem.logs.find(({ name }) => name === problem.leader)?.log ?? [];
  const matching = (log: TermLog): number => log.filter((term, at) => term === logAfter[at]).length;
  const kept = Object.fromEntries(problem.logs.map(({ name, log }) => [name, matching(log)]));
  return { logAfter, kept };
}

/** Describes the answer as a guess that could be made without looking at the picture. */
function guessFor(problem: Problem): string {
  assert(problem.type !== 'possible', 'possible logs have their own tests');
  if ('anchor' in problem) return `${problem.accepts}`;
  if (problem.type === 'election') return problem.candidacies.map(({ wins }) => wins).join();
  if (problem.type === 'safe') return `${problem.entries.filter((each) => !each.erasedBy).length}`;
  return `${problem.kept[problem.member]} ${problem.logAfter.length}`;
}

const generated = new Map<string, readonly Problem[]>();
function problemsOf(topic: PracticeTopic, level: (typeof PRACTICE_LEVELS)[number]) {
  const problems =
    generated.get(topic + level) ??
    sampleEvery(40, [...Array.from({ length: topic === 'reply' ? 100 : 40 }).keys()]).map((seed) =>
      generateProblem({ topic, level, seed }),
    );
  generated.set(topic + level, problems);
  return problems;
}

const shareOf = <T>(items: readonly T[], test: (item: T) => boolean): number =>
  items.filter(test).length / items.length;

describe.each([
  ['election', 0.4],
  ['safe', 0.5],
  ['reply', 0.6],
  ['repair', 0.4],
] as const)('%s problems', { timeout: 120_000 }, (topic, bestGuess) => {
  it.each(PRACTICE_LEVELS)('have the paper’s answer at level %i', (level) => {
    for (const problem of problemsOf(topic, level))
      expect(problem).toMatchObject(paperAnswer(problem));
  });

  it.each(PRACTICE_LEVELS)('do not reward a constant guess at level %i', FULL_RUN_ONLY, (level) => {
    const guesses = problemsOf(topic, level).map(guessFor);
    for (const guess of guesses)
      expect(
        shareOf(guesses, (each) => each === guess),
        guess,
      ).toBeLessThanOrEqual(bestGuess);
  });

  it('start every proof from the logs in the question', () => {
    const { problem, proofs } = generateWithProofs({ topic, level: 2, seed: 0 });
    expect(Object.keys(proofs)).not.toEqual([]);
    for (const { start } of Object.values(proofs))
      expect(
        start.members.map(({ name, log }) => ({ name, log: log.cells.map(({ term }) => term) })),
      ).toEqual(expect.arrayContaining([...problem.logs]));
  });
});

it('the oracle finds a rival that can win only after a partial repair', () => {
  const logs = [[1, 1, 3], [1, 1, 3], [1, 4], [1], [2]];
  expect(futureLeaders(logs, 1, 4)).not.toContainEqual([2]);
  expect(futureLeaders(logs, 2, 4)).toContainEqual([2]);
});

it('asks about every outcome of a request', FULL_RUN_ONLY, () => {
  const cases = problemsOf('reply', 3).map((each) => 'outcome' in each && each.type + each.outcome);
  expect(new Set(cases).size).toBe(12);
});

it('defeats counting copies in about half of the exam problems', FULL_RUN_ONLY, () => {
  const share = shareOf(
    problemsOf('safe', 3),
    (each) => each.type === 'safe' && each.entries.some((one) => one.copies >= 3 && one.erasedBy),
  );
  expect(share).toBeGreaterThan(0.3);
  expect(share).toBeLessThan(0.7);
});

it('proves an entry unsafe with a run that erases every copy', () => {
  const { problem, proofs } = generateWithProofs({ topic: 'safe', level: 3, seed: 0 });
  assert(problem.type === 'safe', problem.type);
  for (const { index, term, erasedBy } of problem.entries) {
    const last = proofs[erasedBy ?? elementAt(problem.winners, 0)]?.steps.at(-1);
    const { members } = assertDefined(last, 'a proof').after;
    expect(shareOf(members, ({ log }) => log.cells[index - 1]?.term === term)).toBe(
      erasedBy ? 0 : 1,
    );
  }
});
