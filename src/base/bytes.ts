/**
 * Byte string utilities: comparison in etcd's order, hex, UTF-8 and concatenation. UTF-8 is
 * implemented here because the engine has no TextEncoder.
 */

export type Bytes = Uint8Array<ArrayBufferLike>;

export const EMPTY_BYTES: Bytes = new Uint8Array(0);

/**
 * Compares unsigned bytes lexicographically, with a prefix sorting first. Returns a negative
 * number, 0 or a positive number.
 */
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

/**
 * V8 keeps arrays up to this size on the JavaScript heap. Creating a view moves one off the heap,
 * which costs more than a copy.
 */
export const IN_HEAP_BYTES_MAX = 64;

/** From this size on, reading four bytes at a time pays for the creation of a DataView. */
export const WORDWISE_BYTES_MIN = 1024;

/**
 * Returns the bytes in [from, to) as a view or a copy, whichever is cheaper. The result must not be
 * modified.
 */
export const partOf = (bytes: Bytes, from: number, to: number): Bytes =>
  bytes.length <= IN_HEAP_BYTES_MAX ? bytes.slice(from, to) : bytes.subarray(from, to);

export function concatBytes(parts: readonly Bytes[]): Uint8Array<ArrayBuffer> {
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

/** Formats bytes as lowercase hex, two digits per byte. */
export function toHex(bytes: Bytes): string {
  let s = '';
  for (const b of bytes) s += HEX[b] ?? '';
  return s;
}

/** Encodes text as UTF-8. A lone surrogate becomes U+FFFD, as with TextEncoder. */
export const utf8 = (text: string): Bytes => encoded(text, false);

/** Decodes UTF-8. Each malformed byte becomes U+FFFD. */
export const fromUtf8 = (bytes: Bytes): string => decoded(bytes, false);

/** Decodes the bytes in [from, to) as UTF-8. The common ASCII case avoids creating a view. */
export function fromUtf8Between(bytes: Bytes, from: number, to: number): string {
  for (let i = from; i < to; i++)
    if ((bytes[i] ?? 0) >= 0x80) return fromUtf8(bytes.subarray(from, to));
  return fromLatin1(bytes, from, to);
}

/** Reusable argument arrays, by length. Spreading a typed array is several times slower. */
const UNITS: number[][] = [];
const UNITS_MAX = 256;

/** Decodes the bytes in [from, to) as one UTF-16 code unit each. */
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
 * Decodes bytes losslessly, so that {@link encodeLossless} restores them. Piped, quoted and stored
 * data need not be text, so each malformed byte becomes a lone surrogate in U+DC80..U+DCFF, which
 * valid UTF-8 cannot produce.
 */
export const decodeLossless = (bytes: Bytes): string => decoded(bytes, true);

/** Reverses {@link decodeLossless}. Any other text is encoded as UTF-8. */
export const encodeLossless = (text: string): Bytes => encoded(text, true);

/** Encodes text directly into a typed array, since values can be megabytes long. */
function encoded(text: string, hasBytes: boolean): Bytes {
  const out = new Uint8Array(text.length);
  for (let i = 0; i < text.length; i++) {
    const c = text.charCodeAt(i);
    if (c >= 0x80) return encodedBeyondAscii(text, hasBytes);
    out[i] = c;
  }
  return out;
}

/** A UTF-16 code unit takes at most three bytes, and a surrogate pair takes four. */
export const UTF8_BYTES_PER_UNIT = 3;

function encodedBeyondAscii(text: string, hasBytes: boolean): Bytes {
  const out = new Uint8Array(UTF8_BYTES_PER_UNIT * text.length);
  return out.slice(0, writeUtf8(text, out, 0, hasBytes));
}

/** Encodes text into a buffer that has enough room after `from`, and returns the end offset. */
export function writeUtf8(text: string, out: Uint8Array, from: number, hasBytes = false): number {
  let size = from;
  for (let i = 0; i < text.length; i++) {
    let c = text.codePointAt(i) ?? 0;
    if (c > 0xffff) i++;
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
  return size;
}

/** Base of the surrogates that represent single bytes. */
const BYTE = 0xdc00;

/** @param keeps whether to preserve malformed bytes instead of replacing them with U+FFFD */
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

/** Number of UTF-16 code units converted at once, within every engine's argument limit. */
const TEXT_UNITS = 8192;

/**
 * Decodes large inputs in chunks. Appending one character at a time is faster for short inputs, but
 * a hundred times slower for megabytes.
 */
function decodedLong(bytes: Bytes, keeps: boolean): string {
  const units = new Uint16Array(TEXT_UNITS);
  // Reflect.apply does not infer the return type.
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

/** Returns a code point's length in UTF-8, or 1 for a malformed byte (-1). */
const sizeOf = (c: number): number => (c < 0x80 ? 1 : c < 0x800 ? 2 : c < 0x10000 ? 3 : 4);

/** Decodes the non-ASCII code point that starts at `i`. Returns -1 if it is malformed. */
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

/** Returns the range end for a key prefix, or `\0` (unbounded) if no key sorts after it. */
export function prefixEnd(prefix: Bytes): Bytes {
  const last = prefix.findLastIndex((byte) => byte < 0xff);
  if (last === -1) return Uint8Array.of(0);
  return Uint8Array.from(prefix.subarray(0, last + 1), (byte, i) => (i === last ? byte + 1 : byte));
}
