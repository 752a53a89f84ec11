/**
 * Byte strings: comparison in etcd's order, hex, UTF-8, concatenation. The engine has no TextEncoder, so UTF-8 is here.
 */

export type Bytes = Uint8Array<ArrayBufferLike>;

export const EMPTY_BYTES: Bytes = new Uint8Array(0);

/** Lexicographic order of unsigned bytes, shorter first on a tie: negative, 0 or positive. */
export function compareBytes(a: Bytes, b: Bytes): number {
  const n = Math.min(a.length, b.length);
  for (let i = 0; i < n; i++) {
    const d = (a[i] ?? 0) - (b[i] ?? 0);
    if (d !== 0) return d;
  }
  return a.length - b.length;
}

export const equalBytes = (a: Bytes, b: Bytes): boolean =>
  a.length === b.length && compareBytes(a, b) === 0;

/** V8 keeps arrays up to this size in the JavaScript heap. A view of one moves it out, which costs more than a copy. */
const IN_HEAP_BYTES_MAX = 64;

/** The bytes in [from, to), to be read only: a view or a copy, whichever is cheaper. */
export const partOf = (bytes: Bytes, from: number, to: number): Bytes =>
  bytes.length <= IN_HEAP_BYTES_MAX ? bytes.slice(from, to) : bytes.subarray(from, to);

export function concatBytes(parts: readonly Bytes[]): Bytes {
  let length = 0;
  for (const p of parts) length += p.length;
  const out = new Uint8Array(length);
  let at = 0;
  for (const p of parts) {
    out.set(p, at);
    at += p.length;
  }
  return out;
}

const HEX = Array.from({ length: 256 }, (_, i) => i.toString(16).padStart(2, '0'));

/** Lower-case hex, two digits a byte. */
export function toHex(bytes: Bytes): string {
  let s = '';
  for (const b of bytes) s += HEX[b] ?? '';
  return s;
}

/** Encodes text as UTF-8; a lone surrogate becomes U+FFFD, as TextEncoder does. */
export const utf8 = (text: string): Bytes => encoded(text, false);

/** Decodes UTF-8; every malformed byte becomes U+FFFD. */
export const fromUtf8 = (bytes: Bytes): string => decoded(bytes, false);

/** The same of the bytes in [from, to). ASCII, which nearly all is, needs no view of them. */
export function fromUtf8Between(bytes: Bytes, from: number, to: number): string {
  for (let i = from; i < to; i++)
    if ((bytes[i] ?? 0) >= 0x80) return fromUtf8(bytes.subarray(from, to));
  return fromLatin1(bytes, from, to);
}

/** Lists of arguments by their length, used again: spreading a typed array takes several times as long. */
const UNITS: number[][] = [];
const UNITS_MAX = 256;

/** The bytes in [from, to) as one UTF-16 unit each. */
export function fromLatin1(bytes: Bytes, from: number, to: number): string {
  let text = '';
  for (let at = from; at < to; at += UNITS_MAX) {
    const length = Math.min(to - at, UNITS_MAX);
    const units = (UNITS[length] ??= Array.from({ length }, () => 0));
    for (let i = 0; i < length; i++) units[i] = bytes[at + i] ?? 0;
    text += String.fromCharCode.apply(null, units);
  }
  return text;
}

/**
 * Bytes as a text that {@link bytesOfText} makes the same bytes of. One that belongs to no character is kept as the
 * lone surrogate U+DC80..U+DCFF, which no UTF-8 can name: what people pipe, quote and store need not be text.
 */
export const textOfBytes = (bytes: Bytes): string => decoded(bytes, true);

/** The bytes of a text of {@link textOfBytes}; any other text as UTF-8. */
export const bytesOfText = (text: string): Bytes => encoded(text, true);

/** A value may have megabytes: no list of its bytes is made first. */
function encoded(text: string, hasBytes: boolean): Bytes {
  const out = new Uint8Array(text.length);
  for (let i = 0; i < text.length; i++) {
    const c = text.charCodeAt(i);
    if (c >= 0x80) return encodedBeyondAscii(text, hasBytes);
    out[i] = c;
  }
  return out;
}

