import { expect, it } from 'vitest';
import {
  CONFIGURATIONS,
  firstMembers,
  isQuorum,
  pushed,
  sharedBy,
  type Group,
} from '#web/features/course/panels/majorities/groups.ts';

function smallestOverlap(size: number, one: readonly Group[], other: readonly Group[]): number {
  const groups = Array.from({ length: 2 ** size }, (_, bits) =>
    firstMembers(size).filter((member) => (bits >> (member - 1)) % 2 === 1),
  );
  const quorums = (sets: readonly Group[]): Group[] =>
    groups.filter((each) => isQuorum(each, sets));
  return Math.min(...quorums(one).flatMap((a) => quorums(other).map((b) => sharedBy(a, b).length)));
}

it.each([
  [3, 1],
  [4, 2],
  [5, 1],
  [6, 2],
  [7, 1],
])('two majorities of %i share at least %i', (size, shared) => {
  expect(smallestOverlap(size, [firstMembers(size)], [firstMembers(size)])).toBe(shared);
});

it.each([
  ['old', 'new', 0],
  ['old', 'joint', 1],
  ['joint', 'new', 1],
] as const)('%s and %s quorums share at least %i', (one, other, shared) => {
  expect(smallestOverlap(5, CONFIGURATIONS[one], CONFIGURATIONS[other])).toBe(shared);
});

it('pushes only the marks in the way, and stops at the edge', () => {
  expect(pushed([1, 2, 5], 1, 2, 5)).toEqual({ group: [2, 3, 5], at: 2 });
  expect(pushed([1, 2, 3], 1, 9, 5)).toEqual({ group: [3, 4, 5], at: 3 });
  expect(pushed([2, 4, 5], 4, -1, 5)).toEqual({ group: [1, 2, 5], at: 2 });
  expect(pushed([2], 1, 3, 5)).toEqual({ group: [2], at: 1 });
});
