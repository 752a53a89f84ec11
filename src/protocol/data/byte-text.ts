/** Formats bytes for display as text, hex or indented JSON. */

import { equalBytes, fromLatin1, decodeLossless, prefixEnd, type Bytes } from '#base/bytes.ts';
import { hexEscapes } from '#base/text/byte-escapes.ts';
import { inSingleQuotes } from '#base/text/shell-quote.ts';
import { bytesStart, textStart } from '#base/text/shorten.ts';

function isControl(text: string): boolean {
  for (let i = 0; i < text.length; i++) {
    const c = text.charCodeAt(i);
    if ((c < 0x20 && c !== 0x0a && c !== 0x09) || c === 0x7f) return true;
  }
  return false;
}

/** Browsers and Node have it, but this module compiles without the types of either. */
declare const TextDecoder: new (
  label: string,
  options: { fatal: boolean; ignoreBOM: boolean },
) => { decode: (bytes: Bytes) => string };

const DECODER = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/** Decodes bytes as text. Returns undefined if they are not UTF-8. */
export function decodeText(bytes: Bytes): string | undefined {
  try {
    return DECODER.decode(bytes);
  } catch {
    return undefined;
  }
}

/** Like {@link decodeText}, but also returns undefined if the text contains control characters. */
export function decodePrintable(bytes: Bytes): string | undefined {
  const text = decodeText(bytes);
  return text === undefined || isControl(text) ? undefined : text;
}

const showText = (text: string): string =>
  isControl(text) ? text.replace(/\p{Cc}+/gu, hexEscapes) : text;

const showBinary = (bytes: Bytes): string =>
  Array.from(bytes, (b) =>
    b >= 0x20 && b < 0x7f ? String.fromCharCode(b) : `\\x${b.toString(16).padStart(2, '0')}`,
  ).join('');

/** Formats bytes as text. Control characters and unprintable binary data become `\xNN`. */
export function showBytes(bytes: Bytes): string {
  const text = decodeText(bytes);
  return text === undefined ? showBinary(bytes) : showText(text);
}

/** The code point after a cut shows whether the character before it is complete. */
export const LOOKAHEAD_BYTES = 4;

/** Decodes the characters in the first `max` bytes. Returns undefined if they are not UTF-8. */
export function decodeStart(bytes: Bytes, max: number): string | undefined {
  if (bytes.length <= max) return decodeText(bytes);
  const start = decodeText(bytesStart(bytes, max));
  if (start === undefined) return undefined;
  return textStart(decodeText(bytesStart(bytes, max + LOOKAHEAD_BYTES)) ?? start, start.length);
}

/** Formats up to `max` bytes on a single line for a list row. */
export function showLine(bytes: Bytes, max = 120): string {
  const start = decodeStart(bytes, max);
  const text = start === undefined ? showBinary(bytes.subarray(0, max)) : showText(start);
  return `${text.replaceAll('\n', '⏎')}${bytes.length > max ? '…' : ''}`;
}

const HEX_COLUMNS = 8;

/** Formats a hex dump with eight bytes per line. */
export function hexDump(bytes: Bytes): string {
  const lines: string[] = [];
  for (let at = 0; at < bytes.length; at += HEX_COLUMNS) {
    const row = bytes.subarray(at, at + HEX_COLUMNS);
    const hex = Array.from(row, (b) => b.toString(16).padStart(2, '0')).join(' ');
    const text = Array.from(row, (b) =>
      b >= 0x20 && b < 0x7f ? String.fromCharCode(b) : '.',
    ).join('');
    lines.push(`${at.toString(16).padStart(4, '0')}  ${hex.padEnd(HEX_COLUMNS * 3 - 1)}  ${text}`);
  }
  return lines.join('\n');
}

/** Deeper levels are not indented further, which keeps the output linear in the input. */
const INDENT_LEVELS_MAX = 100;
/** A string, an empty object or array, a punctuation mark, or a literal. */
const JSON_TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|\{\s*\}|\[\s*\]|[{}[\],:]|[^\s{}[\],:"]+/g;

/**
 * Indents a JSON object or array, and returns undefined for anything else. Only whitespace changes:
 * serializing the parsed value would round large integers and drop duplicate keys.
 */
export function prettyJson(bytes: Bytes): string | undefined {
  const text = decodePrintable(bytes);
  if (text === undefined || !/^\s*[[{]/.test(text)) return undefined;
  try {
    JSON.parse(text);
  } catch {
    return undefined;
  }
  let depth = 0;
  const newLine = (change: number): string =>
    `\n${'  '.repeat(Math.min((depth += change), INDENT_LEVELS_MAX))}`;
  return Array.from(text.matchAll(JSON_TOKEN), ([token]) => {
    if (token === '{' || token === '[') return token + newLine(1);
    if (token === '}' || token === ']') return newLine(-1) + token;
    if (token === ',') return token + newLine(0);
    if (token === ':') return ': ';
    return token.startsWith('"') ? token : token.replace(/\s+/, '');
  }).join('');
}

/** Converts bytes to a string for use as a map key, not for display. */
export const byteId = (bytes: Bytes): string => fromLatin1(bytes, 0, bytes.length);

/** Raw bytes, and characters that are invisible or easily lost when a command is copied. */
const HIDDEN = /(?![ \n\t])[\p{Cc}\p{Cf}\p{Cs}\p{Z}]/u;

/**
 * Quotes bytes as one shell word. A shell cannot pass a NUL in an argument; `key-commands.ts`
 * handles that case.
 */
export function shellWord(bytes: Bytes): string {
  const text = decodeLossless(bytes);
  if (HIDDEN.test(text)) return `$'${text.replace(/[^ -~]+|['\\]/g, hexEscapes)}'`;
  return /^[A-Za-z0-9_./:@%+=,-]+$/.test(text) ? text : inSingleQuotes(text);
}

/** Returns whether the range covers exactly the keys with prefix `key`. */
export function isPrefix(key: Bytes, rangeEnd: Bytes): boolean {
  return key.length > 0 && equalBytes(rangeEnd, prefixEnd(key));
}
