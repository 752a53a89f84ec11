import { expect, test } from 'vitest';
import { fromLatin1 } from '#base/bytes.ts';
import { DecodeError, encodeWith, Reader, Writer } from '#base/codec.ts';

const bytesOf = (length: number): Uint8Array => Uint8Array.from({ length }, (_, i) => i * 7);

test.each([0, 1, 127, 128, 16_383, 16_384])(
  'writing %i bytes in place produces the usual length prefix',
  (length) => {
    const w = new Writer(1).u8(9);
    const start = w.beginBytes();
    w.raw(bytesOf(length)).endBytes(start);
    expect(w.u8(5).finish().join()).toBe(
      new Writer().u8(9).bytes(bytesOf(length)).u8(5).finish().join(),
    );
  },
);

test('a 64-bit varint is written in full at the end of a buffer', () => {
  expect(new Writer(8).varint(2 ** 63).finish()).toEqual(new Writer().varint(2 ** 63).finish());
});

test('a nested encoding does not corrupt the outer one', () => {
  const inner = (n: number): Uint8Array => encodeWith((w) => w.u8(n), undefined);
  expect([...inner(1), ...encodeWith((w, n) => w.u8(2).raw(inner(n)).u8(4), 3)]).toEqual([
    1, 2, 3, 4,
  ]);
});

test('a copy is independent of its source and cannot read past its end', () => {
  const source = Uint8Array.of(2, 7, 8, 3, 9);
  const r = new Reader(source);
  const copy = r.copy();
  expect(() => r.copy()).toThrow(DecodeError);
  source.fill(0);
  expect([...copy]).toEqual([7, 8]);
});

test.each([0, 1, 256, 257, 600])(
  'fromLatin1 decodes a range of %i bytes as one code unit each',
  (length) => {
    const bytes = bytesOf(length + 2);
    expect(fromLatin1(bytes, 1, length + 1)).toBe(String.fromCharCode(...bytes.subarray(1, -1)));
  },
);
