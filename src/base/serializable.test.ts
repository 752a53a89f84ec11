import { describe, expect, it } from 'vitest';
import { encodeCanonical, type Serializable } from '#base/serializable.ts';

describe('encodeCanonical', () => {
  it('ignores the order of fields and undefined fields, at any depth', () => {
    expect(encodeCanonical({ a: [{ x: 1, y: 2n }], b: undefined, c: 'c' })).toEqual(
      encodeCanonical({ c: 'c', a: [{ y: 2n, x: 1 }] }),
    );
  });

  it('distinguishes values, names and the order of items', () => {
    const values: Serializable[] = [
      { a: 1, b: 2 },
      { a: 2, b: 1 },
      { a: 1, c: 2 },
      { a: null },
      {},
      [1, 2],
      [2, 1],
    ];
    const encoded = values.map((value) => encodeCanonical<Serializable>(value).join());
    expect(new Set(encoded).size).toBe(values.length);
  });
});
