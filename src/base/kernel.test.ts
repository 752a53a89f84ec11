import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { base64, fromBase64 } from '#base/text/base64.ts';
import { compareBytes, fromUtf8, utf8 } from '#base/bytes.ts';
import { Reader, Writer } from '#base/codec.ts';
import { crc32c } from '#base/crc32c.ts';
import { Heap } from '#base/heap.ts';
import { decodePlain, encodePlain, type Serializable } from '#base/serializable.ts';
import { createPrng, restorePrng } from '#base/prng.ts';

describe('base64', () => {
  test("matches the platform's encoder and decoder, including line breaks", async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ size: 'large' }), (bytes) => {
        const text = Buffer.from(bytes).toString('base64');
        expect(base64(bytes)).toBe(text);
        expect(fromBase64(text)).toEqual({ type: 'ok', bytes });
        expect(fromBase64(text.replaceAll(/.{5}/g, '$&\n'))).toEqual({ type: 'ok', bytes });
      }),
    );
  });
  test.each([
    ['YQ=', 3],
    ['YWJj*', 4],
    ['Y===', 1],
    ['YQ==YQ==', 4],
    ['YWJ\u00e9', 3],
  ])("rejects %s with Go's error", (text, at) => {
    expect(fromBase64(text)).toEqual({
      type: 'error',
      message: `illegal base64 data at input byte ${at}`,
    });
  });
});

describe('bytes', () => {
  test("matches the platform's UTF-8 encoder and decoder", async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'binary' }), (s) => {
        expect([...utf8(s)]).toEqual([...new TextEncoder().encode(s)]);
        expect(fromUtf8(utf8(s))).toBe(
          new TextDecoder('utf-8', { ignoreBOM: true }).decode(utf8(s)),
        );
      }),
    );
  });
  test('compares bytes as unsigned', () => {
    expect(compareBytes(Uint8Array.of(0x80), Uint8Array.of(0x7f))).toBeGreaterThan(0);
    expect(compareBytes(Uint8Array.of(1), Uint8Array.of(1, 0))).toBeLessThan(0);
  });
});

describe('codec', () => {
  test('round-trips varints and 64-bit values', async () => {
    await fc.assert(
      fc.property(
        fc.maxSafeNat(),
        fc.bigInt(0n, 2n ** 64n - 1n),
        fc.uint8Array(),
        (n, b, bytes) => {
          const r = new Reader(new Writer(1).varint(n).u64(b).bytes(bytes).finish());
          expect([r.varint(), r.u64(), [...r.bytes()], r.done]).toEqual([n, b, [...bytes], true]);
        },
      ),
    );
  });
  test('round-trips plain data and rejects a truncated encoding', () => {
    const value: Serializable = {
      a: [1, -1, 0.5, null, undefined, true],
      b: 12345678901234567890n,
      c: -5n,
      d: Uint8Array.of(1, 2),
      e: 'é',
      f: ['\udcff', 'a\ud800b', '😀'],
    };
    const bytes = encodePlain(value);
    expect(decodePlain(bytes)).toEqual(value);
    for (let i = 0; i < bytes.length; i++)
      expect(() => decodePlain(bytes.subarray(0, i))).toThrow();
  });
});

test('crc32c of any part of a long view equals the bytewise checksum', async () => {
  const source = Uint8Array.from({ length: 4000 }, (_, i) => (i * i) % 257);
  await fc.assert(
    fc.property(fc.nat(9), fc.nat(9), fc.nat(3000), fc.nat(), (offset, from, size, previous) => {
      const view = source.subarray(offset);
      let expected = previous;
      for (let i = from; i < from + size; i++) expected = crc32c(view, expected, i, i + 1);
      expect(crc32c(view, previous, from, from + size)).toBe(expected);
    }),
  );
});

test('crc32c matches the published check value', () => {
  expect(crc32c(utf8('123456789'))).toBe(0xe3069283);
  expect(crc32c(utf8('6789'), crc32c(utf8('12345')))).toBe(0xe3069283);
  const long = Uint8Array.from({ length: 1000 }, (_, i) => i * 31);
  const byByte = long.reduce((crc, b) => crc32c(Uint8Array.of(b), crc), 0);
  expect(crc32c(long)).toBe(byByte);
  expect(crc32c(long.subarray(13), crc32c(long.subarray(0, 13)))).toBe(byByte);
});

test('the heap pops items in sorted order', async () => {
  await fc.assert(
    fc.property(fc.array(fc.integer()), (xs) => {
      const h = new Heap<number>((a, b) => a < b);
      for (const x of xs) h.push(x);
      const out: number[] = [];
      for (let x = h.pop(); x !== undefined; x = h.pop()) out.push(x);
      expect(out).toEqual(xs.toSorted((a, b) => a - b));
    }),
  );
});

test('a PRNG stream is reproducible, restorable and distinct from other streams', () => {
  const draw = (seed: number, name: string): number[] => {
    const p = createPrng(seed, name);
    return Array.from({ length: 8 }, () => p.nextUint32());
  };
  expect(draw(7, 'network')).toEqual(draw(7, 'network'));
  expect(draw(7, 'network')).not.toEqual(draw(7, 'election'));
  expect(draw(7, 'network')).not.toEqual(draw(8, 'network'));
  const p = createPrng(1, 'x');
  p.nextUint32();
  const q = restorePrng(p.save());
  expect(q.nextUint32()).toBe(p.nextUint32());
});
