import { expect, it } from 'vitest';
import { nonEmpty } from '#base/testing/non-empty.ts';

it('returns the cases, and throws if there are none', () => {
  expect(nonEmpty(['a.txt'], 'recordings')).toEqual(['a.txt']);
  expect(() => nonEmpty([], 'recordings')).toThrow('found no recordings');
});
