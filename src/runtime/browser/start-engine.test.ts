import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { SECOND_TRY_MILLIS, startEngine } from '#runtime/browser/start-engine.ts';

let workers: FakeWorker[] = [];

class FakeWorker {
  onerror: ((event: { readonly message?: string }) => void) | null = null;
  isTerminated = false;

  constructor() {
    workers.push(this);
  }

  terminate() {
    this.isTerminated = true;
  }
}

beforeEach(() => {
  workers = [];
  vi.useFakeTimers();
  vi.stubGlobal('Worker', FakeWorker);
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

const stateOf = (lost: Promise<string>) => Promise.race([lost, Promise.resolve('starting')]);

it.each([0, SECOND_TRY_MILLIS])(
  'gives up only after two failed downloads (%i ms)',
  async (wait) => {
    const { lost } = startEngine();
    vi.advanceTimersByTime(wait);
    workers[0]?.onerror?.({});
    vi.advanceTimersByTime(SECOND_TRY_MILLIS);
    expect(workers).toHaveLength(2);
    expect(workers[1]?.isTerminated).toBe(false);
    expect(await stateOf(lost)).toBe('starting');
    workers[1]?.onerror?.({});
    expect(await stateOf(lost)).toBe('the engine could not be loaded');
  },
);

it('does not retry a worker that has thrown an error', async () => {
  const { lost } = startEngine();
  workers[0]?.onerror?.({ message: 'broken' });
  vi.advanceTimersByTime(SECOND_TRY_MILLIS);
  expect(workers).toHaveLength(1);
  expect(await stateOf(lost)).toBe('broken');
});
