import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createThrottle, THROTTLE_BURST, THROTTLE_MILLIS } from '#web/shared/hooks/throttle.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function requestEvery(millis: number, count: number) {
  const run = vi.fn<() => void>();
  const throttle = createThrottle(run);
  for (let sent = 0; sent < count; sent++) {
    vi.advanceTimersByTime(millis);
    throttle.request();
  }
  return { run, throttle };
}

it('runs slow requests and short bursts immediately', () => {
  expect(requestEvery(THROTTLE_MILLIS, 50).run).toHaveBeenCalledTimes(50);
  expect(requestEvery(0, THROTTLE_BURST).run).toHaveBeenCalledTimes(THROTTLE_BURST);
});

it('slows down a steady stream and still runs after its last request', () => {
  const { run } = requestEvery(THROTTLE_MILLIS / 20, 200);
  expect(run).toHaveBeenCalledTimes(THROTTLE_BURST + 9);
  vi.runAllTimers();
  expect(run).toHaveBeenCalledTimes(THROTTLE_BURST + 10);
});

it('drops a waiting request when canceled', () => {
  const { run, throttle } = requestEvery(0, THROTTLE_BURST + 1);
  throttle.cancel();
  vi.runAllTimers();
  expect(run).toHaveBeenCalledTimes(THROTTLE_BURST);
});
