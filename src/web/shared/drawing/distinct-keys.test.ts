import { expect, it } from 'vitest';
import { distinctKeys } from '#web/shared/drawing/distinct-keys.ts';

it('gives duplicated messages unique keys and leaves the first key unchanged', () => {
  const keys = distinctKeys([7, 8, 7, 7, 9]);
  expect(keys).toEqual(['7', '8', '7.1', '7.2', '9']);
  expect(new Set(keys).size).toBe(keys.length);
});
