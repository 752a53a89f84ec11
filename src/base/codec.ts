/**
 * Binary writer and reader for engine state, trace events and worker messages. The format is
 * little-endian, with varints for counters and length-prefixed bytes. Only reading past the end or
 * a malformed varint throws {@link DecodeError}.
 */

import {
  EMPTY_BYTES,
  fromUtf8Between,
  IN_HEAP_BYTES_MAX,
  UTF8_BYTES_PER_UNIT,
  writeUtf8,
  type Bytes,
} from '#base/bytes.ts';
import { crc32c } from '#base/crc32c.ts';

/** Stored or received bytes that do not match their format. */
export class DecodeError extends Error {
  override readonly name = 'DecodeError';
}

/**
 * Reads a format version. For fields added in later versions, the caller must supply the value that
 * older runs implicitly had.
 * @throws DecodeError if the version is not between `oldest` and `newest`
 */
export function readFormatVersion(
  r: Reader,
  what: string,
  { oldest, newest }: { readonly oldest: number; readonly newest: number },
): number {
  const form = r.u8();
  if (form < oldest || form > newest)
    throw new DecodeError(`${what}: form ${form}, this engine reads ${oldest} to ${newest}`);
  return form;
}

/**
 * Shared scratch space for fixed-width numbers. A DataView per reader or writer would usually cost
 * more than the encoding itself, because accessing a short array's buffer moves it off the
 * JavaScript heap.
 */
const FIXED_BYTES = new Uint8Array(8);
const FIXED = new DataView(FIXED_BYTES.buffer);

/** Up to this many bytes, a loop copies faster than `set`. */
const LOOP_BYTES_MAX = 16;

/** The room that a varint needs in a writer. A number from a request may have 64 bits. */
export const VARINT_BYTES_MAX = 10;

/** Returns the number of bytes in a varint. */
export function varintSize(value: number): number {
  let size = 1;
  for (let limit = 0x80; value >= limit; limit *= 0x80) size++;
  return size;
}

/** The smallest number whose varint has more than four bytes. */
const FOUR_GROUPS = 0x10_00_00_00;

/** A platform's own {@link writeUtf8}, which is faster for all but short text. */
export type NativeUtf8 = (text: string, out: Uint8Array, from: number) => number;
const NATIVE_UNITS_MIN = 64;

/** Appends values to a growing buffer. */
export class Writer {
  #buffer: Uint8Array<ArrayBuffer>;
  #capacity = 0;
  #length = 0;
  readonly #nativeUtf8: NativeUtf8 | undefined;

  constructor(capacity = 256, nativeUtf8?: NativeUtf8) {
    this.#nativeUtf8 = nativeUtf8;
    this.#buffer = new Uint8Array(capacity);
    this.#capacity = capacity;
  }

  get length(): number {
    return this.#length;
  }

  /** The number of bytes that can be appended before the buffer has to grow. */
  get room(): number {
    return this.#capacity - this.#length;
  }

  /** The written bytes, followed by unused space. It is replaced when it is full. */
  get buffer(): Bytes {
    return this.#buffer;
  }

  #reserve(more: number): void {
    if (this.#length + more > this.#capacity) this.#grow(more);
  }

  #grow(more: number): void {
    let capacity = this.#capacity * 2;
    while (capacity < this.#length + more) capacity *= 2;
    const next = new Uint8Array(capacity);
    next.set(this.#buffer);
    this.#buffer = next;
    this.#capacity = capacity;
  }

  /** Appends the first `width` bytes of {@link FIXED}. */
  #fixed(width: number): this {
    this.#reserve(width);
    const buffer = this.#buffer;
    const at = this.#length;
    for (let i = 0; i < width; i++) buffer[at + i] = FIXED_BYTES[i] ?? 0;
    this.#length = at + width;
    return this;
  }

  u8(value: number): this {
    this.#reserve(1);
    this.#buffer[this.#length++] = value;
    return this;
  }

  bool(value: boolean): this {
    return this.u8(value ? 1 : 0);
  }

  u32(value: number): this {
    FIXED.setUint32(0, value, true);
    return this.#fixed(4);
  }

  /** Overwrites a `u32` that was written at an earlier offset. */
  setU32(at: number, value: number): void {
    for (let i = 0; i < 4; i++) this.#buffer[at + i] = value >>> (8 * i);
  }

