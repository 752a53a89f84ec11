import { expect, test } from 'vitest';

import { Writer } from '#base/codec.ts';
import { bytesToKey } from '#etcd/mvcc/keys/byte-key.ts';
import { nativeShortener, nativeUtf8 } from '#node/server/native-encoders.ts';

test.each(['a', 'é', '键', '😀', '\ud800'])('%j is encoded as the engine encodes it', (unit) => {
  const [native, portable] = [new Writer(16, nativeUtf8), new Writer(16)];
  for (const count of [1, 63, 64, 127, 128, 16_384])
    for (const w of [native, portable]) w.text(unit.repeat(count));
  expect(Buffer.compare(native.view(), portable.view())).toBe(0);
});

test.each([32, 33, 1023, 1024, 100_000])('a value of %i bytes has its own short form', (length) => {
  const value = Uint8Array.from({ length: length + 1 }, (_, i) => i * 37).subarray(1);
  const short = nativeShortener.bytes(value);
  expect(nativeShortener.text(bytesToKey(value))).toBe(short);
  expect(short.slice(0, 32)).toBe(bytesToKey(value.subarray(0, 32)));
  expect(nativeShortener.bytes(value.with(-1, 1))).not.toBe(short);
});
