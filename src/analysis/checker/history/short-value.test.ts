import * as fc from 'fast-check';
import { expect, test } from 'vitest';

import { shortened, shortenedBytes } from '#analysis/checker/history/short-value.ts';
import { bytesToKey } from '#etcd/mvcc/keys/byte-key.ts';

test.each([0, 32, 33, 1000])('a value of %i bytes has one short form', (length) => {
  const value = Uint8Array.from({ length }, (_, i) => i * 37);
  expect(shortenedBytes(value)).toBe(shortened(bytesToKey(value)));
});

test('values that differ only at the end have different short forms', () => {
  const value = new Uint8Array(1000);
  expect(shortenedBytes(value.with(-1, 1))).not.toBe(shortenedBytes(value));
});

test('a view of any length and alignment has the short form of its text', async () => {
  const source = Uint8Array.from({ length: 4000 }, (_, i) => (i * i) % 257);
  await fc.assert(
    fc.property(fc.nat(99), fc.nat(3000), (from, size) => {
      const value = source.subarray(from, from + size);
      expect(shortenedBytes(value)).toBe(shortened(bytesToKey(value)));
    }),
  );
});
