import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { checkSolution } from '#analysis/build-raft/check.ts';
import { EFFICIENCY_TESTS } from '#analysis/build-raft/suite/efficiency/tests.ts';
import { runTest } from '#analysis/build-raft/suite/raft-test.ts';
import { assertDefined } from '#base/assert.ts';
import { nonEmpty } from '#base/testing/non-empty.ts';
import { FULL_RUN_ONLY, sampleEvery } from '#base/testing/sampling.ts';
import { loadLabels } from '#node/cli/check-raft/labels.ts';
import { scoreboardLines } from '#node/cli/check-raft/scoreboard.ts';
import { amount, BUDGETS, MEASURES, overBudget } from '#protocol/build-raft/efficiency.ts';
import { formatFailureFile, parseFailureFile } from '#protocol/build-raft/failure-file.ts';
import type { Program } from '#protocol/build-raft/handler.ts';
import type { CheckResult } from '#protocol/build-raft/verdict.ts';
import { BUGS, editedExample, importFixture, type Edits } from './raft-bugs.ts';
import { SOLUTIONS } from './raft-solutions.ts';

/** Runs one test of step 7, or all of them. */
function check(program: Program, test?: string): CheckResult {
  const suite = EFFICIENCY_TESTS.filter(({ id }) => id === (test ?? id));
  const steps = checkSolution(program, { step: 7, baseSeed: 1 }, suite);
  for (let next = steps.next(); ; next = steps.next()) if (next.done === true) return next.value;
}

const { STYLES } = await importFixture<{ STYLES: Record<string, Edits> }>('bugs/step7.mjs');

describe('step 7', () => {
  const bugs = nonEmpty(
    BUGS.filter(({ step, test }) => step === 7 && test !== undefined),
    'bugs',
  );

  it.each(sampleEvery(6, bugs.toReversed()))(
    'explains $name with an excerpt that can be saved',
    ({ program, test, cause }) => {
      const failure = assertDefined(check(program, test).failure, 'failure');
      const { violation, run } = failure;
      expect([violation.rule, violation.facts.at(-1)?.kind]).toEqual(['efficiency', cause]);
      expect(failure.isUnrepeatable).toBeUndefined();
      expect(run.events.length).toBeLessThan(400);
      const cited = violation.facts.map(({ event }) => event);
      expect(run.events.map(({ id }) => id)).toEqual(expect.arrayContaining(cited));
      expect(parseFailureFile(formatFailureFile({ failure })).type).toBe('ok');
    },
  );

  it.each(SOLUTIONS.filter(({ step }) => step === 7))(
    'sets up every situation for $name, which is within the budgets',
    FULL_RUN_ONLY,
    ({ program }) => {
      for (const test of EFFICIENCY_TESTS) {
        const { cluster, hasMissedGoal, measured } = runTest(program, test, 2);
        expect([cluster.violation, hasMissedGoal], test.id).toEqual([undefined, false]);
        expect(measured, test.id).toBeGreaterThan(0);
      }
    },
  );

  it.each(Object.entries(STYLES))(
    'measures log repair in the style %s',
    FULL_RUN_ONLY,
    (name, edits) => {
      const { failure, metrics } = check(
        editedExample(name, edits, 'lab-plain.ts'),
        'repair-messages',
      );
      expect(failure).toBeUndefined();
      expect(metrics?.repairMessages).toBeGreaterThan(2);
    },
  );

  it('reports the first missed budget, and still takes every measure', FULL_RUN_ONLY, () => {
    const { failure, metrics = {}, tests } = check(editedExample('example', []));
    expect(failure?.test).toBe('burst-bytes');
    expect(Object.keys(metrics)).toEqual(MEASURES);
    expect(overBudget(metrics)).toEqual(['burstBytes', 'repairMessages']);
    expect(tests.map(({ passed }) => passed)).toEqual([1, 1, 1, 0, 0, 1, 1]);
  });

  it('gives no pass and no measurement to a solution that does nothing', () => {
    const { metrics, tests } = check({ call: ({ state }) => ({ type: 'ok', state, effects: [] }) });
    expect(metrics).toBeUndefined();
    expect(tests.filter(({ passed }) => passed > 0)).toEqual([]);
  });

  it('has the budgets that api.d.ts states', () => {
    const api = readFileSync('content/build-raft/api.d.ts', 'utf8');
    for (const name of MEASURES) expect(api).toContain(`\`${name}\` <= ${amount(BUDGETS[name])}:`);
  });

  it('prints missed budgets, counts that were cut short and missing results', async () => {
    const lines = scoreboardLines({ writeMs: 40, starvation: 60_000 }, await loadLabels('en'));
    expect(lines[2]).toMatch(/^ +No result .* Idle cluster \(messages\)$/);
    expect(lines[3]).toMatch(/^ +40 +40 .* One write \(ms\)$/);
    expect(lines.at(-1)).toMatch(/^ +60,000\+ +30,000 .*: over budget$/);
  });
});
