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
