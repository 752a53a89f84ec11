import { expect, it } from 'vitest';
import { EMPTY_BYTES } from '#base/bytes.ts';
import { WriteChain } from '#runtime/run/write-chain.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const NAMES = ['a', 'b', 'c', 'd'];

it.each([0, 1, 3])('stores nothing from write %d on if it is refused', async (refusedWrite) => {
  const storage = Object.assign(new FakeStorage(), { refusedWrite });
  const errors: unknown[] = [];
  const chain = new WriteChain(storage, (error) => errors.push(error));
  for (const name of NAMES) void chain.write(new Map([[name, EMPTY_BYTES]]));
  await chain.settled();
  expect([...storage.records.keys()]).toEqual(NAMES.slice(0, refusedWrite));
  expect(errors).toEqual([new Error('no room')]);
});
