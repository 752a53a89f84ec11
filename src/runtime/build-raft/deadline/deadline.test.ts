import { readFileSync } from 'node:fs';
import { afterEach, expect, it, vi } from 'vitest';
import { checkSolution } from '#analysis/build-raft/check.ts';
import { callOf, newMember } from '#analysis/build-raft/simulator/member.ts';
import { nativeProgram } from '#analysis/build-raft/testing/native-program.ts';
import type { HandlerCall, Program } from '#protocol/build-raft/handler.ts';
import type { CheckOutcome } from '#protocol/build-raft/job.ts';
import { LIMIT_DETAILS } from '#protocol/build-raft/limits.ts';
import { startStopwatch } from '#runtime/build-raft/deadline/stopwatch.ts';
import { superviseCheck } from '#runtime/build-raft/deadline/supervise-check.ts';
import { SILENT_TICKS_MAX, startWatchdog } from '#runtime/build-raft/deadline/watchdog.ts';
import { watchedProgram, type Heartbeat } from '#runtime/build-raft/deadline/watched-program.ts';

const EXAMPLE = nativeProgram(readFileSync('testdata/build-raft/correct/example.ts', 'utf8'));
const HUNG: CheckOutcome = { type: 'worker-failed', reason: 'hung', detail: '' };

afterEach(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
});

/** Simulates a machine on which the process gets only a share of a processor. */
function shareProcessor(share: number): void {
  vi.spyOn(process, 'cpuUsage').mockImplementation(() => ({
    user: 1000 * share * performance.now(),
    system: 0,
  }));
}

/** Checks the example on a simulated clock. A call that takes forever ends its attempt. */
async function supervise(
  millisOf: (call: HandlerCall) => number,
  share = 1,
  clock: 'processor' | 'real' = 'processor',
) {
  let [now, attempts] = [0, 0];
  vi.spyOn(performance, 'now').mockImplementation(() => now);
  shareProcessor(share);
  const hang = new Error('hang');
  const program: Program = {
    runawayCost: () => 1,
    call(call, isTraced) {
      const millis = millisOf(call);
      if (millis === Infinity) throw hang;
      now += millis;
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
  }, clock);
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

it('does not count the time that other programs use', async () => {
  expect(await supervise(() => 5000, 0.001)).toEqual({ failure: undefined, attempts: 1 });
});

it.each([
  [1, undefined],
  [2, 'resource-limit'],
])('judges a call that times out %i times in real time', async (timeouts, rule) => {
  let left = timeouts;
  const { failure } = await supervise(() => (left-- > 0 ? Infinity : 0.1), 1, 'real');
  expect(failure?.violation.rule).toBe(rule);
});

it.each<[string, number, Heartbeat, number]>([
  ['a call', 1, { call: 1, isExact: true }, SILENT_TICKS_MAX],
  ['a call on a busy machine', 0.25, { call: 1, isExact: true }, 4 * SILENT_TICKS_MAX],
  ['the checker', 1, { call: 1, isExact: true, hasReturned: true }, 120],
])('waits for %s until it has had its share of the processor', (_, share, heartbeat, seconds) => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'performance'] });
  shareProcessor(share);
  const onSilence = vi.fn<() => void>();
  const watchdog = startWatchdog(onSilence, startStopwatch());
  watchdog.reset(heartbeat);
  watchdog.reset();
  vi.advanceTimersByTime(1000 * (seconds - 1));
  expect(onSilence).not.toHaveBeenCalled();
  vi.advanceTimersByTime(1000);
  expect(onSilence).toHaveBeenCalledOnce();
});

it('does not blame a call that has returned', async () => {
  const outcome = await superviseCheck((known, onHeartbeat) => {
    expect(known).toEqual({});
    const call = callOf(newMember('s1', ['s1', 's2', 's3']), 1, { type: 'start' }, undefined);
    watchedProgram(EXAMPLE, known, onHeartbeat).call(call, false);
    return Promise.resolve(HUNG);
  }, 'processor');
  expect(outcome).toBe(HUNG);
});

it('reports top-level code that hangs as a load error', async () => {
  const outcome = await superviseCheck((_, onHeartbeat) => {
    onHeartbeat({ call: 0, isExact: true });
    return Promise.resolve(HUNG);
  }, 'processor');
  expect(outcome).toMatchObject({ type: 'load-error', error: { kind: 'limit' } });
});

it.each([true, false])('gives up on a hang that it cannot avoid (exact: %s)', async (isExact) => {
  let attempts = 0;
  const outcome = await superviseCheck((_, onHeartbeat) => {
    onHeartbeat({ call: ++attempts, isExact });
    return Promise.resolve(HUNG);
  }, 'processor');
  expect([outcome, attempts]).toEqual([HUNG, 2]);
});