  f64(value: number): this {
    FIXED.setFloat64(0, value, true);
    return this.#fixed(8);
  }

  /** Writes an unsigned 64-bit integer. */
  u64(value: bigint): this {
    FIXED.setBigUint64(0, value, true);
    return this.#fixed(8);
  }

  /** Writes an integer in [0, 2^53). */
  varint(value: number): this {
    this.#reserve(VARINT_BYTES_MAX);
    const buffer = this.#buffer;
    let at = this.#length;
    let rest = value;
    // Event IDs are this large. Taking 28 bits at a time keeps the rest in integer arithmetic.
    for (; rest >= FOUR_GROUPS; rest = Math.floor(rest / FOUR_GROUPS)) {
      const low = rest & (FOUR_GROUPS - 1);
      buffer[at] = low | 0x80;
      buffer[at + 1] = (low >> 7) | 0x80;
      buffer[at + 2] = (low >> 14) | 0x80;
      buffer[at + 3] = (low >> 21) | 0x80;
      at += 4;
    }
    let v = rest | 0;
    for (; v >= 0x80; v >>= 7) buffer[at++] = v | 0x80;
    buffer[at] = v;
    this.#length = at + 1;
    return this;
  }

  /**
   * Starts length-prefixed bytes that are written in place.
   * @returns the offset to pass to {@link endBytes}
   */
  beginBytes(): number {
    return this.u8(0).#length;
  }

  endBytes(start: number): void {
    const size = this.#length - start;
    if (size < 0x80) {
      this.#buffer[start - 1] = size;
      return;
    }
    let more = 0;
    for (let v = size; v >= 0x80; v >>>= 7) more++;
    this.#reserve(more);
    this.#buffer.copyWithin(start + more, start, start + size);
    this.#length = start - 1;
    this.varint(size);
    this.#length += size;
  }

  /** Writes length-prefixed bytes. */
  bytes(value: Bytes): this {
    this.varint(value.length);
    return this.raw(value);
  }

  /** Writes bytes without a length prefix. */
  raw(value: Bytes): this {
    const { length } = value;
    this.#reserve(length);
    const buffer = this.#buffer;
    const at = this.#length;
    if (length > LOOP_BYTES_MAX) buffer.set(value, at);
    else for (let i = 0; i < length; i++) buffer[at + i] = value[i] ?? 0;
    this.#length = at + length;
    return this;
  }

  text(value: string): this {
    const n = value.length;
    if (n >= NATIVE_UNITS_MIN && this.#nativeUtf8 !== undefined)
      return this.#textWith(this.#nativeUtf8, value);
    const before = this.#length;
    // ASCII strings, by far the most common, need no intermediate array.
    this.varint(n).#reserve(n);
    const buffer = this.#buffer;
    const start = this.#length;
    for (let i = 0; i < n; i++) {
      const code = value.charCodeAt(i);
      if (code >= 0x80) {
        this.#length = before;
        return this.#textWith(writeUtf8, value);
      }
      buffer[start + i] = code;
    }
    this.#length = start + n;
    return this;
  }

  #textWith(encode: NativeUtf8, value: string): this {
    const start = this.beginBytes();
    this.#reserve(UTF8_BYTES_PER_UNIT * value.length);
    this.#length = encode(value, this.#buffer, start);
    this.endBytes(start);
    return this;
  }

  /** Returns a copy of the written bytes. */
  finish(): Uint8Array<ArrayBuffer> {
    return this.#buffer.slice(0, this.#length);
  }

  /** Discards the contents but keeps the buffer. */
  reset(): void {
    this.#length = 0;
  }

  /** Returns a view of the bytes from `from` on, valid until the next reset. */
  view(from = 0): Uint8Array<ArrayBuffer> {
    return this.#buffer.subarray(from, this.#length);
  }

