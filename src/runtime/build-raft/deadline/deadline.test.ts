import { readFileSync } from 'node:fs';
import { afterEach, expect, it, vi } from 'vitest';
import { checkSolution } from '#analysis/build-raft/check.ts';
import { nativeProgram } from '#analysis/build-raft/testing/native-program.ts';
import type { HandlerCall, Program } from '#protocol/build-raft/handler.ts';
import type { CheckOutcome } from '#protocol/build-raft/job.ts';
import { LIMIT_DETAILS } from '#protocol/build-raft/limits.ts';
import { superviseCheck } from '#runtime/build-raft/deadline/supervise-check.ts';
import { watchedProgram } from '#runtime/build-raft/deadline/watched-program.ts';

const EXAMPLE = nativeProgram(readFileSync('testdata/build-raft/correct/example.ts', 'utf8'));
const HUNG: CheckOutcome = { type: 'worker-failed', reason: 'hung', detail: '' };

afterEach(() => vi.restoreAllMocks());

/** Checks the example on a simulated clock. A call that takes forever ends its attempt. */
async function supervise(millisOf: (call: HandlerCall) => number) {
  let [now, attempts] = [0, 0];
  vi.spyOn(performance, 'now').mockImplementation(() => now);
  const hang = new Error('hang');
  const program: Program = {
    runawayCost: () => 1,
    call(call, isTraced) {
      if (millisOf(call) === Infinity) throw hang;
      now += millisOf(call);
      return EXAMPLE.call(call, isTraced);
    },
  };
  const outcome = await superviseCheck((known, onHeartbeat) => {
    attempts++;
    const watched = watchedProgram(program, known, onHeartbeat);
    const steps = checkSolution(watched, { step: 1, baseSeed: 1, seeds: 1 });
    try {
      let step = steps.next();
      while (step.done !== true) step = steps.next();
      return Promise.resolve({ type: 'checked', result: step.value, changedVariables: [] });
    } catch (error) {
      if (error !== hang) throw error;
      return Promise.resolve(HUNG);
    }
  });
  if (outcome.type !== 'checked') throw new Error(`no verdict: ${outcome.type}`);
  return { failure: outcome.result.failure, attempts };
}

it.each([
  ['an early call', 1, 2],
  ['a late call', 3, 3],
])('blames %s that hangs', async (_, term, expectedAttempts) => {
  const { failure, attempts } = await supervise(({ state }) =>
    state.persistent.currentTerm === term ? Infinity : 0.1,
  );
  expect(attempts).toBe(expectedAttempts);
  expect(failure?.violation).toMatchObject({
    rule: 'resource-limit',
    problem: { detail: LIMIT_DETAILS.deadline },
  });
  expect(failure?.isUnrepeatable).toBeUndefined();
  expect(failure?.run.events.at(-1)).toMatchObject({
    before: { persistent: { currentTerm: term } },
  });
});

it('stops calls that are all slow, although each is within its limit', async () => {
  const { failure } = await supervise(() => 5000);
  expect(failure?.violation.problem?.detail).toBe(LIMIT_DETAILS.budget);
  expect(failure?.eventsBeforeShrinking).toBe(8);
});

it('tolerates a machine that is a hundred times as slow', async () => {
  expect(await supervise(() => 10)).toEqual({ failure: undefined, attempts: 1 });
});

it('reports top-level code that hangs as a load error', async () => {
  const outcome = await superviseCheck((_, onHeartbeat) => {
    onHeartbeat({ call: 0, isExact: true });
    return Promise.resolve(HUNG);
  });
  expect(outcome).toMatchObject({ type: 'load-error', error: { kind: 'limit' } });
});

it.each([true, false])('gives up on a hang that it cannot avoid (exact: %s)', async (isExact) => {
  let attempts = 0;
  const outcome = await superviseCheck((_, onHeartbeat) => {
    onHeartbeat({ call: ++attempts, isExact });
    return Promise.resolve(HUNG);
  });
  expect([outcome, attempts]).toEqual([HUNG, 2]);
});
