import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { fromUtf8, utf8 } from '#base/bytes.ts';
import { anyCharacters, startsOf } from '#base/testing/any-text.ts';
import { bytesStart, shorten, shortenToFit, textEnd, textStart } from '#base/text/shorten.ts';

it('keeps as many whole characters as fit', async () => {
  await fc.assert(
    fc.property(anyCharacters, fc.nat(100), (characters, max) => {
      const text = characters.join('');
      const starts = startsOf(characters);
      const ends = starts.map(({ length }) => text.slice(length));
      expect(textStart(text, max)).toBe(starts.findLast(({ length }) => length <= max));
      expect(textEnd(text, max)).toBe(ends.find(({ length }) => length <= max));
    }),
  );
});

it('adds an ellipsis only to a text that is too long', () => {
  expect([shorten('abc', 3), shorten('abcd', 3)]).toEqual(['abc', 'abc…']);
  expect([shortenToFit('abc', 3), shortenToFit('abcd', 3)]).toEqual(['abc', 'ab…']);
});

it('cuts bytes between code points', async () => {
  await fc.assert(
    fc.property(anyCharacters, fc.nat(100), (characters, max) => {
      const text = characters.join('');
      const longest = startsOf([...text]).findLast((start) => utf8(start).length <= max);
      expect(fromUtf8(bytesStart(utf8(text), max))).toBe(longest);
    }),
  );
});
