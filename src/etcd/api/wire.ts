/**
 * Protobuf wire format for the generated codecs in `gen/`. We do not use a library because engine
 * layers have no TextEncoder, 64-bit fields are always bigints, and this is a member's hottest code
 * (measured: see wire.test.ts). Supports varints, including 64-bit ones, and length-delimited
 * fields. Fixed-width fields are only skipped.
 */

import { concatBytes, fromUtf8, IN_HEAP_BYTES_MAX, utf8, type Bytes } from '#base/bytes.ts';

/** Thrown when bytes do not decode as the expected message. */
export class WireError extends Error {
  override readonly name = 'WireError';
}

const tooLarge = (field: string, type: string): WireError =>
  new WireError(`value provided for field ${field} of type ${type} too large`);

/**
 * Codec for one message type. Omitted fields take their zero value: 0n, '', false, empty bytes, an
 * empty array or undefined.
 */
export interface MessageCodec<T> {
  create(fields?: Partial<T>): T;
  encode(message: T, writer?: BinaryWriter): BinaryWriter;
  /** @throws WireError on malformed input */
  decode(input: BinaryReader | Uint8Array, length?: number): T;
}

/** A message under construction. */
export type Draft<T> = { -readonly [K in keyof T]: T[K] extends readonly (infer U)[] ? U[] : T[K] };

/**
 * Scratch space for splitting 64-bit integers into halves, because every bigint operation
 * allocates.
 */
const WIDE = new DataView(new ArrayBuffer(8));
/** Bytes reserved for a nested message's length prefix. The body is shifted if more are needed. */
const FORK_PREFIX = 1;
const EMPTY = new Uint8Array(0);
/**
 * Maximum nesting depth. etcd's Go decoder has no limit, but malicious input must not overflow the
 * stack.
 */
export const DEPTH_MAX = 100;

/** Reusable buffers. Allocating one per message costs more than the encoding itself. */
const POOL: Uint8Array<ArrayBuffer>[] = [];
const POOL_MAX = 4;
const BUFFER_BYTES = 1024;
const POOLED_BYTES_MAX = 64 * 1024;
const BORROWED_BYTES_MIN = 1024;

/** A long field of a large message. It stays out of the buffer, so that it is copied only once. */
interface Borrowed {
  /** The offset in the buffer at which it belongs. */
  at: number;
  readonly value: Bytes;
}

const borrowedFrom = (fields: readonly Borrowed[], start: number): readonly Borrowed[] =>
  fields.slice(fields.findLastIndex(({ at }) => at < start) + 1);

/**
 * Growable output buffer with chainable methods. `finish` copies the bytes out and resets the
 * writer.
 */
export class BinaryWriter {
  #buffer = POOL.pop() ?? new Uint8Array(BUFFER_BYTES);
  #length = 0;
  #forks: number[] | undefined;
  #borrowed: Borrowed[] | undefined;

