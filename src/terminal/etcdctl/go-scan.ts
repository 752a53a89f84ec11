/**
 * Go-compatible parsing of etcdctl's input lines: quoted words as read by `fmt.Sscanf`'s `%q` and
 * `strconv.Unquote`, and the word splitting of `txn` and `watch -i`, including quirks recorded from
 * 3.4.23.
 */

import { assertDefined } from '#base/assert.ts';
import { encodeLossless, concatBytes, decodeLossless, type Bytes } from '#base/bytes.ts';
import { clientRules } from '#etcd/api/releases/rules.ts';
import { Exit, fail } from '#terminal/etcdctl/script.ts';

const PLAIN_ESCAPES: ReadonlyMap<string, string> = new Map([
  ['a', '\x07'],
  ['b', '\b'],
  ['f', '\f'],
  ['n', '\n'],
  ['r', '\r'],
  ['t', '\t'],
  ['v', '\v'],
  ['\\', '\\'],
  ['"', '"'],
]);
const NUMBER_ESCAPE = /^(?:x([0-9a-fA-F]{2})|([0-7]{3})|u([0-9a-fA-F]{4})|U([0-9a-fA-F]{8}))/;
const RUNE_MAX = 0x10ffff;

/**
 * Parses the escape sequence after a backslash. Returns its bytes and length, or undefined if it is
 * invalid in Go.
 */
function readEscape(text: string): { readonly bytes: Bytes; readonly length: number } | undefined {
  const plain = PLAIN_ESCAPES.get(text.slice(0, 1));
  if (plain !== undefined) return { bytes: encodeLossless(plain), length: 1 };
  const match = NUMBER_ESCAPE.exec(text);
  if (match === null) return undefined;
  const [whole, hex, octal, short, long] = match;
  const byte =
    hex === undefined
      ? octal === undefined
        ? undefined
        : Number.parseInt(octal, 8)
      : Number.parseInt(hex, 16);
  if (byte !== undefined)
    return byte > 255 ? undefined : { bytes: Uint8Array.of(byte), length: whole.length };
  const rune = Number.parseInt(short ?? assertDefined(long, 'digits of an escape'), 16);
  if (rune > RUNE_MAX || (rune >= 0xd800 && rune <= 0xdfff)) return undefined;
  return { bytes: encodeLossless(String.fromCodePoint(rune)), length: whole.length };
}

/**
 * Decodes the contents of a double-quoted Go string.
 * @returns Bytes, since escapes can encode any byte, or undefined for an invalid escape.
 */
function unquote(inside: string): Bytes | undefined {
  const pieces: Bytes[] = [];
  for (let at = 0; at < inside.length;) {
    const slash = inside.indexOf('\\', at);
    const end = slash < 0 ? inside.length : slash;
    if (end > at) pieces.push(encodeLossless(inside.slice(at, end)));
    if (slash < 0) break;
    const escape = readEscape(inside.slice(slash + 1));
    if (escape === undefined) return undefined;
    pieces.push(escape.bytes);
    at = slash + 1 + escape.length;
  }
  return concatBytes(pieces);
}

/** A quoted word and the text after it. */
export interface Quoted {
  readonly value: Bytes;
  readonly rest: string;
}

/**
 * Reads a double- or back-quoted word after optional whitespace, like `%q`. Returns undefined if it
 * is missing or invalid.
 */
export function scanQuoted(text: string): Quoted | undefined {
  const match = /^[\t\v\f\r ]*(?:"((?:[^"\\]|\\.)*)"|`([^`]*)`)/su.exec(text);
  if (match === null) return undefined;
  const [whole, double, back = ''] = match;
  const value = double === undefined ? encodeLossless(back) : unquote(double);
  return value === undefined ? undefined : { value, rest: text.slice(whole.length) };
}

/**
 * Splits a line of `txn` or `watch -i` into words, skipping unclosed quotes. Before 3.6.9, etcdctl
 * truncates a single-quoted word to n - 2 bytes, where n is the number of words in the line. Where
 * that is out of range and etcdctl would crash, the whole word is used.
 */
export function lineWords(line: string, profile: string): readonly string[] {
  const words =
    line.match(/"(?:[^"\\]|\\.)*"|'[^']*'|[^'"\t\n\f\r ][^\t\n\f\r ]*[^'"\t\n\f\r ]?/gu) ?? [];
  return words.map((word) => {
    if (word.startsWith("'"))
      return clientRules(profile).keepsSingleQuotedWords
        ? word.slice(1, -1)
        : truncated(word, words.length);
    if (!word.startsWith('"')) return word;
    const quoted = scanQuoted(word);
    return quoted === undefined
      ? fail(Exit.InvalidInput, 'invalid syntax')
      : decodeLossless(quoted.value);
  });
}

function truncated(word: string, count: number): string {
  const bytes = encodeLossless(word);
  const end = count - 1;
  return end < 1 || end > bytes.length ? word.slice(1, -1) : decodeLossless(bytes.slice(1, end));
}
