import { describe, expect, it } from 'vitest';
import { frameTimes } from '#node/bench/measure/frame-times.ts';

const frame = (ts: number, tid = 1) => ({
  name: 'FireAnimationFrame',
  ph: 'X',
  pid: 1,
  tid,
  ts,
  dur: 100,
});
const task = (ts: number, dur: number, tid = 1) => ({
  name: 'ThreadControllerImpl::RunTask',
  ph: 'X',
  pid: 1,
  tid,
  ts,
  dur,
});
const trace = (events: readonly object[]): string => JSON.stringify({ traceEvents: events });

describe('frameTimes', () => {
  it('sums the tasks between frames on the thread with the most frames', () => {
    const events = [
      frame(0),
      task(100, 3000),
      task(9000, 2000),
      frame(16_000),
      task(16_100, 1000),
      frame(32_000),
      frame(5, 2),
      task(50, 90_000, 2),
    ];
    expect(frameTimes(trace(events))).toMatchObject({ work: 5, gap: 16, perSecond: 62.5 });
  });

  it('counts back-to-back callbacks as one frame', () => {
    expect(frameTimes(trace([frame(0), frame(1500), frame(16_000)]))).toMatchObject({
      work: 0,
      gap: 16,
    });
  });

  it('detects slow frames', () => {
    const frames = Array.from({ length: 20 }, (_, i) => [
      frame(i * 16_000),
      task(i * 16_000 + 1, i === 7 || i === 9 ? 40_000 : 1000),
    ]).flat();
    expect(frameTimes(trace(frames)).work).toBe(40);
  });

  it('reports CPU time without the time that the thread waited for a core', () => {
    const events = [
      { ...task(100, 9000), tdur: 1000 },
      { ...task(20_100, 9000), tdur: 2000 },
      { ...task(40_100, 9000), tdur: 6000 },
      ...[0, 20_000, 40_000, 60_000].map((ts) => frame(ts)),
    ];
    expect(frameTimes(trace(events)).cpu).toEqual({ p50: 2, p95: 6, perSecond: 150 });
  });

  it('ignores the tasks before the first frame', () => {
    const events = [task(0, 50_000), frame(60_000), task(60_100, 1000), frame(76_000)];
    expect(frameTimes(trace(events)).work).toBe(1);
  });

  it('throws on input that is not a trace', () => {
    expect(() => frameTimes('{}')).toThrow('traceEvents');
  });
});
