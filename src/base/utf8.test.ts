import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { encodeLossless, concatBytes, fromUtf8, decodeLossless, utf8 } from '#base/bytes.ts';

it('encodes and decodes like the platform, including lone surrogates', async () => {
  await fc.assert(
    fc.property(
      fc.oneof(
        fc.string({ unit: 'binary' }),
        fc.string({ unit: 'grapheme' }),
        fc.stringMatching(/^[\ud800-\udfffa-z\u00e9]*$/),
      ),
      (text) => {
        const bytes = utf8(text);
        expect(bytes).toEqual(new TextEncoder().encode(text));
        expect(bytes.buffer.byteLength).toBe(bytes.length);
        expect(fromUtf8(bytes)).toBe(new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes));
      },
    ),
  );
});

it('round-trips long text when a character spans a chunk boundary', () => {
  for (const first of ['', 'a', 'ab']) {
    const text = first + '\u{1f600}é成'.repeat(5000);
    expect(fromUtf8(utf8(text))).toBe(text);
    expect(fromUtf8(utf8(text).subarray(0, -1))).toBe(`${text.slice(0, -1)}\ufffd\ufffd`);
  }
});

it('round-trips arbitrary bytes through a string, even when split, and leaves valid text unchanged', async () => {
  await fc.assert(
    fc.property(
      fc.uint8Array({ maxLength: 40 }),
      fc.string({ unit: 'grapheme' }),
      fc.nat(60),
      (strange, text, cut) => {
        const bytes = concatBytes([strange, utf8(text), strange]);
        expect(encodeLossless(decodeLossless(bytes))).toEqual(bytes);
        expect(
          encodeLossless(
            decodeLossless(bytes.subarray(0, cut)) + decodeLossless(bytes.subarray(cut)),
          ),
        ).toEqual(bytes);
        expect(decodeLossless(utf8(text))).toBe(text);
      },
    ),
  );
  const long = new Uint8Array(20_000).map((_, i) => (i * 37) & 255);
  expect(encodeLossless(decodeLossless(long))).toEqual(long);
});
