/** jq values: types, ordering, operators and formats. */

import { assertDefined } from '#base/assert.ts';
import { inSingleQuotes } from '#base/text/shell-quote.ts';
import { CommandError } from '#terminal/shell/command-error.ts';
import { base64, fromBase64 } from '#base/text/base64.ts';
import { formatJqJson, type JqValue } from '#terminal/shell/tools/jq/json-text.ts';
import { fromUtf8, utf8 } from '#base/bytes.ts';
import { encodeUriBytes } from '#base/text/byte-escapes.ts';

/** A runtime error, worded as in jq. */
export class JqError extends Error {
  override readonly name = 'JqError';
}

/** An undefined function. jq detects this at compile time, so `try` and `?` do not catch it. */
export class JqUndefinedError extends JqError {}

/** Thrown by `halt` and `halt_error` to stop reading input. The message is printed verbatim. */
export class JqHalt extends CommandError {}

/** All results of a filter, in order. */
export type JqResults = Generator<JqValue, void>;

export const isList = (value: JqValue): value is readonly JqValue[] => Array.isArray(value);
export const isObject = (value: JqValue): value is ReadonlyMap<string, JqValue> =>
  value instanceof Map;
export const isTrue = (value: JqValue): boolean => value !== null && value !== false;
export const first = (results: JqResults): JqValue => {
  for (const value of results) return value;
  return null;
};

export function kindOf(value: JqValue): string {
  if (value === null) return 'null';
  if (isList(value)) return 'array';
  if (isObject(value)) return 'object';
  return typeof value === 'bigint' ? 'number' : typeof value;
}
export const describeJqValue = (value: JqValue): string =>
  `${kindOf(value)} (${formatJqJson(value, 0).slice(0, 40)})`;

export function indexValue(from: JqValue, at: JqValue, quiet: boolean): JqValue {
  if (from === null) return null;
  if (isList(from)) {
    if (typeof at === 'number') return from.at(Math.floor(at)) ?? null;
  } else if (typeof from === 'object' && typeof at === 'string') return from.get(at) ?? null;
  if (quiet) return null;
  throw new JqError(
    `Cannot index ${kindOf(from)} with ${typeof at === 'string' ? JSON.stringify(at) : kindOf(at)}`,
  );
}

export function numberOf(value: JqValue): number {
  if (typeof value === 'number') return value;
  if (typeof value === 'bigint') return Number(value);
  throw new JqError(`${describeJqValue(value)} is not a number`);
}

const RANKS = ['null', 'boolean', 'number', 'string', 'array', 'object'];

export function compareJson(a: JqValue, b: JqValue): number {
  const rank = RANKS.indexOf(kindOf(a)) - RANKS.indexOf(kindOf(b));
  if (rank !== 0) return rank;
  if (typeof a === 'string' && typeof b === 'string') return a < b ? -1 : a > b ? 1 : 0;
  if (typeof a === 'boolean' && typeof b === 'boolean') return Number(a) - Number(b);
  if (
    (typeof a === 'number' || typeof a === 'bigint') &&
    (typeof b === 'number' || typeof b === 'bigint')
  )
    return a < b ? -1 : a > b ? 1 : 0;
  if (isList(a) && isList(b)) return firstOrder(a, b);
  if (isObject(a) && isObject(b)) {
    const valuesOf = (object: ReadonlyMap<string, JqValue>): readonly JqValue[] =>
      [...object].toSorted(([x], [y]) => (x < y ? -1 : 1)).map(([, value]) => value);
    return firstOrder(keysOf(a), keysOf(b)) || firstOrder(valuesOf(a), valuesOf(b));
  }
  return 0;
}

/** Compares two arrays lexicographically. */
function firstOrder(a: readonly JqValue[], b: readonly JqValue[]): number {
  for (const [i, left] of a.entries()) {
    const right = b[i];
    if (right === undefined) return 1;
    const found = compareJson(left, right);
    if (found !== 0) return found;
  }
  return a.length - b.length;
}

/** Deep-merges two objects for `*`. The right side wins. */
function merged(
  a: ReadonlyMap<string, JqValue>,
  b: ReadonlyMap<string, JqValue>,
): ReadonlyMap<string, JqValue> {
  const out = new Map(a);
  for (const [key, value] of b) {
    const old = out.get(key) ?? null;
    out.set(key, isObject(old) && isObject(value) ? merged(old, value) : value);
  }
  return out;
}

/** Maximum length of a string repeated with `*`. */
const REPEATED_MAX = 10_000_000;

