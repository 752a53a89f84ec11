import { expect, it } from 'vitest';
import type { ReadAction, Selection } from '#analysis/checker/history/operations.ts';
import { readResult } from '#analysis/checker/history/range-model.ts';
import { isSameResult } from '#analysis/checker/history/txn-model.ts';

const STORED = { key: 'a', value: '', create: 2, mod: 2, version: 1, lease: 7n };
const BY_VALUE: Selection = {
  order: 'none',
  target: 'value',
  minMod: 0,
  maxMod: 0,
  minCreate: 0,
  maxCreate: 0,
};

/** Returns the leases that a response to the read may have. */
function acceptedLeases(
  options: Pick<ReadAction, 'keysOnly' | 'selection' | 'readsIndex'>,
): readonly bigint[] {
  const range = { start: 'a', end: 'b' };
  const model = readResult(
    { type: 'range', range, revision: 0, limit: 0, countOnly: false, ...options },
    [STORED],
  );
  return [0n, 7n, 8n].filter((lease) =>
    isSameResult(model, { type: 'range', kvs: [{ ...STORED, lease }], count: 1, more: false }),
  );
}

it('only a keys-only read from the index, not sorted by value, omits leases', () => {
  expect(acceptedLeases({ keysOnly: true, readsIndex: true })).toEqual([0n]);
  expect(acceptedLeases({ keysOnly: true })).toEqual([7n]);
  expect(acceptedLeases({ keysOnly: true, readsIndex: true, selection: BY_VALUE })).toEqual([7n]);
  expect(acceptedLeases({ keysOnly: false })).toEqual([7n]);
});
