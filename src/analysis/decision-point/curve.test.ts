import { describe, expect, it } from 'vitest';

import { evenly, sampleCurve, steepest, type CurvePlan } from '#analysis/decision-point/curve.ts';

/** A curve over instants whose chance is known, and what it asked for. */
function sample(chance: (instant: number) => number, plan: Partial<CurvePlan> = {}) {
  const whole = { first: evenly(1000, 10), end: 1000, each: 10, most: 300, ...plan };
  const asked: number[] = [];
  const steps = sampleCurve(whole);
  for (
    let next = steps.next();
    ;
    next = steps.next(Math.round(chance(asked.at(-1) ?? 0) * whole.each))
  ) {
    if (next.done === true) return { points: next.value, asked, step: steepest(next.value) };
    asked.push(next.value);
  }
}

describe('a curve over the instants of a run', () => {
  it.each([1, 2, 137, 500, 999, 1000])('finds a step at instant %i to the instant', (at) => {
    const { step, asked } = sample((instant) => (instant < at ? 0 : 1));
    expect([step?.from.instant, step?.to.instant]).toEqual([at - 1, at]);
    expect(asked.length).toBeLessThan(25);
  });

  it('finds the steeper of two steps', () => {
    const { step } = sample((instant) => (instant < 300 ? 0 : instant < 710 ? 0.3 : 1));
    expect(step?.to.instant).toBe(710);
  });

  it('looks no further where nothing rises at once', () => {
    const { asked, step } = sample((instant) => instant / 1000);
    expect(asked).toEqual(evenly(1000, 10));
    expect(step?.rise).toBeCloseTo(0.1);
    expect(sample(() => 1).step).toBeUndefined();
  });

  it('asks for no more replays than it may', () => {
    expect(sample((instant) => (instant < 137 ? 0 : 1), { most: 55 }).asked).toHaveLength(5);
    expect(sample(() => 0, { most: 5 }).points).toEqual([{ instant: 1000, yes: 10, of: 10 }]);
  });

  it('knows the end, and asks for no instant twice', () => {
    const { points, asked } = sample(() => 0.5, { first: [1000, 3, 3, 0] });
    expect(asked.slice(0, 2)).toEqual([3, 0]);
    expect(new Set(asked).size).toBe(asked.length);
    expect(points.at(-1)).toEqual({ instant: 1000, yes: 10, of: 10 });
  });

  it('spreads evenly, however few there are', () => {
    expect(evenly(10, 5)).toEqual([0, 2, 4, 6, 8]);
    expect(evenly(2, 5)).toEqual([0, 1]);
    expect(evenly(0, 5)).toEqual([0]);
  });
});
