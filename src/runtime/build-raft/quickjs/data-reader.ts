/** Copies plain data out of QuickJS, with the result that a JSON round trip would have. */

import type { Json } from '#protocol/build-raft/handler.ts';
import { LIMIT_DETAILS } from '#protocol/build-raft/limits.ts';
import { misplacedField } from '#runtime/build-raft/answer/check-state.ts';
import { isRecord, ProblemError } from '#runtime/build-raft/answer/problem.ts';
import { CLASS, PROPERTY, TAG, type Heap } from '#runtime/build-raft/quickjs/heap.ts';
import { shorten } from '#base/text/shorten.ts';

/** Bounds the state and the messages of one call, in values. Eight characters count as one. */
const MAX_SIZE = 500_000;
const MAX_DEPTH = 500;

const ADVICE = 'Use only null, booleans, finite numbers, strings, arrays and plain objects.';

/** Thrown with an empty path, which grows as the error leaves each level. */
class NotPlain extends Error {
  path = '';
}

function withStep(error: unknown, key: string | number): unknown {
  if (error instanceof NotPlain) {
    const isName = typeof key === 'string' && /^[a-z_$][\w$]*$/i.test(key);
    error.path = (isName ? `.${key}` : `[${JSON.stringify(key)}]`) + error.path;
  }
  return error;
}

/** A part of a value that must be replaced with its copy. */
export interface Repair {
  readonly parent: number;
  readonly key: string | number;
  readonly copy: unknown;
}

export class DataReader {
  private readonly heap: Heap;
  private readonly objectPrototype: number;
  private readonly arrayPrototype: number;
  /**
   * Whether the last value read is indistinguishable from a fresh copy once `repairs` are made. It
   * is not if it has a second reference or is frozen, or if the copy leaves out a property.
   */
  isPristine = true;
  repairs: Repair[] = [];
  #size = 0;
  readonly #ancestors: number[] = [];

  constructor(heap: Heap, objectPrototype: number, arrayPrototype: number) {
    this.heap = heap;
    this.objectPrototype = objectPrototype;
    this.arrayPrototype = arrayPrototype;
  }

  /** Starts counting toward the size limit again. */
  resetSize(): void {
    this.#size = 0;
  }

  /**
   * Returns a copy of a value. Parts that equal those of `previous` are shared with it.
   * @throws ProblemError of the given kind if the value is not plain data
   */
  read(
    value: number,
    name: string,
    kind: 'invalid-state' | 'invalid-argument',
    previous?: unknown,
  ): unknown {
    this.isPristine = true;
    if (this.repairs.length > 0) this.repairs = [];
    if (this.heap.tag(value) === TAG.undefined) return undefined;
    try {
      return this.#value(value, previous);
    } catch (error) {
      this.#ancestors.length = 0;
      if (!(error instanceof NotPlain)) throw error;
      const path = shorten(error.path, 200);
      const advice = misplacedField(name + path) ?? ADVICE;
      throw new ProblemError(kind, `${name}${path} is ${error.message}. ${advice}`);
    }
  }

  #count(size: number): void {
    this.#size += size;
    if (this.#size > MAX_SIZE) throw new ProblemError('out-of-memory', LIMIT_DETAILS.size);
  }

