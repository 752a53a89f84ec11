import { gzipSync } from 'fflate';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { formatFileReadError } from '#base/files/read-error.ts';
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
    ['UTF-16 without a mark', utf16(LINES, true)],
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
    [
      concatBytes([utf8('play new\r\n# f'), Uint8Array.of(0xfc), utf8('r Anna\n')]),
      'line 2: byte 0xfc is not valid UTF-8. The text is probably in a Windows code page such as Windows-1252: save it as UTF-8',
    ],
    [
      concatBytes([utf8('# '), Uint8Array.of(0xb3, 0xc9, 0xd4, 0xb1), utf8('\n')]),
      'line 1: byte 0xb3 is not valid UTF-8. The text is probably in GB18030 (GBK): save it as UTF-8',
    ],
    [
      Uint8Array.of(0xd7, 0xb4, 0xcc, 0xac, 0xca, 0xb5, 0xca, 0xb1, 0xb5, 0xc4),
      'line 1: byte 0xb5 is not valid UTF-8. The text is probably in GB18030 (GBK): save it as UTF-8',
    ],
    [
      concatBytes([utf8('# 成员 Zo'), Uint8Array.of(0xeb), utf8('\n')]),
      'line 1: byte 0xeb is not valid UTF-8. The text is probably in UTF-8, but damaged there: save it as UTF-8',
    ],
    [utf8('play new\n\u0001'), 'line 2: not a text file'],
  ])('explains why a file is unreadable: %#', (file, said) => {
    expect(message(file)).toBe(said);
  });

  it('accepts a literal replacement character', () => {
    expect(message(utf8('a \ufffd b'))).toBe('text: a \ufffd b');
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
