/**
 * The subset of the protobuf wire format needed for configuration changes: varints and
 * length-delimited fields.
 */

import type { Bytes } from '#base/bytes.ts';
import { DecodeError, Reader, Writer } from '#base/codec.ts';

const U64_MAX = 2n ** 64n - 1n;

/** Writes fields in call order, including zero values. */
export class ProtoWriter {
  readonly #out = new Writer(32);

  uint64(field: number, value: bigint): this {
    this.#out.varint(field * 8);
    let v = value;
    for (; v >= 0x80n; v >>= 7n) this.#out.u8(Number(v & 0x7fn) | 0x80);
    this.#out.u8(Number(v));
    return this;
  }

  bytes(field: number, value: Bytes): this {
    this.#out.varint(field * 8 + 2).bytes(value);
    return this;
  }

  finish(): Bytes {
    return this.#out.finish();
  }
}

/**
 * Iterates over a message's fields: call `next`, then one of the read methods. All throw
 * DecodeError on malformed input.
 */
export class ProtoReader {
  readonly #in: Reader;
  #field = 0;
  #wire = 0;

  constructor(bytes: Bytes) {
    this.#in = new Reader(bytes);
  }

  /** The current field number. */
  get field(): number {
    return this.#field;
  }

  /** Advances to the next field. Returns false at the end. */
  next(): boolean {
    if (this.#in.done) return false;
    const tag = this.#in.varint();
    this.#field = Math.floor(tag / 8);
    this.#wire = tag % 8;
    if (this.#field === 0) throw new DecodeError(`field number 0 at offset ${this.#in.offset}`);
    return true;
  }

  #expect(wire: number): void {
    if (this.#wire !== wire)
      throw new DecodeError(`field ${this.#field} has wire type ${this.#wire}, expected ${wire}`);
  }

  uint64(): bigint {
    this.#expect(0);
    let value = 0n;
    for (let shift = 0n; shift < 70n; shift += 7n) {
      const b = this.#in.u8();
      value |= BigInt(b & 0x7f) << shift;
      if (b < 0x80) {
        if (value > U64_MAX) throw new DecodeError(`varint beyond 2^64 in field ${this.#field}`);
        return value;
      }
    }
    throw new DecodeError(`varint too long in field ${this.#field}`);
  }

  bytes(): Bytes {
    this.#expect(2);
    return this.#in.bytes();
  }

  /** Reads an enum whose values are indexes into `names`. */
  oneOf<T>(names: readonly T[]): T {
    const value = this.uint64();
    const name = value < BigInt(names.length) ? names[Number(value)] : undefined;
    if (name === undefined)
      throw new DecodeError(`field ${this.#field} has unknown value ${value}`);
    return name;
  }

  /** Skips an unknown field. */
  skip(): void {
    if (this.#wire === 0) this.uint64();
    else if (this.#wire === 1) this.#in.raw(8);
    else if (this.#wire === 2) this.#in.bytes();
    else if (this.#wire === 5) this.#in.raw(4);
    else throw new DecodeError(`field ${this.#field} has unknown wire type ${this.#wire}`);
  }
}
