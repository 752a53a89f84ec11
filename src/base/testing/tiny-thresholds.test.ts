import { expect, it } from 'vitest';
import { TINY_THRESHOLDS, withThresholds } from '#base/testing/tiny-thresholds.ts';
import { THRESHOLDS } from '#base/thresholds.ts';

const NORMAL = { ...THRESHOLDS };

it('replaces the thresholds only while the function runs', () => {
  expect(withThresholds(TINY_THRESHOLDS, () => ({ ...THRESHOLDS }))).toEqual(TINY_THRESHOLDS);
  expect(THRESHOLDS).toEqual(NORMAL);
});

it('restores the thresholds if the function throws', () => {
  const fail = (): never => {
    throw new Error('failed');
  };
  expect(() => withThresholds(TINY_THRESHOLDS, fail)).toThrow('failed');
  expect(THRESHOLDS).toEqual(NORMAL);
});