function encodedBeyondAscii(text: string, hasBytes: boolean): Bytes {
  // A unit of UTF-16 takes three bytes at most, two of them together four.
  const out = new Uint8Array(3 * text.length);
  let size = 0;
  for (const ch of text) {
    let c = ch.codePointAt(0) ?? 0;
    if (hasBytes && c >= 0xdc80 && c <= 0xdcff) {
      out[size++] = c - BYTE;
      continue;
    }
    if (c >= 0xd800 && c <= 0xdfff) c = 0xfffd;
    if (c < 0x80) out[size++] = c;
    else {
      if (c < 0x800) out[size++] = 0xc0 | (c >> 6);
      else {
        if (c < 0x10000) out[size++] = 0xe0 | (c >> 12);
        else {
          out[size++] = 0xf0 | (c >> 18);
          out[size++] = 0x80 | ((c >> 12) & 63);
        }
        out[size++] = 0x80 | ((c >> 6) & 63);
      }
      out[size++] = 0x80 | (c & 63);
    }
  }
  return out.slice(0, size);
}

/** Where the surrogates begin that stand for single bytes. */
const BYTE = 0xdc00;

/** @param keeps a malformed byte stands for itself, and not for U+FFFD */
function decoded(bytes: Bytes, keeps: boolean): string {
  if (bytes.length > TEXT_UNITS) return decodedLong(bytes, keeps);
  let s = '';
  for (let i = 0; i < bytes.length;) {
    const b = bytes[i] ?? 0;
    const c = b < 0x80 ? b : codePointAt(bytes, i);
    s += String.fromCodePoint(c >= 0 ? c : keeps ? BYTE + b : 0xfffd);
    i += sizeOf(c);
  }
  return s;
}

/** Units of UTF-16 that become text at once: as many arguments as every engine takes. */
const TEXT_UNITS = 8192;

/**
 * The same of a file, which has megabytes: text that grows by single letters takes a hundred times as long there, and
 * less in short ones.
 */
function decodedLong(bytes: Bytes, keeps: boolean): string {
  const units = new Uint16Array(TEXT_UNITS);
  // Reflect does not say what a function gives.
  const text = (): string =>
    Reflect.apply(String.fromCharCode, undefined, units.subarray(0, size)) as string;
  let s = '';
  let size = 0;
  for (let i = 0; i < bytes.length;) {
    if (size >= TEXT_UNITS - 1) {
      s += text();
      size = 0;
    }
    const b = bytes[i] ?? 0;
    const c = b < 0x80 ? b : codePointAt(bytes, i);
    if (c >= 0x10000) {
      units[size++] = 0xd7c0 + (c >> 10);
      units[size++] = 0xdc00 | (c & 0x3ff);
    } else units[size++] = c >= 0 ? c : keeps ? BYTE + b : 0xfffd;
    i += sizeOf(c);
  }
  return s + text();
}

/** Bytes of a character in UTF-8; one for a malformed byte, -1. */
const sizeOf = (c: number): number => (c < 0x80 ? 1 : c < 0x800 ? 2 : c < 0x10000 ? 3 : 4);

/** The character whose bytes begin at `i`, the first of them no ASCII; -1 where they are malformed. */
function codePointAt(bytes: Bytes, i: number): number {
  const b = bytes[i] ?? 0;
  const extra =
    b >= 0xc2 && b < 0xe0 ? 1 : b >= 0xe0 && b < 0xf0 ? 2 : b >= 0xf0 && b < 0xf5 ? 3 : -1;
  if (extra < 0 || i + extra >= bytes.length) return -1;
  let c = extra === 1 ? b & 31 : extra === 2 ? b & 15 : b & 7;
  for (let k = 1; k <= extra; k++) {
    const n = bytes[i + k] ?? 0;
    if ((n & 0xc0) !== 0x80) return -1;
    c = (c << 6) | (n & 63);
  }
  const isWrong =
    (extra === 2 && (c < 0x800 || (c >= 0xd800 && c <= 0xdfff))) ||
    (extra === 3 && (c < 0x10000 || c > 0x10ffff));
  return isWrong ? -1 : c;
}
