import { readFileSync } from 'node:fs';
import { afterEach, expect, it, vi } from 'vitest';
import { checkSolution } from '#analysis/build-raft/check.ts';
import { callOf, newMember } from '#analysis/build-raft/simulator/member.ts';
import { nativeProgram } from '#analysis/build-raft/testing/native-program.ts';
import type { HandlerCall, Program } from '#protocol/build-raft/handler.ts';
import type { CheckOutcome } from '#protocol/build-raft/job.ts';
import { checkSource } from '#runtime/build-raft/check-source.ts';
import { unlessOutOfTime } from '#runtime/build-raft/deadline/out-of-time.ts';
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
    return unlessOutOfTime((): CheckOutcome => {
      try {
        let step = steps.next();
        while (step.done !== true) step = steps.next();
        return { type: 'checked', result: step.value, changedVariables: [] };
      } catch (error) {
        if (error !== hang) throw error;
        return HUNG;
      }
    });
  }, clock);
  if (outcome.type !== 'checked') return { verdict: 'none', attempts };
  const { failure, tests } = outcome.result;
  const isComplete = tests.every(({ passed, planned }) => passed === planned);
  return { verdict: failure?.violation.rule ?? (isComplete ? 'passed' : 'incomplete'), attempts };
}

it.each([
  ['an early call', 1, 1],
  ['a late call', 3, 2],
])('gives no verdict if %s hangs', async (_, term, attempts) => {
  expect(
    await supervise(({ state }) => (state.persistent.currentTerm === term ? Infinity : 0.1)),
  ).toEqual({ verdict: 'none', attempts });
});

it('gives no verdict if all calls are slow, although each is within its limit', async () => {
  expect(await supervise(() => 5000, 1, 'real')).toEqual({ verdict: 'none', attempts: 1 });
});

it('tolerates a machine that is a hundred times as slow', async () => {
  expect(await supervise(() => 10)).toEqual({ verdict: 'passed', attempts: 1 });
});

it('does not count the time that other programs use', async () => {
  expect(await supervise(() => 5000, 0.001)).toEqual({ verdict: 'passed', attempts: 1 });
});

it.each([
  [1, 'passed'],
  [2, 'none'],
])(
  'repeats the check once if a call times out %i times in real time',
  async (timeouts, verdict) => {
    let left = timeouts;
    const millisOf = (): number => (left-- > 0 ? Infinity : 0.1);
    expect(await supervise(millisOf, 1, 'real')).toEqual({ verdict, attempts: 2 });
  },
);

/** Checks a solution in the sandbox, on a clock that advances whenever it is read. */
function checkInSandbox(source: string, millisPerReading: number): Promise<CheckOutcome> {
  let now = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => (now += millisPerReading));
  shareProcessor(1);
  const handlers = 'export function onTimer() {} export function onMessage() {}';
  const options = { step: 1, baseSeed: 1 } as const;
  const ignore = (): void => undefined;
  return checkSource({ source: `${source}\n${handlers}`, options, hang: {} }, ignore, ignore);
}

it.each([
  ['a handler', 'export function onStart() {\n  for (let i = 0; i < 40000; i++);\n}'],
  ['top-level code', 'export function onStart() {}\nfor (let i = 0; i < 40000; i++);'],
])('gives no verdict if the clock interrupts %s, and names the line', async (_, source) => {
  expect(await checkInSandbox(source, 3000)).toEqual({ ...HUNG, line: 2 });
});

it('finds an endless loop by its work, on a clock that stands still', async () => {
  expect(await checkInSandbox('export function onStart() { for (;;); }', 0)).toMatchObject({
    result: { failure: { violation: { rule: 'resource-limit' } } },
  });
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

it('does not repeat a check that went silent outside the solution', async () => {
  const outcome = await superviseCheck((known, onHeartbeat) => {
    expect(known).toEqual({});
    const call = callOf(newMember('s1', ['s1', 's2', 's3']), 1, { type: 'start' }, undefined);
    watchedProgram(EXAMPLE, known, onHeartbeat).call(call, false);
    return Promise.resolve(HUNG);
  }, 'processor');
  expect(outcome).toBe(HUNG);
});

it.each([true, false])('gives up on a hang that it cannot avoid (exact: %s)', async (isExact) => {
  let attempts = 0;
  const outcome = await superviseCheck((_, onHeartbeat) => {
    onHeartbeat({ call: ++attempts, isExact });
    return Promise.resolve(HUNG);
  }, 'real');
  expect([outcome, attempts]).toEqual([HUNG, 2]);
});
