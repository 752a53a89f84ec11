import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { utf8 } from '#base/bytes.ts';
import { anyCharacters, startsOf } from '#base/testing/any-text.ts';
import { showBytes, showLine } from '#protocol/data/byte-text.ts';

it('shortens a line to whole characters', async () => {
  expect(showLine(utf8(`a${'是'.repeat(50)}`))).toBe(`a${'是'.repeat(39)}…`);
  await fc.assert(
    fc.property(anyCharacters, fc.nat(29), (characters, max) => {
      const longest = startsOf(characters).findLast((start) => utf8(start).length <= max);
      expect(showLine(utf8(characters.join('')), max)).toBe(`${longest}…`);
    }),
  );
});

it('escapes binary data, even if it is invalid only in its last byte', async () => {
  expect(showLine(Uint8Array.of(0x61, 0xe6))).toBe('a\\xe6');
  await fc.assert(
    fc.property(fc.uint8Array({ minLength: 20 }), (bytes) => {
      expect(showLine(Uint8Array.of(0xff, ...bytes), 10)).toMatch(/^\\xff[ -~]+…$/);
    }),
  );
});

it('escapes only the control characters of a text', () => {
  expect(showBytes(utf8('名字\r\n😀\0'))).toBe('名字\\x0d\\x0a😀\\x00');
});

it('keeps a byte order mark', () => {
  expect(showBytes(utf8('\ufeffa'))).toBe('\ufeffa');
});
