import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { SolutionHost } from '#runtime/browser/build-raft/solution-host.ts';
import { SILENT_TICKS_MAX, STARTUP_TICKS_MAX } from '#runtime/build-raft/deadline/watchdog.ts';

const terminate = vi.fn<() => void>();
const never = (): Promise<never> => new Promise(() => undefined);
const LIMIT = SILENT_TICKS_MAX * 1000;

beforeEach(() => {
  vi.useFakeTimers();
  terminate.mockClear();
  vi.stubGlobal(
    'Worker',
    class extends EventTarget {
      terminate = terminate;
    },
  );
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it('terminates a worker that stops reporting, but not one that is only slow', async () => {
  let report = (): void => undefined;
  const answer = new SolutionHost().call((_, onProgress) => {
    report = onProgress;
    return never();
  });
  for (let round = 0; round < 3; round++) {
    report();
    vi.advanceTimersByTime(LIMIT - 1000);
  }
  expect(terminate).not.toHaveBeenCalled();
  vi.advanceTimersByTime(1000);
  expect(await answer).toMatchObject({ type: 'worker-failed', reason: 'hung' });
  expect(terminate).toHaveBeenCalledOnce();
});

it('gives a worker longer to start than to answer a later call', async () => {
  const host = new SolutionHost();
  const started = host.call((_, onProgress) => {
    vi.advanceTimersByTime(1000 * (STARTUP_TICKS_MAX - 1));
    onProgress();
    return Promise.resolve('started');
  });
  expect(await started).toBe('started');
  const answer = host.call(never);
  vi.advanceTimersByTime(LIMIT);
  expect(await answer).toMatchObject({ reason: 'hung' });
});

it('does not count the time for which the computer slept', () => {
  void new SolutionHost().call(never);
  vi.setSystemTime(Date.now() + 100 * LIMIT);
  vi.advanceTimersByTime(1000);
  expect(terminate).not.toHaveBeenCalled();
});

it('reports an error in the worker to this call and to later ones', async () => {
  const host = new SolutionHost();
  const failure = { type: 'worker-failed', reason: 'died', detail: 'no memory' };
  expect(await host.call(() => Promise.reject(new Error('no memory')))).toEqual(failure);
  expect(await host.call(never)).toEqual(failure);
});

it('gives no answer and leaves no timer after it is closed', async () => {
  const host = new SolutionHost();
  const onAnswer = vi.fn<() => void>();
  void host.call(() => Promise.resolve('late')).then(onAnswer);
  host.close();
  expect(vi.getTimerCount()).toBe(0);
  await vi.advanceTimersByTimeAsync(LIMIT);
  expect(onAnswer).not.toHaveBeenCalled();
});