  #value(value: number, previous: unknown): unknown {
    const { heap } = this;
    switch (heap.tag(value)) {
      case TAG.int:
        return heap.int(value);
      case TAG.string:
      case TAG.rope:
        this.#count(heap.stringLength(value) >> 3);
        return heap.string(value);
      case TAG.object:
        return this.#container(value, previous);
      case TAG.null:
        return null;
      case TAG.boolean:
        return heap.int(value) !== 0;
      case TAG.undefined:
        throw new NotPlain('undefined');
      case TAG.symbol:
        throw new NotPlain('a symbol');
      case TAG.bigInt:
      case TAG.shortBigInt:
        throw new NotPlain('a BigInt');
      default:
        return this.#finite(heap.float(value));
    }
  }

  #finite(number: number): Json {
    if (!Number.isFinite(number)) throw new NotPlain(String(number));
    if (!Object.is(number, -0)) return number;
    this.isPristine = false;
    return 0;
  }

  #child(parent: number, key: string | number, value: number, previous: unknown): unknown {
    const copy = this.#value(value, previous);
    if (!this.isPristine) this.repairs.push({ parent, key, copy });
    this.isPristine = true;
    return copy;
  }

  #container(value: number, previous: unknown): unknown {
    const { heap } = this;
    const object = heap.object(value);
    const repairsBefore = this.repairs.length;
    const ancestors = this.#ancestors;
    const isExclusive = heap.isExclusive(object);
    if (!isExclusive && ancestors.includes(object)) throw new NotPlain('a circular reference');
    if (ancestors.push(object) > MAX_DEPTH) throw new NotPlain('nested too deeply');
    const type = heap.classOf(object);
    const prototype = heap.prototypeOf(object);
    let copy: unknown;
    if (type === CLASS.object && (prototype === this.objectPrototype || prototype === 0)) {
      copy = this.#record(value, previous);
    } else if (type === CLASS.array && prototype === this.arrayPrototype) {
      copy = this.#array(value, previous);
    } else {
      throw new NotPlain(this.#describeInstance(prototype));
    }
    ancestors.pop();
    if (!isExclusive || prototype === 0) this.isPristine = false;
    // Replacing this container also replaces its parts.
    if (!this.isPristine) this.repairs.length = repairsBefore;
    return copy;
  }

  #describeInstance(prototype: number): string {
    const { heap } = this;
    const maker = prototype === 0 ? undefined : heap.findProperty(prototype, 'constructor');
    const isObject = maker !== undefined && heap.tag(maker) === TAG.object;
    const name = isObject ? heap.findProperty(heap.object(maker), 'name') : undefined;
    const text = name !== undefined && heap.tag(name) === TAG.string ? heap.string(name) : '';
    if (text === 'Function') return 'a function';
    return text === '' || text === 'Object' ? 'not a plain object' : `an instance of ${text}`;
  }

  #array(parent: number, previous: unknown): unknown {
    const { heap } = this;
    const array = heap.object(parent);
    const length = Number(this.#value(heap.propertyValue(array, 0), undefined));
    this.#count(length);
    const scattered = heap.hasVector(array) ? undefined : this.#scatteredElements(array);
    const old: readonly unknown[] | undefined = Array.isArray(previous) ? previous : undefined;
    // Nothing is allocated until the first difference.
    let copy: unknown[] | undefined = old?.length === length ? undefined : [];
    let index = 0;
    try {
      for (; index < length; index++) {
        let element: number | undefined;
        if (scattered !== undefined) element = scattered.get(String(index));
        else if (index < heap.vectorLength(array)) element = heap.vectorElement(array, index);
        if (element === undefined) throw new NotPlain('a hole in the array');
        const oldItem = old?.[index];
        const item = this.#child(parent, index, element, oldItem);
        if (item !== oldItem) copy ??= old?.slice(0, index);
        copy?.push(item);
      }
    } catch (error) {
      throw withStep(error, index);
    }
    const isWritable = (heap.propertyFlags(array, 0) & PROPERTY.writable) !== 0;
    this.isPristine = isWritable && heap.propertyCount(array) === 1;
    return copy ?? old;
  }

  #scatteredElements(array: number): Map<string | undefined, number> {
    const { heap } = this;
    const elements = new Map<string | undefined, number>();
    for (let index = 1; index < heap.propertyCount(array); index++) {
      if (!heap.isDeleted(array, index) && !(heap.propertyFlags(array, index) & PROPERTY.accessor))
        elements.set(heap.propertyKey(array, index), heap.propertyValue(array, index));
    }
    return elements;
  }

  #record(parent: number, previous: unknown): unknown {
    const { heap } = this;
    const object = heap.object(parent);
    const count = heap.propertyCount(object);
    this.#count(count);
    const old = isRecord(previous) ? previous : {};
    const oldKeys = Object.keys(old);
    let copy: Record<string, unknown> | undefined = old === previous ? undefined : {};
    let kept = 0;
    let isPristine = true;
    let key: string | undefined;
    try {
      for (let index = 0; index < count; index++) {
        if (heap.isDeleted(object, index)) continue;
        key = heap.propertyKey(object, index);
        const flags = heap.propertyFlags(object, index);
        const value = heap.propertyValue(object, index);
        if (flags !== PROPERTY.ordinary || key === undefined) {
          isPristine = false;
          if (key === undefined || (flags & PROPERTY.enumerable) === 0) continue;
          if ((flags & PROPERTY.accessor) !== 0) throw new NotPlain('a getter or setter');
        }
        if (heap.tag(value) === TAG.undefined) {
          isPristine = false;
          continue;
        }
        const isInPlace = key === oldKeys[kept];
        const oldField = isInPlace || Object.hasOwn(old, key) ? old[key] : undefined;
        const field = this.#child(parent, key, value, oldField);
        if (!isInPlace || field !== oldField) copy ??= firstFields(old, oldKeys, kept);
        if (copy !== undefined) setField(copy, key, field);
        kept++;
      }
    } catch (error) {
      throw withStep(error, String(key));
    }
    this.isPristine = isPristine;
    return copy ?? (kept === oldKeys.length ? old : firstFields(old, oldKeys, kept));
  }
}

function setField(record: Record<string, unknown>, key: string, value: unknown): void {
  // Assigning to this key would change the prototype.
  if (key === '__proto__')
    Object.defineProperty(record, key, { value, enumerable: true, writable: true });
  else record[key] = value;
}

function firstFields(
  record: Readonly<Record<string, unknown>>,
  keys: readonly string[],
  count: number,
): Record<string, unknown> {
  const copy = {};
  for (const key of keys) {
    if (count-- === 0) break;
    setField(copy, key, record[key]);
  }
  return copy;
}
