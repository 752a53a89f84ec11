/**
 * Read-only access to QuickJS's values in WebAssembly memory. Validating and serializing a state
 * inside the interpreter takes many times as long as the handler that changed it.
 *
 * The offsets follow the structs in quickjs.c (2025-09-13, 32 bits, NaN boxing), which is why
 * package.json pins the exact version. Every address here is an index into 32-bit words, and a
 * value is the address of a `JSValue`.
 */

export const TAG = {
  bigInt: -9,
  symbol: -8,
  string: -7,
  rope: -6,
  object: -1,
  int: 0,
  boolean: 1,
  null: 2,
  undefined: 3,
  exception: 6,
  shortBigInt: 7,
} as const;

export const CLASS = { object: 1, array: 2 } as const;

/** The flags of a property. `ordinary` means configurable, writable and enumerable. */
export const PROPERTY = { writable: 2, enumerable: 4, ordinary: 7, accessor: 0x30 } as const;

/** The size of a `JSValue` in words. */
export const VALUE_SIZE = 2;

const FLOAT_ADDEND = 0x7ff8000a;
const STRING_CACHE_SIZE = 4096;
const MAX_CACHED_LENGTH = 200;

export class Heap {
  private readonly runtime: number;
  #words = new Int32Array();
  #halves = new Uint16Array();
  #bytes = new Uint8Array();
  readonly #float = new DataView(new ArrayBuffer(8));
  /** Recent strings by address. QuickJS reuses addresses, so a hit must be verified. */
  readonly #strings: string[] = Array.from({ length: STRING_CACHE_SIZE }, () => '');

  constructor(runtime: number) {
    this.runtime = runtime;
  }

  /** Must be called whenever the memory has grown. */
  attach(buffer: ArrayBuffer): void {
    this.#words = new Int32Array(buffer);
    this.#halves = new Uint16Array(buffer);
    this.#bytes = new Uint8Array(buffer);
  }

  #word(address: number): number {
    // The engine's own pointers are in bounds, and this is the hottest line of a check.
    return this.#words[address] as number;
  }

  #pointer(address: number): number {
    return this.#word(address) >> 2;
  }

  /** Any result that is not in {@link TAG} means a floating-point number. */
  tag(value: number): number {
    return this.#word(value + 1);
  }

  /** Returns an integer, or a boolean as 0 or 1. */
  int(value: number): number {
    return this.#word(value);
  }

  float(value: number): number {
    this.#float.setInt32(0, this.#word(value + 1) + FLOAT_ADDEND);
    this.#float.setInt32(4, this.#word(value));
    return this.#float.getFloat64(0);
  }

  stringLength(value: number): number {
    return this.#word(this.#pointer(value) + 1) & 0x7fffffff;
  }

  string(value: number): string {
    const target = this.#pointer(value);
    if (this.tag(value) === TAG.string) return this.#text(target);
    // A rope is a lazy concatenation of two values.
    return this.string(target + 4) + this.string(target + 6);
  }

  #text(string: number): string {
    const header = this.#word(string + 1);
    const length = header & 0x7fffffff;
    const units = header < 0 ? this.#halves : this.#bytes;
    const start = (string + 4) * (header < 0 ? 2 : 4);
    const slot = (string >> 1) % STRING_CACHE_SIZE;
    const cached = this.#strings[slot];
    if (cached?.length === length) {
      let same = 0;
      while (same < length && cached.charCodeAt(same) === units[start + same]) same++;
      if (same === length) return cached;
    }
    let text = '';
    for (let at = start; at < start + length; at += 4096) {
      const chunk = units.subarray(at, Math.min(at + 4096, start + length));
      text += String(Reflect.apply(String.fromCharCode, undefined, chunk));
    }
    if (length <= MAX_CACHED_LENGTH) this.#strings[slot] = text;
    return text;
  }

  /** Returns the `JSObject` that a value refers to. The methods below take such an object. */
  object(value: number): number {
    return this.#pointer(value);
  }

  classOf(object: number): number {
    return this.#word(object + 1) >>> 16;
  }

  /** Whether the object is extensible and has only one reference, counting weak ones. */
  isExclusive(object: number): boolean {
    return (
      this.#word(object) + this.#word(object + 4) === 1 && (this.#word(object + 1) & 0x100) > 0
    );
  }

  /** Returns 0 if the prototype is null. */
  prototypeOf(object: number): number {
    return this.#pointer(this.#pointer(object + 5) + 11);
  }

  /** Includes deleted properties. An array's first property is its length. */
  propertyCount(object: number): number {
    return this.#word(this.#pointer(object + 5) + 8);
  }

  propertyFlags(object: number, index: number): number {
    return this.#word(this.#pointer(object + 5) + 12 + 2 * index) >>> 26;
  }

  isDeleted(object: number, index: number): boolean {
    return this.#atom(object, index) === 0;
  }

  /** Returns undefined for a symbol. The property must not be deleted. */
  propertyKey(object: number, index: number): string | undefined {
    const atom = this.#atom(object, index);
    if (atom < 0) return String(atom & 0x7fffffff);
    const name = this.#pointer(this.#pointer(this.runtime + 14) + atom);
    return this.#word(name + 2) >>> 30 === 1 ? this.#text(name) : undefined;
  }

  #atom(object: number, index: number): number {
    return this.#word(this.#pointer(object + 5) + 13 + 2 * index);
  }

  propertyValue(object: number, index: number): number {
    return this.#pointer(object + 6) + VALUE_SIZE * index;
  }

  /** Returns the value of an own data property. */
  findProperty(object: number, key: string): number | undefined {
    for (let index = 0; index < this.propertyCount(object); index++) {
      if (this.isDeleted(object, index) || this.propertyKey(object, index) !== key) continue;
      const isData = (this.propertyFlags(object, index) & PROPERTY.accessor) === 0;
      return isData ? this.propertyValue(object, index) : undefined;
    }
    return undefined;
  }

  /** Whether an array keeps its elements in a vector. Otherwise they are properties. */
  hasVector(array: number): boolean {
    return (this.#word(array + 1) & 0x800) !== 0;
  }

  vectorLength(array: number): number {
    return this.#word(array + 10);
  }

  vectorElement(array: number, index: number): number {
    return this.#pointer(array + 9) + VALUE_SIZE * index;
  }
}
