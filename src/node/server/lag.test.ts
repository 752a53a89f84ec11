import { expect, it } from 'vitest';

import { LagPolicy } from '#node/server/lag.ts';

const SECOND = 1_000_000;

/** Starts an hour behind, and returns the slice in which the policy gives up. */
function sliceOfDrop(policy: LagPolicy, gainMicros: number): number {
  let slice = 0;
  while (policy.judge(0, 3600 * SECOND - slice * gainMicros, slice) === 'catch-up') slice++;
  return slice;
}

it('tolerates a small lag, but catches up fully once it has started', () => {
  const policy = new LagPolicy();
  const verdicts = [50_000, 50_001, 1, 0, 1].map((lag) => policy.judge(0, lag, 0));
  expect(verdicts).toEqual(['on-time', 'catch-up', 'catch-up', 'on-time', 'on-time']);
});

it('gives up sooner if the lag grows', () => {
  expect(sliceOfDrop(new LagPolicy(), 1000)).toBe(400);
  expect(sliceOfDrop(new LagPolicy(), -1000)).toBe(80);
});

it('drops lag at once until an overloaded simulation has kept up for a while', () => {
  const policy = new LagPolicy();
  sliceOfDrop(policy, -1000);
  const verdicts = [9, 18, 28].map((at) => policy.judge(at * SECOND, (at + 1) * SECOND, 100));
  expect(verdicts).toEqual(['drop', 'drop', 'catch-up']);
});

it('makes no input wait for work on a large store, and warns once that has lost a second', () => {
  const policy = new LagPolicy();
  const verdicts = [1, 600_000, 600_000].map((lag) => policy.judge(0, lag, 0, true));
  expect(verdicts).toEqual(['on-time', 'slip', 'drop']);
  expect(policy.judge(0, 600_000, 1)).toBe('catch-up');
  expect(policy.judge(0, 600_000, 2, true)).toBe('slip');
});
