import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createFrameTicker } from '#web/shared/hooks/frame-ticker.ts';
import { frame } from '#web/store/testing/test-playground.ts';
import { createVirtualClock } from '#web/store/virtual-clock.ts';

const FRAME_MILLIS = 16;

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('window', { matchMedia: () => ({ matches: false }), setTimeout, clearTimeout });
  vi.stubGlobal('requestAnimationFrame', (run: (at: number) => void) => {
    // A frame keeps its time if a long task delays it.
    const due = performance.now() + FRAME_MILLIS;
    setTimeout(() => run(due), FRAME_MILLIS);
  });
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

/** Starts a ticker and records the virtual times, in ms, that it reports. */
function start() {
  const clock = createVirtualClock();
  const ticker = createFrameTicker(clock);
  const shown: number[] = [];
  ticker.subscribe(() => shown.push(ticker.now() / 1000));
  const receive = (millis: number, playing = true): void =>
    clock.anchor(frame({ now: millis * 1000, rate: 1, until: 1e6, playing }), performance.now());
  return { ticker, shown, receive };
}

it('reports once per animation frame and in even steps when a frame arrives in between', () => {
  const { shown, receive } = start();
  receive(0);
  vi.advanceTimersByTime(2 * FRAME_MILLIS + 5);
  receive(2 * FRAME_MILLIS + 5);
  expect(shown).toEqual([32, 48]);
  vi.advanceTimersByTime(2 * FRAME_MILLIS);
  expect(shown).toEqual([32, 48, 64]);
});

it('reports the time of a paused frame immediately and then stops', () => {
  const { shown, receive } = start();
  receive(500, false);
  expect(shown).toEqual([500]);
  vi.advanceTimersByTime(FRAME_MILLIS);
  expect(vi.getTimerCount()).toBe(0);
});

/** Makes the clock show that some work has taken time, without running any timers. */
function slowClock() {
  const now = performance.now.bind(performance);
  const clock = { lag: 0 };
  vi.spyOn(performance, 'now').mockImplementation(() => now() + clock.lag);
  return clock;
}

it('runs cheap staggered updates together, and each only once', () => {
  const { ticker } = start();
  const [one, other] = [vi.fn<() => void>(), vi.fn<() => void>()];
  for (const update of [one, other, one]) ticker.stagger(update);
  expect([one.mock.calls.length, ticker.isBusy()]).toEqual([0, true]);
  vi.advanceTimersByTime(FRAME_MILLIS);
  expect([one.mock.calls.length, other.mock.calls.length, ticker.isBusy()]).toEqual([1, 1, false]);
});

it('leaves a staggered update to the next frame once this one is used up', () => {
  const clock = slowClock();
  const { ticker } = start();
  const next = vi.fn<() => void>();
  ticker.stagger(() => (clock.lag += 10));
  ticker.stagger(next);
  vi.advanceTimersByTime(FRAME_MILLIS);
  expect(next).not.toHaveBeenCalled();
  clock.lag = 0;
  vi.advanceTimersByTime(FRAME_MILLIS);
  expect(next).toHaveBeenCalledOnce();
});

it('runs overdue updates one per frame even if every frame is late', () => {
  const clock = slowClock();
  const { ticker, receive } = start();
  ticker.subscribe(() => (clock.lag += 10));
  receive(0);
  const ranAt: number[] = [];
  vi.advanceTimersByTime(FRAME_MILLIS);
  const started = performance.now();
  for (let i = 0; i < 2; i++) ticker.stagger(() => ranAt.push(performance.now() - started));
  vi.advanceTimersByTime(20 * FRAME_MILLIS);
  expect(ranAt).toEqual([260, 286]);
});

it('paints after the staggered updates of each frame, until the painter leaves', () => {
  const { ticker, receive } = start();
  const calls: string[] = [];
  receive(0);
  const leave = ticker.beforePaint(() => calls.push('paint'));
  ticker.stagger(() => calls.push('update'));
  vi.advanceTimersByTime(2 * FRAME_MILLIS);
  leave();
  vi.advanceTimersByTime(FRAME_MILLIS);
  expect(calls).toEqual(['update', 'paint', 'paint']);
});
