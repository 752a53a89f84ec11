/**
 * One deterministic encoding for plain data: null, undefined, booleans, numbers, bigints, strings,
 * byte arrays, arrays and objects with string keys (kept in insertion order). Used for checkpoints
 * of actors whose state is plain data.
 */

import { AssertionError } from '#base/assert.ts';
import type { Bytes } from '#base/bytes.ts';
import { DecodeError, encodeWith, Reader, type Writer } from '#base/codec.ts';

/** Data that {@link encodePlain} can carry. */
export type Serializable =
  | null
  | undefined
  | boolean
  | number
  | bigint
  | string
  | Bytes
  | readonly Serializable[]
  | { readonly [key: string]: Serializable };

/**
 * The structure of `T`, with `never` in place of anything that cannot be encoded. Interfaces have
 * no index signature, so they are not assignable to {@link Serializable} even if all their fields
 * are. A parameter of type `T & SerializableShape<T>` checks them field by field instead.
 */
export type SerializableShape<T> = T extends Serializable
  ? T
  : T extends symbol | ((...args: never[]) => unknown)
    ? never
    : { [K in keyof T]: SerializableShape<T[K]> };

/** Widens a value to {@link Serializable}. Fails to compile if a field cannot be encoded. */
export const asSerializable = <T>(value: T & SerializableShape<T>): Serializable => value;

/**
 * Restores the type that a value had before it was widened or encoded. Nothing is checked at run
 * time, so use this only for data that the playground wrote as a `T`, and validate anything else.
 */
export const fromSerializable = <T>(value: Serializable): T => value as T;

/**
 * Equivalent to `{ ...base, ...more }`, for hot paths. V8 11 keeps creating new hidden classes for
 * literals that start with a spread, which slows down both creation and access.
 */
export const extended = <Base extends object, More extends object>(
  base: Base,
  more: More,
): Base & More => Object.assign({}, base, more);

/** Returns whether a serializable value is a keyed object. */
export const isPlainRecord = (
  value: Serializable,
): value is Readonly<Record<string, Serializable>> =>
  typeof value === 'object' &&
  value !== null &&
  !Array.isArray(value) &&
  !(value instanceof Uint8Array);

const TAG = {
  null: 0,
  undefined: 1,
  false: 2,
  true: 3,
  uint: 4,
  float: 5,
  bigint: 6,
  negativeBigint: 7,
  text: 8,
  bytes: 9,
  array: 10,
  object: 11,
  units: 12,
} as const;
const DEPTH_MAX = 64;
const SURROGATE = /[\ud800-\udfff]/;
const LONE_SURROGATE = /\p{Surrogate}/u;

function writeBigint(w: Writer, tag: number, magnitude: bigint): void {
  w.u8(tag).text(magnitude.toString(16));
}

/**
 * Writes a string. UTF-8 cannot encode lone surrogates, which represent invalid bytes in v2 API
 * strings.
 */
function writeText(w: Writer, text: string): void {
  // The first test is many times faster.
  if (!SURROGATE.test(text) || !LONE_SURROGATE.test(text)) {
    w.u8(TAG.text).text(text);
    return;
  }
  w.u8(TAG.units).varint(text.length);
  for (let i = 0; i < text.length; i++) w.varint(text.charCodeAt(i));
}

