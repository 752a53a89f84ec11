/** Standard padded base64, matching the output and errors of Go's encoding/base64. */

import type { Bytes } from '#base/bytes.ts';

const ALPHABET = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';
const DIGITS: ReadonlyMap<string, number> = new Map(Array.from(ALPHABET, (c, i) => [c, i]));
/** Lookup tables by character code, for long inputs. */
const CODES = Uint8Array.from(ALPHABET, (c) => c.charCodeAt(0));
const VALUES = new Int8Array(128).fill(-1);
for (const [value, code] of CODES.entries()) VALUES[code] = value;
const PAD = 61;
/** Character codes converted per call, safely below the argument limit. */
const PIECE = 8192;

export function base64(bytes: Bytes): string {
  const codes = new Uint8Array(Math.ceil(bytes.length / 3) * 4);
  for (let i = 0, at = 0; i < bytes.length; i += 3) {
    const n = ((bytes[i] ?? 0) << 16) | ((bytes[i + 1] ?? 0) << 8) | (bytes[i + 2] ?? 0);
    const left = bytes.length - i;
    codes[at++] = CODES[n >> 18] ?? PAD;
    codes[at++] = CODES[(n >> 12) & 63] ?? PAD;
    codes[at++] = left > 1 ? (CODES[(n >> 6) & 63] ?? PAD) : PAD;
    codes[at++] = left > 2 ? (CODES[n & 63] ?? PAD) : PAD;
  }
  let out = '';
  // Much faster than spreading the array.
  for (let at = 0; at < codes.length; at += PIECE)
    out += String(Reflect.apply(String.fromCharCode, undefined, codes.subarray(at, at + PIECE)));
  return out;
}

export type Base64Result =
  | { readonly type: 'ok'; readonly bytes: Bytes }
  | { readonly type: 'error'; readonly message: string };

/** Decodes base64, skipping line breaks. Error offsets match Go's. */
export function fromBase64(text: string): Base64Result {
  return decodeFast(text) ?? decodeStrict(text);
}

const valueAt = (text: string, at: number): number => VALUES[text.charCodeAt(at)] ?? -1;

/**
 * Decodes valid input without line breaks, the common case, many times faster. Returns undefined
 * for any other input.
 */
function decodeFast(text: string): Base64Result | undefined {
  const { length } = text;
  if (length % 4 !== 0) return undefined;
  const padding = text.endsWith('==') ? 2 : text.endsWith('=') ? 1 : 0;
  const bytes = new Uint8Array((length / 4) * 3 - padding);
  const end = length - padding;
  for (let i = 0, at = 0; i < length; i += 4) {
    const c = i + 2 < end ? valueAt(text, i + 2) : 0;
    const d = i + 3 < end ? valueAt(text, i + 3) : 0;
    const n = (valueAt(text, i) << 18) | (valueAt(text, i + 1) << 12) | (c << 6) | d;
    if (n < 0) return undefined;
    // Padding bytes fall past the end of the array, where writes are ignored.
    bytes[at++] = n >> 16;
    bytes[at++] = n >> 8;
    bytes[at++] = n;
  }
  return { type: 'ok', bytes };
}

function decodeStrict(text: string): Base64Result {
  const corrupt = (at: number): Base64Result => ({
    type: 'error',
    message: `illegal base64 data at input byte ${at}`,
  });
  const out: number[] = [];
  let at = 0;
  const skipBreaks = (): void => {
    while (text[at] === '\n' || text[at] === '\r') at++;
  };
  for (;;) {
    let bits = 0;
    let count = 0;
    for (; count < 4; count++) {
      skipBreaks();
      const ch = text[at];
      if (ch === undefined) {
        if (count === 0) return { type: 'ok', bytes: Uint8Array.from(out) };
        return corrupt(at - count);
      }
      at++;
      const digit = DIGITS.get(ch);
      if (digit !== undefined) {
        bits = bits * 64 + digit;
        continue;
      }
      if (ch !== '=' || count < 2) return corrupt(at - 1);
      skipBreaks();
      if (count === 2) {
        if (at === text.length) return corrupt(text.length);
        if (text[at] !== '=') return corrupt(at - 1);
        at++;
        skipBreaks();
      }
      if (at < text.length) return corrupt(at);
      out.push(count === 2 ? bits >> 4 : bits >> 10);
      if (count === 3) out.push((bits >> 2) & 255);
      return { type: 'ok', bytes: Uint8Array.from(out) };
    }
    out.push((bits >> 16) & 255, (bits >> 8) & 255, bits & 255);
  }
}