export function applyOperator(operator: string, a: JqValue, b: JqValue): JqValue {
  switch (operator) {
    case '==':
      return compareJson(a, b) === 0;
    case '!=':
      return compareJson(a, b) !== 0;
    case '<':
      return compareJson(a, b) < 0;
    case '<=':
      return compareJson(a, b) <= 0;
    case '>':
      return compareJson(a, b) > 0;
    case '>=':
      return compareJson(a, b) >= 0;
    case '+':
      if (a === null) return b;
      if (b === null) return a;
      if (typeof a === 'string' && typeof b === 'string') return a + b;
      if (isList(a) && isList(b)) return [...a, ...b];
      if (isObject(a) && isObject(b)) return new Map([...a, ...b]);
      if (kindOf(a) !== 'number' || kindOf(b) !== 'number')
        throw new JqError(`${describeJqValue(a)} and ${describeJqValue(b)} cannot be added`);
      return numberOf(a) + numberOf(b);
    case '-':
      return isList(a) && isList(b)
        ? a.filter((x) => !b.some((y) => compareJson(x, y) === 0))
        : numberOf(a) - numberOf(b);
    case '*':
      if (isObject(a) && isObject(b)) return merged(a, b);
      if (typeof a === 'string' && kindOf(b) === 'number') {
        if (a.length * numberOf(b) > REPEATED_MAX)
          throw new JqError('Repeat string result too long');
        return numberOf(b) <= 0 ? null : a.repeat(Math.max(1, Math.ceil(numberOf(b))));
      }
      return numberOf(a) * numberOf(b);
    case '/':
      if (typeof a === 'string' && typeof b === 'string') return a.split(b);
      if (numberOf(b) === 0)
        throw new JqError(
          `${describeJqValue(a)} and ${describeJqValue(b)} cannot be divided because the divisor is zero`,
        );
      return numberOf(a) / numberOf(b);
    case '%':
      return Math.trunc(numberOf(a)) % Math.trunc(numberOf(b));
    default:
      throw new JqError(`${operator} is not supported here`);
  }
}

const HTML: Readonly<Record<string, string>> = {
  '<': 'lt',
  '>': 'gt',
  '&': 'amp',
  "'": '#39',
  '"': 'quot',
};

export function applyFormat(format: string, value: JqValue): string {
  const text = typeof value === 'string' ? value : formatJqJson(value, 0);
  switch (format) {
    case '':
    case '@text':
      return text;
    case '@json':
      return formatJqJson(value, 0);
    case '@base64':
      return base64(utf8(text));
    case '@base64d': {
      const decoded = fromBase64(text);
      if (decoded.type !== 'ok')
        throw new JqError(`${describeJqValue(value)} is not valid base64 data`);
      return fromUtf8(decoded.bytes);
    }
    case '@sh':
      return (isList(value) ? value : [value])
        .map((v) => (typeof v === 'string' ? inSingleQuotes(v) : formatJqJson(v, 0)))
        .join(' ');
    case '@html':
      return text.replace(/[<>&'"]/g, (ch) => `&${assertDefined(HTML[ch], 'HTML entity')};`);
    case '@uri':
      return encodeUriBytes(text);
    case '@csv':
    case '@tsv':
      if (!isList(value))
        throw new JqError(`${describeJqValue(value)} cannot be formatted, only an array can be`);
      return value
        .map((v) =>
          typeof v === 'string' && format === '@csv'
            ? `"${v.replaceAll('"', '""')}"`
            : v === null
              ? ''
              : typeof v === 'string'
                ? v.replace(/[\\\t\n\r]/g, (ch) => JSON.stringify(ch).slice(1, -1))
                : formatJqJson(v, 0),
        )
        .join(format === '@csv' ? ',' : '\t');
    default:
      throw new JqError(`${format} is not a valid format`);
  }
}

/** Returns the elements of an array or the values of an object. */
export function listOf(value: JqValue): readonly JqValue[] {
  if (isList(value)) return value;
  if (isObject(value)) return [...value.values()];
  throw new JqError(`Cannot iterate over ${describeJqValue(value)}`);
}
export const keysOf = (value: JqValue): readonly JqValue[] => {
  if (isObject(value)) return [...value.keys()].toSorted((a, b) => (a < b ? -1 : 1));
  return listOf(value).map((_, i) => i);
};
export function textOf(value: JqValue): string {
  if (typeof value === 'string') return value;
  throw new JqError(`${describeJqValue(value)} is not a string`);
}

export function lengthOf(value: JqValue): number {
  if (value === null) return 0;
  if (typeof value === 'string') return Array.from(value).length;
  if (isList(value)) return value.length;
  return isObject(value) ? value.size : Math.abs(numberOf(value));
}

export function contains(outer: JqValue, inner: JqValue): boolean {
  if (typeof outer === 'string' && typeof inner === 'string') return outer.includes(inner);
  if (isList(outer) && isList(inner)) return inner.every((x) => outer.some((y) => contains(y, x)));
  if (isObject(outer) && isObject(inner))
    return [...inner].every(
      ([key, value]) => outer.has(key) && contains(outer.get(key) ?? null, value),
    );
  return compareJson(outer, inner) === 0;
}
