/** Bash's `$'…'` quoting. Bytes that are not valid UTF-8 are represented as in `decodeLossless`. */

import type { LineSyntaxError } from '#terminal/text/syntax-error.ts';
import { decodeLossless } from '#base/bytes.ts';

/** The value of a quoted part of a word. `end` is the index after it. */
export type QuotedPart =
  | { readonly type: 'piece'; readonly text: string; readonly end: number }
  | LineSyntaxError;

const NAMED: Readonly<Record<string, string>> = {
  n: '\n',
  t: '\t',
  r: '\r',
  a: '\u0007',
  b: '\b',
  e: '\u001b',
  E: '\u001b',
  f: '\f',
  v: '\v',
  '\\': '\\',
  "'": "'",
  '"': '"',
  '?': '?',
};

const ESCAPE =
  /\\(?:x([\da-fA-F]{1,2})|([0-7]{1,3})|(u[\da-fA-F]{1,4}|U[\da-fA-F]{1,8})|c(\\\\|[ -~])|[^])/g;
const CODE_POINT_MAX = 0x10ffff;

/** Decodes the text between the quotes. Unlike bash, this does not stop at a NUL. */
export function decodeAnsiQuoted(body: string): string {
  let text = '';
  let end = 0;
  // Consecutive byte escapes are decoded together, so that `\xc3\xbf` equals `ÿ`.
  const bytes: number[] = [];
  const append = (more: string): void => {
    text += decodeLossless(Uint8Array.from(bytes.splice(0))) + more;
  };
  for (const match of body.matchAll(ESCAPE)) {
    const [escape, hex, octal, unicode, control] = match;
    if (match.index > end) append(body.slice(end, match.index));
    end = match.index + escape.length;
    if (hex !== undefined) bytes.push(parseInt(hex, 16));
    else if (octal !== undefined) bytes.push(parseInt(octal, 8) & 0xff);
    else if (control !== undefined)
      bytes.push(control === '?' ? 0x7f : control.charCodeAt(0) & 0x1f);
    else if (unicode === undefined) append(NAMED[escape.slice(1)] ?? escape);
    else {
      const code = parseInt(unicode.slice(1), 16);
      append(code > CODE_POINT_MAX ? escape : String.fromCodePoint(code));
    }
  }
  append(body.slice(end));
  return text;
}

/** Reads a quoted piece that starts with the `$` at `start`. */
export function readAnsiQuoted(line: string, start: number): QuotedPart {
  for (let at = start + 2; at < line.length; at += line[at] === '\\' ? 2 : 1)
    if (line[at] === "'")
      return { type: 'piece', text: decodeAnsiQuoted(line.slice(start + 2, at)), end: at + 1 };
  return { type: 'error', message: "missing closing '", column: start + 1 };
}
