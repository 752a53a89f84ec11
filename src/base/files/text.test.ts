import { gzipSync } from 'fflate';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { formatFileReadError } from '#base/files/read-error.ts';
import { readTextChunks } from '#base/files/text-chunks.ts';
import { decodeText, readText } from '#base/files/text.ts';
import { unpack } from '#base/files/unpack.ts';
import { concatBytes, utf8, type Bytes } from '#base/bytes.ts';

const LINES = 'play new --nodes 3\n# für 成员 😀\netcdctl put a é\n';

function utf16(text: string, isLittle: boolean): Bytes {
  const out = new Uint8Array(2 * text.length);
  for (let i = 0; i < text.length; i++)
    new DataView(out.buffer).setUint16(2 * i, text.charCodeAt(i), isLittle);
  return out;
}

const message = (file: Bytes): string => {
  const read = readText(file);
  return read.type === 'error' ? formatFileReadError(read.problem) : `text: ${read.text}`;
};

describe('reading a text file', () => {
  it.each([
    ['UTF-8', utf8(LINES)],
    ['UTF-8 with a mark', utf8(`\ufeff${LINES}`)],
    ['UTF-16 of Windows PowerShell', utf16(`\ufeff${LINES}`, true)],
    ['UTF-16 with the high byte first', utf16(`\ufeff${LINES}`, false)],
    ['lines of Windows', utf8(LINES.replaceAll('\n', '\r\n'))],
    ['lines of an old Mac', utf8(LINES.replaceAll('\n', '\r'))],
    ['what a terminal had coloured', utf8(LINES.replace('new', '\u001b[1;32mnew\u001b[0m'))],
    ['gzip', gzipSync(utf8(LINES))],
    [
      'gzip in two parts',
      concatBytes([gzipSync(utf8(LINES.slice(0, 9))), gzipSync(utf8(LINES.slice(9)))]),
    ],
  ])('decodes %s to the same text', (_name, file) => {
    expect(readText(file)).toEqual({ type: 'ok', text: LINES });
  });

  it.each([
    [Uint8Array.of(), 'the file is empty'],
    [utf8('\ufeff \r\n'), 'the file is empty'],
    [
      gzipSync(utf8(LINES)).subarray(0, 40),
      'the file is compressed (gzip), but truncated or damaged',
    ],
  ])('explains why a file is unreadable: %#', (file, said) => {
    expect(message(file)).toBe(said);
  });

  it.each([
    ['Windows-1252', concatBytes([utf8('# f'), Uint8Array.of(0xfc), utf8('r Anna\n')])],
    ['GB18030', Uint8Array.of(0x23, 0xb3, 0xc9, 0xd4, 0xb1)],
    ['UTF-32', Uint8Array.of(0xff, 0xfe, 0, 0, 0x61, 0, 0, 0)],
    ['UTF-32 with the high byte first', Uint8Array.of(0, 0, 0xfe, 0xff, 0, 0, 0, 0x61)],
    ['UTF-16 without a mark', utf16('play new\n', true)],
    ['UTF-16 without a mark, and with the high byte first', utf16('play new\n', false)],
    ['truncated UTF-16', utf16(`\ufeff${LINES}`, true).subarray(0, -1)],
  ])('says to save %s as UTF-8', (_name, file) => {
    expect(message(file)).toBe(
      'the file is binary or has an unsupported encoding. If it is text, save it as UTF-8',
    );
  });

  it('leaves unusual characters to the parser', () => {
    const text = 'a \0\u0001\u007f\u0085\ufeff\ufffd\ufffe b';
    expect(readText(utf8(text))).toEqual({ type: 'ok', text });
  });

  it('round-trips arbitrary text', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'grapheme' }), fc.boolean(), (part, isLittle) => {
        const text = `# ${part.replace(/\p{Cc}/gu, '')}.\n`;
        expect(readText(utf8(text))).toEqual({ type: 'ok', text });
        expect(readText(utf16(`\ufeff${text}`, isLittle))).toEqual({ type: 'ok', text });
      }),
    );
  });

  it('rejects a file whose size or decompressed size exceeds the limit', () => {
    const bomb = gzipSync(new Uint8Array(4_000_000));
    expect(unpack(bomb, 1_000_000)).toEqual({
      type: 'error',
      problem: { type: 'too-large', max: 1_000_000, unpacked: true },
    });
    expect(unpack(new Uint8Array(9), 8)).toMatchObject({
      problem: { type: 'too-large', unpacked: false },
    });
  });

  it('rejects gzip in a file that etcd itself would read', () => {
    expect(decodeText(gzipSync(utf8(LINES)))).toEqual({
      type: 'error',
      problem: { type: 'compressed' },
    });
  });
});

describe.each([
  ['UTF-8', utf8],
  ['UTF-16', (text: string) => utf16(text, true)],
  ['UTF-16 with the high byte first', (text: string) => utf16(text, false)],
])('reading a log in %s', (_name, encode) => {
  it('keeps the characters and line endings that span two chunks', () => {
    const text = `${'成员😀'.repeat(9)}\n`.repeat(40_000);
    const chunks = [...readTextChunks(encode(`\ufeff${text.replaceAll('\n', '\r\n')}`), Infinity)];
    expect(chunks.length).toBeGreaterThan(1);
    expect(chunks.slice(0, -1).every((chunk) => chunk.endsWith('\n'))).toBe(true);
    expect(chunks.join('') === text).toBe(true);
  });

  it('tolerates zeros, and an end in the middle of a character', () => {
    const file = encode('\ufeffa\n\0\0b 成').subarray(0, -1);
    for (const given of [file, gzipSync(file)])
      expect([...readTextChunks(given, Infinity)].join('')).toBe('a\n\0\0b \ufffd');
  });
});
