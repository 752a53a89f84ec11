import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { formatKeyRange, shownPart } from '#analysis/checker/history/format.ts';
import { shortened } from '#analysis/checker/history/short-value.ts';
import { utf8 } from '#base/bytes.ts';
import { anyCharacters, startsOf } from '#base/testing/any-text.ts';
import { bytesToKey } from '#etcd/mvcc/keys/byte-key.ts';

const format = (start: string): string => formatKeyRange({ start, end: undefined });

it('decodes text, and escapes binary data', () => {
  expect(format(bytesToKey(utf8('名字')))).toBe('"名字"');
  expect(format('a\xff\xe5')).toBe('"a\\xff\\xe5"');
});

it('shows the same whole characters of a long key and of its short forms', async () => {
  await fc.assert(
    fc.property(anyCharacters, (characters) => {
      const key = bytesToKey(utf8(characters.join('')));
      const start = startsOf(characters).findLast((each) => utf8(each).length <= 24);
      for (const form of [key, shownPart(key), shortened(key)])
        expect(format(form)).toBe(`"${start}…"`);
    }),
  );
});
