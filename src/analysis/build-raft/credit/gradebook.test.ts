import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

import { checkSolution } from '#analysis/build-raft/check.ts';
import { nativeProgram } from '#analysis/build-raft/testing/native-program.ts';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import type { CheckOptions, CheckResult } from '#protocol/build-raft/verdict.ts';

const fixture = (name: string): string => readFileSync(`testdata/build-raft/${name}`, 'utf8');
const IDLE = 'export function onTimer() {} export function onMessage() {}';

function check(source: string, options?: Partial<CheckOptions>): CheckResult {
  const all = { step: 2, seeds: 1, baseSeed: 1, keepGoing: true, ...options } as const;
  const steps = checkSolution(nativeProgram(source), all);
  for (let step = steps.next(); ; step = steps.next()) if (step.done === true) return step.value;
}

const credited = ({ tests }: CheckResult) =>
  tests.filter(({ status, withheld }) => status === 'passed' && withheld === undefined);

it.each([
  ['empty handlers', ''],
  [
    'a fixed leader',
    "s.persistent.currentTerm = 1; if (ctx.id === 's1') s.volatile.role = 'leader'",
  ],
])('gives no credit for the tests passed with %s', (_, body) => {
  const result = check(`${IDLE} export function onStart(s, ctx) { ${body} }`, { step: 1 });
  expect(result.tests.map(({ withheld }) => withheld)).toContain('no-elections');
  expect(credited(result)).toEqual([]);
});

it('gives no credit to members that share memory', FULL_RUN_ONLY, () => {
  expect(credited(check(fixture('impure/shared-memory.js')))).toEqual([]);
});

it('keeps most of the credit after one slip, and reports the same failure', FULL_RUN_ONLY, () => {
  const source = fixture('correct/example.ts').replace(
    'hasMajority(ctx, (peer) => volatile.extra.voters.includes(peer))',
    '1 + volatile.extra.voters.length > (ctx.peers.length + 1) / 2',
  );
  const result = check(source, { seeds: undefined });
  const { failure } = check(source, { seeds: undefined, keepGoing: false });
  expect(result.failure).toEqual(failure);
  expect(result.tests.find(({ test }) => test === failure?.test)).toMatchObject({
    status: 'failed',
    rule: 'election-safety',
    seed: failure?.seed,
  });
  expect(credited(result).length).toBeGreaterThanOrEqual(0.8 * result.tests.length);
});
