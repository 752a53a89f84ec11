/** Checks the problems about possible logs with code that shares nothing with their generator. */

import { describe, expect, it } from 'vitest';
import { checkReachability } from '#analysis/reachability/check.ts';
import { unknownMember } from '#analysis/reachability/state-sketch.ts';
import { assert, assertDefined, elementAt } from '#base/assert.ts';
import { FULL_RUN_ONLY, sampleSize } from '#base/testing/sampling.ts';
import {
  HISTORY_PROOF,
  LOG_RULES,
  PRACTICE_LEVELS,
  type EntryPlace,
  type PossibleProblem,
  type PracticeLevel,
} from '#protocol/practice.ts';
import { generateProblem, generateWithProofs } from '#runtime/practice/generate.ts';

/** A log with one character for each entry. */
const textOf = (log: readonly number[]): string => log.map((term) => term.toString(36)).join('');
const logsOf = ({ logs }: PossibleProblem): string[] => logs.map(({ log }) => textOf(log));
const lastTerm = (log: string): number => parseInt(log.at(-1) ?? '0', 36);
const rank = (log: string): number => lastTerm(log) * 100 + log.length;
const prefixesIn = (log: string): string[] => log.split('').map((_, at) => log.slice(0, at + 1));

const decreases = (logs: readonly string[]): boolean =>
  logs.some((log) => log !== log.split('').toSorted().join(''));

function mismatches(logs: readonly string[]): boolean {
  const all = logs.flatMap(prefixesIn);
  return all.some((one) => all.some((two) => rank(one) === rank(two) && one !== two));
}

/** Tries every leader in every term, with any of the logs' entries or none, and any replication. */
function isReachable(goal: readonly string[]): boolean {
  const known = [...new Set(goal.flatMap(prefixesIn))];
  const states = new Set([goal.map(() => '').join()]);
  for (let term = 1; term <= Math.max(...known.map(lastTerm)) + 2; term++)
    for (const logs of Array.from(states, (state) => state.split(',')))
      for (const [leader, base] of logs.entries()) {
        if (logs.filter((log) => rank(log) <= rank(base)).length <= logs.length / 2) continue;
        const written = known.filter((log) => log === base.padEnd(log.length, term.toString(36)));
        for (const full of new Set([base, ...written])) {
          const choices = logs.map((log, row) =>
            row === leader
              ? [full]
              : [log, ...prefixesIn(full).filter((sent) => !log.startsWith(sent))],
          );
          const ends = choices.reduce((all, next) =>
            all.flatMap((start) => next.map((log) => `${start},${log}`)),
          );
          for (const end of ends) states.add(end);
        }
      }
  return states.has(goal.join());
}

const generated = new Map<PracticeLevel, readonly PossibleProblem[]>();
function problemsOf(level: PracticeLevel): readonly PossibleProblem[] {
  const problems =
    generated.get(level) ??
    Array.from({ length: sampleSize(60) }, (_, seed) => {
      const problem = generateProblem({ topic: 'possible', level, seed });
      assert(problem.type === 'possible', problem.type);
      return problem;
    });
  generated.set(level, problems);
  return problems;
}

describe.each(PRACTICE_LEVELS)('at level %i', { timeout: 120_000 }, (level) => {
  it('logs break the rule in the answer, and no other', () => {
    for (const problem of problemsOf(level)) {
      const logs = logsOf(problem);
      expect([decreases(logs), mismatches(logs)], logs.join()).toEqual([
        problem.flaw?.rule === 'terms-never-fall',
        problem.flaw?.rule === 'one-past',
      ]);
    }
  });

  it('the `possible` command gives the same answer', () => {
    for (const { logs, flaw } of problemsOf(level))
      expect(
        checkReachability(logs.map(({ name, log }) => ({ ...unknownMember(name), log }))),
      ).toMatchObject(
        flaw ? { type: 'impossible', breach: { rule: flaw.rule } } : { type: 'possible' },
      );
  });

  it('a lost election names enough earlier, conflicting and more up-to-date entries', () => {
    for (const problem of problemsOf(level)) {
      const { flaw } = problem;
      if (flaw?.rule !== 'majority-elects') continue;
      const logs = logsOf(problem);
      const upTo = ({ member, entry }: EntryPlace): string =>
        elementAt(logs, member).slice(0, entry);
      const [base, rivals] = [upTo(flaw).slice(0, -1), flaw.others.map(upTo)];
      expect(lastTerm(upTo(flaw))).toBe(flaw.term);
      expect(rivals.length).toBeGreaterThan(logs.length / 2);
      for (const rival of rivals) {
        expect(lastTerm(rival)).toBeLessThan(flaw.term);
        expect(rank(rival)).toBeGreaterThan(rank(base));
        expect(rivals.filter((other) => other.startsWith(rival))).toHaveLength(1);
      }
    }
  });

  it('the Raft core elects the history’s leaders and ends in the logs', () => {
    for (const [seed, { flaw, logs, history }] of problemsOf(level).slice(0, 12).entries()) {
      if (flaw) continue;
      const { proofs } = generateWithProofs({ topic: 'possible', level, seed });
      const views = assertDefined(proofs[HISTORY_PROOF], 'a proof').steps.map(({ after }) => after);
      const { members } = assertDefined(views.at(-1), 'a step');
      expect(members.map(({ log }) => log.cells.map(({ term }) => term))).toEqual(
        logs.map(({ log }) => log),
      );
      for (const { term, leader, voters } of history) {
        const elected = views.find((view) =>
          view.members.some((each) => each.role === 'leader' && each.term === term),
        );
        const votes = elected?.members.filter((each) => each.term === term && each.vote === leader);
        expect(votes?.map(({ name }) => name)).toEqual([leader, ...voters].toSorted());
      }
    }
  });
});

it.each([1, 2] as const)('brute force agrees at level %i', { timeout: 120_000 }, (level) => {
  for (const problem of problemsOf(level).slice(0, 30)) {
    const logs = logsOf(problem);
    expect(isReachable(logs), logs.join()).toBe(problem.flaw === undefined);
  }
});

describe('guessing', { ...FULL_RUN_ONLY, timeout: 120_000 }, () => {
  const all = (): readonly PossibleProblem[] => PRACTICE_LEVELS.flatMap(problemsOf);
  const shareOf = (test: (problem: PossibleProblem) => boolean): number =>
    all().filter(test).length / all().length;

  it('meets possible logs half of the time, and each rule in a fair share of the rest', () => {
    expect(shareOf(({ flaw }) => !flaw)).toBeCloseTo(0.5, 1);
    for (const rule of LOG_RULES)
      expect(shareOf(({ flaw }) => flaw?.rule === rule)).toBeGreaterThan(0.1);
  });

  it.each<[string, (logs: string[]) => number]>([
    ['entries', (logs) => logs.join('').length],
    ['distinct entries', (logs) => new Set(logs.flatMap(prefixesIn).map(rank)).size],
    ['distinct logs', (logs) => new Set(logs).size],
    ['terms', (logs) => new Set(logs.join('')).size],
    ['last terms', (logs) => new Set(logs.map(lastTerm)).size],
  ])('gains little from the number of %s', (_, count) => {
    for (let limit = 1; limit < 30; limit++) {
      const right = shareOf((each) => count(logsOf(each)) > limit === !each.flaw);
      expect(Math.max(right, 1 - right), `more than ${limit}`).toBeLessThan(0.62);
    }
  });
});
