import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createFrameTicker } from '#web/shared/hooks/frame-ticker.ts';
import { frame } from '#web/store/testing/test-playground.ts';
import { createVirtualClock } from '#web/store/virtual-clock.ts';

const FRAME_MILLIS = 16;

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('window', { matchMedia: () => ({ matches: false }), setTimeout, clearTimeout });
  vi.stubGlobal('requestAnimationFrame', (run: () => void) => setTimeout(run, FRAME_MILLIS));
});
afterEach(() => {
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

it('runs staggered updates one per animation frame, after the one that shows a new frame', () => {
  const { ticker, receive } = start();
  const started = performance.now();
  const ranAt: number[] = [];
  receive(0, false);
  for (let i = 0; i < 2; i++) ticker.stagger(() => ranAt.push(performance.now() - started));
  vi.runAllTimers();
  expect(ranAt).toEqual([2 * FRAME_MILLIS, 3 * FRAME_MILLIS]);
});

it('runs a staggered update even if every animation frame shows a new frame', () => {
  const { ticker, receive } = start();
  const update = vi.fn<() => void>();
  ticker.stagger(update);
  for (const millis of [0, FRAME_MILLIS]) {
    receive(millis);
    vi.advanceTimersByTime(FRAME_MILLIS);
  }
  expect(update).toHaveBeenCalledOnce();
});
