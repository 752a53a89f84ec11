import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { compareBytes, toHex, utf8, type Bytes } from '#base/bytes.ts';
import { BoltFile } from '#base/files/bolt.ts';
import type { BoltBucket } from '#base/files/bolt-format.ts';
import { writeBolt } from '#base/files/bolt-writer.ts';
import { finish } from '#base/work.ts';

const PAGE = 4096;

/** Strings compare much faster than byte arrays. */
const printed = (buckets: readonly BoltBucket[]) =>
  buckets.map(({ name, pairs }) => [
    name,
    pairs.map(({ key, value }) => `${toHex(key)}=${Buffer.from(value).toString('hex')}`),
  ]);

const wordAt = (file: Bytes, at: number): number => new DataView(file.buffer).getUint32(at, true);

/** Counts the levels of the first bucket's tree by following its leftmost children. */
function depthOf(file: Bytes): number {
  const element = wordAt(file, 32) * PAGE + 16;
  let page = wordAt(file, element + wordAt(file, element + 4) + wordAt(file, element + 8));
  let depth = 1;
  for (; file[page * PAGE + 8] === 1; depth++) page = wordAt(file, page * PAGE + 24);
  return depth;
}

const value = fc
  .tuple(fc.oneof(fc.nat(40), fc.nat(3 * PAGE)), fc.nat(255))
  .map(([length, first]) => Uint8Array.from({ length }, (_, i) => first + i));
const pairs = fc
  .uniqueArray(fc.record({ key: fc.uint8Array({ minLength: 1, maxLength: 40 }), value }), {
    selector: ({ key }) => toHex(key),
    maxLength: 30,
  })
  .map((all) => all.toSorted((a, b) => compareBytes(a.key, b.key)));
const buckets = fc.uniqueArray(fc.record({ name: fc.string({ minLength: 1 }), pairs }), {
  selector: ({ name }) => name,
  maxLength: 8,
});

describe('writeBolt', () => {
  it('round-trips any buckets, with binary keys and values larger than a page', async () => {
    await fc.assert(
      fc.property(buckets, fc.nat(50 * PAGE), (written, bytesMin) => {
        const file = finish(writeBolt(written, bytesMin));
        expect(file.length % PAGE).toBe(0);
        expect(file.length).toBeGreaterThanOrEqual(bytesMin);
        expect(printed(new BoltFile(file).buckets())).toEqual(
          printed(written.toSorted((a, b) => compareBytes(utf8(a.name), utf8(b.name)))),
        );
      }),
      { numRuns: 50 },
    );
  });

  it('stores empty buckets inline, in a file of four pages', () => {
    const empty = ['key', 'meta'].map((name) => ({ name, pairs: [] }));
    const file = finish(writeBolt(empty));
    expect(file.length).toBe(4 * PAGE);
    expect(new BoltFile(file).buckets()).toEqual(empty);
  });

  it('builds a tree of three levels from many keys', () => {
    const many = Array.from({ length: 3000 }, (_, i) => ({
      key: utf8(String(i).padStart(100, '0')),
      value: utf8(`value ${i}`),
    }));
    const file = finish(writeBolt([{ name: 'key', pairs: many }]));
    expect(depthOf(file)).toBe(3);
    expect(printed(new BoltFile(file).buckets())).toEqual(printed([{ name: 'key', pairs: many }]));
  });

  it('lists the pages that fill up the file as free', () => {
    const file = finish(writeBolt([], 7 * PAGE));
    const freelist = wordAt(file, 48) * PAGE;
    expect(file[freelist + 10]).toBe(3);
    expect([16, 24, 32].map((at) => wordAt(file, freelist + at))).toEqual([4, 5, 6]);
  });

  it.each([0, 1])('stays readable if meta page %d is damaged', (page) => {
    const written = [{ name: 'key', pairs: [{ key: utf8('a'), value: utf8('1') }] }];
    const file = finish(writeBolt(written)).fill(9, page * PAGE + 32, page * PAGE + 40);
    expect(printed(new BoltFile(file).buckets())).toEqual(printed(written));
  });
});
