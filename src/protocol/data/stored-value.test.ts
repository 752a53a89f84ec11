import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { utf8 } from '#base/bytes.ts';
import { anyCharacters } from '#base/testing/any-text.ts';
import { decodePrintable } from '#protocol/data/byte-text.ts';
import { changedValues } from '#protocol/data/stored-value.ts';

it('keeps a change anywhere in a value that is cut, and keeps text decodable', async () => {
  await fc.assert(
    fc.property(anyCharacters, anyCharacters, (start, end) => {
      const version = (word: string) => utf8([...start, ...start, word, ...end].join(''));
      const { value, before, excerpt } = changedValues(version('old'), version('newer'), 48);
      const [kept, previous, from, to] = [value, before, excerpt?.before, excerpt?.after].map(
        (bytes) => bytes && decodePrintable(bytes),
      );
      expect([kept, previous]).not.toContain(undefined);
      expect(from).toContain('old');
      expect(to).toBe(from?.replace('old', 'newer'));
      expect(excerpt).toMatchObject({ omitsStart: true, omitsEnd: true, isCut: false });
    }),
  );
});

it('reports changes that do not fit', () => {
  const version = (mark: string) => utf8(mark + 'x'.repeat(100) + mark);
  expect(changedValues(version('a'), version('b'), 48).excerpt?.isCut).toBe(true);
  expect(changedValues(undefined, version('b'), 48).excerpt?.isCut).toBe(true);
  expect(changedValues(version('a'), version('b'), 102).excerpt).toBeUndefined();
});
