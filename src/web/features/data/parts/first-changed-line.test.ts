import { expect, it } from 'vitest';
import { firstChangedLine } from '#web/features/data/parts/first-changed-line.ts';

it.each([
  ['a', 'b', -1],
  ['a\nb', 'a\nb', -1],
  ['a\nb\nc', 'a\nx\ny', 1],
  ['a\nb', 'a\nb\nc', 2],
  ['a\nb\n', 'a\nb\nc\n', 2],
])('finds the first difference between %j and %j in either direction', (one, other, index) => {
  expect([firstChangedLine(one, other), firstChangedLine(other, one)]).toEqual([index, index]);
});
