import * as fc from 'fast-check';
import { expect, test } from 'vitest';

import { PendingMap } from '#base/pending-map.ts';

test('has the same entries as a Map, in the same order', async () => {
  const change = fc.tuple(fc.nat(3), fc.option(fc.nat(2), { freq: 2 }));
  await fc.assert(
    fc.property(fc.array(change, { size: 'medium', maxLength: 30 }), (changes) => {
      const [pending, map] = [new PendingMap<number, number>(), new Map<number, number>()];
      const contents = (one: typeof pending | typeof map) => [
        one.size,
        [...one],
        [...one.values()],
        [0, 1, 2, 3].map((key) => [one.has(key), one.get(key)]),
      ];
      for (const [key, value] of changes) {
        for (const one of [pending, map])
          if (value === null) one.delete(key);
          else one.set(key, value);
        expect(contents(pending)).toEqual(contents(map));
      }
    }),
  );
});

test('skips entries that are deleted during an iteration', () => {
  const pending = new PendingMap([1, 2, 3, 4].map((key) => [key, key] as const));
  const seen = [];
  for (const key of pending.values()) {
    seen.push(key);
    pending.delete(key);
    pending.delete(key + 1);
  }
  expect([seen, pending.size]).toEqual([[1, 3], 0]);
});