  #reserve(extra: number): void {
    const need = this.#length + extra;
    if (need <= this.#buffer.length) return;
    const bigger = new Uint8Array(Math.max(need, BUFFER_BYTES, this.#buffer.length * 2));
    bigger.set(this.#buffer.subarray(0, this.#length));
    this.#buffer = bigger;
  }

  /** Writes a signed or unsigned 64-bit varint from its two halves. */
  #varint(lower: number, upper = 0): void {
    const buffer = this.#buffer;
    let at = this.#length;
    let low = lower | 0;
    for (let high = upper | 0; high !== 0 || low >>> 7 !== 0; high >>>= 7) {
      buffer[at++] = (low & 127) | 128;
      low = (low >>> 7) | (high << 25);
    }
    buffer[at] = low;
    this.#length = at + 1;
  }

  uint32(value: number): this {
    this.#reserve(10);
    this.#varint(value, value / 2 ** 32);
    return this;
  }

  int32(value: number): this {
    return value >= 0 ? this.uint32(value) : this.int64(BigInt(value));
  }

  bool(value: boolean): this {
    return this.uint32(value ? 1 : 0);
  }

  uint64(value: bigint): this {
    this.#reserve(10);
    WIDE.setBigUint64(0, value);
    this.#varint(WIDE.getInt32(4), WIDE.getInt32(0));
    return this;
  }

  int64(value: bigint): this {
    return this.uint64(value);
  }

  /** @throws WireError if `value` is out of range */
  checkedUint64(value: bigint, field: string): this {
    if (BigInt.asUintN(64, value) !== value) throw tooLarge(field, 'uint64');
    return this.uint64(value);
  }

  /** @throws WireError if `value` is out of range */
  checkedInt64(value: bigint, field: string): this {
    if (BigInt.asIntN(64, value) !== value) throw tooLarge(field, 'int64');
    return this.uint64(value);
  }

  /** @param value must not change until the message is finished */
  bytes(value: Bytes): this {
    if (value.length >= BORROWED_BYTES_MIN && this.#length + value.length > POOLED_BYTES_MAX) {
      this.uint32(value.length);
      (this.#borrowed ??= []).push({ at: this.#length, value });
      return this;
    }
    this.#reserve(10 + value.length);
    this.#varint(value.length);
    this.#buffer.set(value, this.#length);
    this.#length += value.length;
    return this;
  }

  string(value: string): this {
    return this.bytes(utf8(value));
  }

  /** Starts a nested message. {@link join} ends it and writes its length prefix. */
  fork(): this {
    this.#reserve(FORK_PREFIX);
    this.#length += FORK_PREFIX;
    if (this.#forks === undefined) this.#forks = [this.#length];
    else this.#forks.push(this.#length);
    return this;
  }

  join(): this {
    const start = this.#forks?.pop();
    if (start === undefined) throw new WireError('join without fork');
    const buffered = this.#length - start;
    const inside = this.#borrowed && borrowedFrom(this.#borrowed, start);
    let size = buffered;
    if (inside !== undefined) for (const { value } of inside) size += value.length;
    let prefix = FORK_PREFIX;
    for (let v = size; v >= 128; v = Math.floor(v / 128)) prefix++;
    if (prefix > FORK_PREFIX) {
      this.#reserve(prefix);
      this.#buffer.copyWithin(start - FORK_PREFIX + prefix, start, this.#length);
      if (inside !== undefined) for (const field of inside) field.at += prefix - FORK_PREFIX;
    }
    this.#length = start - FORK_PREFIX;
    this.#varint(size);
    this.#length += buffered;
    return this;
  }

  /** Returns a copy of the encoded bytes. */
  finish(): Uint8Array<ArrayBuffer> {
    return this.#reset(this.#withBorrowed() ?? this.#buffer.slice(0, this.#length));
  }

  /** Like {@link finish}, but `copy` copies a short message. It must not keep the view. */
  finishWith(copy: (view: Bytes) => Bytes): Bytes {
    return this.#reset(this.#withBorrowed() ?? copy(this.#buffer.subarray(0, this.#length)));
  }

  /** Assembles the message. Returns undefined if all of it is in the buffer. */
  #withBorrowed(): Uint8Array<ArrayBuffer> | undefined {
    if (this.#borrowed === undefined) return undefined;
    const parts: Bytes[] = [];
    let from = 0;
    for (const { at, value } of this.#borrowed) {
      parts.push(this.#buffer.subarray(from, at), value);
      from = at;
    }
    parts.push(this.#buffer.subarray(from, this.#length));
    return concatBytes(parts);
  }

  #reset<T>(out: T): T {
    this.#borrowed = undefined;
    this.#length = 0;
    if (POOL.length < POOL_MAX && this.#buffer.length <= POOLED_BYTES_MAX) POOL.push(this.#buffer);
    this.#buffer = EMPTY;
    return out;
  }
}

/** Bounds-checked reader. */
export class BinaryReader {
  readonly #bytes: Bytes;
  readonly #byteFields: 'copy' | 'view';
  /** Length of the input in bytes. */
  readonly len: number;
  /** Offset of the next byte. */
  pos = 0;
  /** Current message nesting depth. */
  depth = 0;

  /**
   * @param byteFields how to return the byte fields of long input. A view saves an allocation,
   * but retains the whole input.
   */
  constructor(bytes: Bytes, byteFields: 'copy' | 'view' = 'copy') {
    this.#byteFields = byteFields;
    this.#bytes = bytes;
    this.len = bytes.length;
  }

  #byte(): number {
    const b = this.#bytes[this.pos];
    if (b === undefined) throw new WireError(`unexpected end at ${this.pos} of ${this.len} bytes`);
    this.pos++;
    return b;
  }

  /** Reads the low 32 bits of a varint as unsigned. */
  uint32(): number {
    let b = this.#byte();
    if (b < 128) return b;
    let value = b & 127;
    for (let shift = 7; shift < 70; shift += 7) {
      b = this.#byte();
      if (shift < 32) value |= (b & 127) << shift;
      if (b < 128) return value >>> 0;
    }
    throw new WireError(`varint too long at ${this.pos}`);
  }

  int32(): number {
    return this.uint32() | 0;
  }

  bool(): boolean {
    return this.uint64() !== 0n;
  }

  /** Reads the low 64 bits of a varint into {@link WIDE}. */
  #wide(): DataView {
    let low = 0;
    let high = 0;
    for (let shift = 0; shift < 70; shift += 7) {
      const b = this.#byte();
      if (shift < 32) low |= (b & 127) << shift;
      else high |= (b & 127) << (shift - 32);
      if (shift === 28) high = (b & 127) >> 4;
      if (b >= 128) continue;
      WIDE.setInt32(0, high);
      WIDE.setInt32(4, low);
      return WIDE;
    }
    throw new WireError(`varint too long at ${this.pos}`);
  }

  uint64(): bigint {
    return this.#wide().getBigUint64(0);
  }

  int64(): bigint {
    return this.#wide().getBigInt64(0);
  }

  #take(size: number): number {
    const at = this.pos;
    if (at + size > this.len) throw new WireError(`need ${size} bytes at ${at} of ${this.len}`);
    this.pos = at + size;
    return at;
  }

  bytes(): Uint8Array {
    const size = this.uint32();
    const at = this.#take(size);
    return this.len > IN_HEAP_BYTES_MAX && this.#byteFields === 'view'
      ? this.#bytes.subarray(at, at + size)
      : this.#bytes.slice(at, at + size);
  }

  string(): string {
    const size = this.uint32();
    const at = this.#take(size);
    return fromUtf8(this.#bytes.subarray(at, at + size));
  }

  /** Skips an unknown field. */
  skip(wireType: number): void {
    if (wireType === 0) this.uint64();
    else if (wireType === 1) this.#take(8);
    else if (wireType === 2) this.#take(this.uint32());
    else if (wireType === 5) this.#take(4);
    else throw new WireError(`wire type ${wireType} at ${this.pos}`);
  }
}
