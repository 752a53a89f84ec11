import { describe, expect, it } from 'vitest';

import {
  evenlySpaced,
  sampleCurve,
  steepest,
  type CurvePlan,
} from '#analysis/decision-point/curve.ts';

/** Samples a curve with known probabilities, and returns it with the steps that were requested. */
function sample(chance: (instant: number) => number, plan: Partial<CurvePlan> = {}) {
  const whole = { first: evenlySpaced(1000, 10), end: 1000, each: 10, most: 300, ...plan };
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

describe('sampleCurve', () => {
  it.each([1, 2, 137, 500, 999, 1000])('locates a jump at step %i exactly', (at) => {
    const { step, asked } = sample((instant) => (instant < at ? 0 : 1));
    expect([step?.from.instant, step?.to.instant]).toEqual([at - 1, at]);
    expect(asked.length).toBeLessThan(25);
  });

  it('finds the steeper of two jumps', () => {
    const { step } = sample((instant) => (instant < 300 ? 0 : instant < 710 ? 0.3 : 1));
    expect(step?.to.instant).toBe(710);
  });

  it('does not refine a curve with no sharp rise', () => {
    const { asked, step } = sample((instant) => instant / 1000);
    expect(asked).toEqual(evenlySpaced(1000, 10));
    expect(step?.rise).toBeCloseTo(0.1);
    expect(sample(() => 1).step).toBeUndefined();
  });

  it('stays within the replay budget', () => {
    expect(sample((instant) => (instant < 137 ? 0 : 1), { most: 55 }).asked).toHaveLength(5);
    expect(sample(() => 0, { most: 5 }).points).toEqual([{ instant: 1000, yes: 10, of: 10 }]);
  });

  it('includes the end without sampling it, and samples no step twice', () => {
    const { points, asked } = sample(() => 0.5, { first: [1000, 3, 3, 0] });
    expect(asked.slice(0, 2)).toEqual([3, 0]);
    expect(new Set(asked).size).toBe(asked.length);
    expect(points.at(-1)).toEqual({ instant: 1000, yes: 10, of: 10 });
  });

  it('spaces samples evenly, even with few steps', () => {
    expect(evenlySpaced(10, 5)).toEqual([0, 2, 4, 6, 8]);
    expect(evenlySpaced(2, 5)).toEqual([0, 1]);
    expect(evenlySpaced(0, 5)).toEqual([0]);
  });
});