  /**
   * Returns the CRC-32C of the bytes from `from` on.
   * @param previous the CRC of the preceding data
   */
  crc(previous: number, from = 0): number {
    return crc32c(this.#buffer, previous, from, this.#length);
  }
}

/**
 * A writer reused across {@link encodeWith} calls, since a new buffer costs more than most
 * encodings.
 */
let idle: Writer | undefined;
/** Enough for a Raft message with the largest request that etcd accepts by default. */
const IDLE_BYTES_MAX = 2 * 1024 * 1024;

/** Encodes one value with the given write function. */
export function encodeWith<T>(
  write: (w: Writer, value: T) => void,
  value: T,
): Uint8Array<ArrayBuffer> {
  const w = idle ?? new Writer();
  idle = undefined; // `write` may call this function recursively.
  w.reset();
  write(w, value);
  if (w.length <= IDLE_BYTES_MAX) idle = w;
  return w.finish();
}

const KEPT_SHARE_MIN = 7 / 8;

/** Reads values written by {@link Writer}. */
export class Reader {
  readonly #bytes: Bytes;
  readonly #length: number = 0;
  #at = 0;

  constructor(bytes: Bytes) {
    this.#bytes = bytes;
    this.#length = bytes.length;
  }

  get source(): Bytes {
    return this.#bytes;
  }

  get offset(): number {
    return this.#at;
  }

  get done(): boolean {
    return this.#at >= this.#length;
  }

  /**
   * Skips `n` bytes.
   * @returns their start offset
   */
  skip(n: number): number {
    const at = this.#at;
    if (n < 0 || at + n > this.#length) this.#lack(n);
    this.#at = at + n;
    return at;
  }

  #lack(n: number): never {
    throw new DecodeError(`need ${n} bytes at offset ${this.#at}, have ${this.#length - this.#at}`);
  }

  /** Copies the next bytes into {@link FIXED}. */
  #fixed(width: number): DataView {
    const bytes = this.#bytes;
    const at = this.skip(width);
    for (let i = 0; i < width; i++) FIXED_BYTES[i] = bytes[at + i] ?? 0;
    return FIXED;
  }

  u8(): number {
    return this.#bytes[this.skip(1)] ?? 0;
  }

  bool(): boolean {
    return this.u8() !== 0;
  }

  u32(): number {
    return this.#fixed(4).getUint32(0, true);
  }

  f64(): number {
    return this.#fixed(8).getFloat64(0, true);
  }

  u64(): bigint {
    return this.#fixed(8).getBigUint64(0, true);
  }

  varint(): number {
    const bytes = this.#bytes;
    let value = 0;
    let scale = 1;
    for (let i = 0; i < 8; i++) {
      const b = bytes[this.#at] ?? this.#lack(1);
      this.#at++;
      value += (b & 0x7f) * scale;
      if (b < 0x80) {
        if (value > Number.MAX_SAFE_INTEGER)
          throw new DecodeError(`varint beyond 2^53 at offset ${this.#at}`);
        return value;
      }
      scale *= 0x80;
    }
    throw new DecodeError(`varint too long at offset ${this.#at}`);
  }

  skipVarints(count: number): void {
    const bytes = this.#bytes;
    let at = this.#at;
    for (let left = count; left > 0; at++) if ((bytes[at] ?? 0) < 0x80) left--;
    this.skip(at - this.#at);
  }

  /** Reads length-prefixed bytes as a view into the source. */
  bytes(): Bytes {
    return this.raw(this.varint());
  }

  /** Reads length-prefixed bytes as a copy that can outlive the source. */
  copy(): Bytes {
    const n = this.varint();
    return n === 0 ? EMPTY_BYTES : this.#bytes.slice(this.skip(n), this.#at);
  }

  /**
   * Returns the bytes that were read since an earlier offset, for keeping. They are copied unless
   * they nearly fill the source's buffer, so that buffer must never be overwritten.
   */
  keepSince(offset: number): Bytes {
    const bytes = this.#bytes;
    const size = this.#at - offset;
    return size > IN_HEAP_BYTES_MAX && size >= KEPT_SHARE_MIN * bytes.buffer.byteLength
      ? bytes.subarray(offset, this.#at)
      : bytes.slice(offset, this.#at);
  }

  /** Reads length-prefixed bytes for keeping, like {@link keepSince}. */
  keep(): Bytes {
    return this.keepSince(this.skip(this.varint()));
  }

  raw(n: number): Bytes {
    if (n === 0) return EMPTY_BYTES;
    const at = this.skip(n);
    return this.#bytes.subarray(at, at + n);
  }

  text(): string {
    return fromUtf8Between(this.#bytes, this.skip(this.varint()), this.#at);
  }
}