/** Appends the bytes of {@link encodePlain}. */
export function writePlain(w: Writer, value: Serializable, depth = 0): void {
  if (depth > DEPTH_MAX) throw new AssertionError(`plain data nested deeper than ${DEPTH_MAX}`);
  if (value === null) w.u8(TAG.null);
  else if (value === undefined) w.u8(TAG.undefined);
  else if (typeof value === 'boolean') w.u8(value ? TAG.true : TAG.false);
  else if (typeof value === 'number') {
    if (Number.isSafeInteger(value) && value >= 0 && !Object.is(value, -0))
      w.u8(TAG.uint).varint(value);
    else w.u8(TAG.float).f64(value);
  } else if (typeof value === 'bigint') {
    if (value >= 0n) writeBigint(w, TAG.bigint, value);
    else writeBigint(w, TAG.negativeBigint, -value);
  } else if (typeof value === 'string') writeText(w, value);
  else if (value instanceof Uint8Array) w.u8(TAG.bytes).bytes(value);
  else if (Array.isArray(value)) {
    w.u8(TAG.array).varint(value.length);
    for (const item of value as readonly Serializable[])
      /* Array.isArray loses the element type */ writePlain(w, item, depth + 1);
  } else {
    // The only remaining case of Serializable.
    const record = value as { readonly [key: string]: Serializable };
    const keys = Object.keys(record);
    w.u8(TAG.object).varint(keys.length);
    for (const key of keys) {
      w.text(key);
      writePlain(w, record[key], depth + 1);
    }
  }
}

function read(r: Reader, depth: number): Serializable {
  if (depth > DEPTH_MAX) throw new DecodeError(`plain data nested deeper than ${DEPTH_MAX}`);
  const tag = r.u8();
  switch (tag) {
    case TAG.null:
      return null;
    case TAG.undefined:
      return undefined;
    case TAG.false:
      return false;
    case TAG.true:
      return true;
    case TAG.uint:
      return r.varint();
    case TAG.float:
      return r.f64();
    case TAG.bigint:
      return BigInt(`0x${r.text()}`);
    case TAG.negativeBigint:
      return -BigInt(`0x${r.text()}`);
    case TAG.text:
      return r.text();
    case TAG.bytes:
      return r.copy();
    case TAG.units: {
      let text = '';
      for (let n = r.varint(); n > 0; n--) text += String.fromCharCode(r.varint());
      return text;
    }
    case TAG.array: {
      const items: Serializable[] = [];
      const n = r.varint();
      for (let i = 0; i < n; i++) items.push(read(r, depth + 1));
      return items;
    }
    case TAG.object: {
      const entries: [string, Serializable][] = [];
      const n = r.varint();
      for (let i = 0; i < n; i++) entries.push([r.text(), read(r, depth + 1)]);
      return Object.fromEntries(entries); // creates own properties, even for __proto__
    }
    default:
      throw new DecodeError(`unknown tag ${tag} at offset ${r.offset - 1}`);
  }
}

/** Encodes plain data. The same fields in the same order always produce the same bytes. */
export function encodePlain<T>(value: T & SerializableShape<T>): Uint8Array<ArrayBuffer> {
  return encodeWith(writePlain, asSerializable<T>(value));
}

/** {@link encodePlain} or {@link encodeCanonical}. */
export type PlainEncoder = typeof encodePlain;

function canonical(value: Serializable): Serializable {
  if (Array.isArray(value)) return value.map(canonical);
  if (!isPlainRecord(value)) return value;
  const keys = Object.keys(value).filter((key) => value[key] !== undefined);
  return Object.fromEntries(keys.sort().map((key) => [key, canonical(value[key])]));
}

/**
 * Encodes plain data for a comparison, ignoring the order of fields and those that are undefined.
 * Do not store the result, because the order can matter, as in the fields of a log line.
 */
export const encodeCanonical: PlainEncoder = (value) => encodeWith(writePlain, canonical(value));

/**
 * Decodes the output of {@link encodePlain}.
 * @throws DecodeError on any other input
 */
export function decodePlain(bytes: Bytes): Serializable {
  const r = new Reader(bytes);
  const value = read(r, 0);
  if (!r.done) throw new DecodeError(`${bytes.length - r.offset} bytes after the value`);
  return value;
}

/**
 * Decodes bytes that {@link encodePlain} produced from a `T`. The encoding is checked, but the type
 * is trusted, as in {@link fromSerializable}.
 */
export const decodeAs = <T>(bytes: Bytes): T => fromSerializable<T>(decodePlain(bytes));

/** Returns whether the value is a JSON-style object, not an array or null. */
export const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Returns the value if it is a record, or an empty object otherwise. */
export const fieldsOf = (value: unknown): Readonly<Record<string, unknown>> =>
  isRecord(value) ? value : {};
