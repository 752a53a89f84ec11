import { describe, expect, it } from 'vitest';

import { fromUtf8, utf8 } from '#base/bytes.ts';
import type { KeyRange } from '#protocol/data/data.ts';
import { foldersOf, intersectRanges, prefixRange, typedBytes } from '#protocol/data/key-range.ts';

const range = (text: string): KeyRange => {
  const [key = '', rangeEnd = ''] = text.split('..');
  return { key: utf8(key), rangeEnd: utf8(rangeEnd) };
};

describe('intersectRanges', () => {
  it.each([
    ['sorts the parts and removes overlaps', '\0..\0', ['c..f', 'a..d', 'b..c'], ['a..d', 'd..f']],
    ['clips to the wanted range', 'b..e', ['a..c', 'd..\0', 'x..y'], ['b..c', 'd..e']],
    ['stops after an open range', 'a..\0', ['m..\0', 'x..y'], ['m..\0']],
    ['accepts a permission for one key', '\0..\0', ['k'], ['k..k\0']],
    ['accepts a request for one key', 'k', ['a..z'], ['k..k\0']],
    ['returns nothing for disjoint ranges', 'c..d', ['a..c', 'd..e'], []],
  ])('%s', (_title, wanted, allowed, expected) => {
    expect(intersectRanges(range(wanted), allowed.map(range))).toEqual(expected.map(range));
  });
});

describe('a typed prefix', () => {
  it('may contain escaped bytes', () => {
    expect([...typedBytes(String.raw`é\xff\\x00\q`)]).toEqual([
      ...utf8('é'),
      0xff,
      ...utf8(String.raw`\x00\q`),
    ]);
  });

  it('selects the right range when it ends in 0xff', () => {
    expect(prefixRange(typedBytes(String.raw`a\xff`)).rangeEnd).toEqual(utf8('b'));
    expect(prefixRange(typedBytes(String.raw`\xff\xff`)).rangeEnd).toEqual(Uint8Array.of(0));
  });
});

it('lists the folders of a key as the tree shows them', () => {
  expect(foldersOf(utf8('/a/b/c/')).map(fromUtf8)).toEqual(['/a/', '/a/b/']);
});
