/**
 * One deterministic encoding for plain data: null, undefined, booleans, numbers, bigints, strings, byte arrays, arrays
 * and objects with string keys (kept in insertion order). Used for checkpoints of actors whose state is plain data.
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
 * A value of an interface whose parts are all plain: interfaces have no index signature, so the compiler does not see
 * it.
 */
export const asPlain = (value: object): Serializable => value as unknown as Serializable; // see above

/**
 * `{ ...base, ...more }` for what is made or read all the time. V8 11 gives the results of a literal that begins with
 * a spread ever new shapes, which are slow to make and slow all who read them.
 */
export const extended = <Base extends object, More extends object>(
  base: Base,
  more: More,
): Base & More => Object.assign({}, base, more);

/** Whether plain data is an object with keys. */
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

function writeBigint(w: Writer, tag: number, magnitude: bigint): void {
  w.u8(tag).text(magnitude.toString(16));
}

/** UTF-8 cannot carry half of a character, which stands for a byte that is none in the v2 API's texts. */
function writeText(w: Writer, text: string): void {
  if (!/\p{Surrogate}/u.test(text)) {
    w.u8(TAG.text).text(text);
    return;
  }
  w.u8(TAG.units).varint(text.length);
  for (let i = 0; i < text.length; i++) w.varint(text.charCodeAt(i));
}

function write(w: Writer, value: Serializable, depth = 0): void {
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
      /* isArray forgets the items' type */ write(w, item, depth + 1);
  } else {
    const record = value as { readonly [key: string]: Serializable }; // all that is left of Plain
    const keys = Object.keys(record);
    w.u8(TAG.object).varint(keys.length);
    for (const key of keys) {
      w.text(key);
      write(w, record[key], depth + 1);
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
      return Object.fromEntries(entries); // own properties even for a key such as __proto__
    }
    default:
      throw new DecodeError(`unknown tag ${tag} at offset ${r.offset - 1}`);
  }
}

/** Encodes plain data; the same value always gives the same bytes. */
export function encodePlain(value: Serializable): Uint8Array<ArrayBuffer> {
  return encodeWith(write, value);
}

/** Decodes {@link encodePlain}'s bytes. @throws DecodeError on anything else */
export function decodePlain(bytes: Bytes): Serializable {
  const r = new Reader(bytes);
  const value = read(r, 0);
  if (!r.done) throw new DecodeError(`${bytes.length - r.offset} bytes after the value`);
  return value;
}

/** An object with names, as JSON has them: neither a list nor null. */
export const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** The names of what may be an object; of anything else none. */
export const fieldsOf = (value: unknown): Readonly<Record<string, unknown>> =>
  isRecord(value) ? value : {};
