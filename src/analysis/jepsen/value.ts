/**
 * Canonical text form of register and key values. Equal values have equal text, and numbers are
 * distinct from strings.
 */

/** A value parsed from EDN or JSON. */
export type Plain =
  | null
  | undefined
  | boolean
  | number
  | bigint
  | string
  | readonly Plain[]
  | { readonly [name: string]: Plain };

/** A value in canonical form, or undefined if there is none. */
export type Value = string | undefined;

const LIST = 'list';

/**
 * Writes JSON with every digit of large integers, and with sorted keys, so that equal maps have
 * equal texts.
 */
function canonicalJson(plain: Plain): string {
  if (typeof plain === 'bigint') return String(plain);
  if (typeof plain !== 'object' || plain === null) return JSON.stringify(plain ?? null);
  if (isList(plain)) return `[${plain.map(canonicalJson).join(',')}]`;
  const names = Object.keys(plain).toSorted();
  return `{${names.map((name) => `${JSON.stringify(name)}:${canonicalJson(plain[name])}`).join(',')}}`;
}

export const DEPTH_MAX = 64;

/** Checks the nesting depth, which the recursive functions here rely on. */
export const isDeeperThan = (plain: Plain, depth: number): boolean =>
  typeof plain === 'object' &&
  plain !== null &&
  (depth === 0 || Object.values(plain).some((inner) => isDeeperThan(inner, depth - 1)));

export function valueOf(plain: Plain): Value {
  if (plain === null || plain === undefined) return undefined;
  return isList(plain)
    ? `${LIST}${plain.map((one) => ` ${valueOf(one) ?? 'nil'}`).join('')}`
    : canonicalJson(plain);
}

/** A value that is unknown until observed. It cannot collide with a real value. */
export const ANYTHING = '?';

export const isList = (plain: Plain): plain is readonly Plain[] => Array.isArray(plain);

/** Returns a name, number or time as written, or undefined if it is missing. */
export const textOf = (plain: Plain): string | undefined =>
  plain === null || plain === undefined
    ? undefined
    : typeof plain === 'object'
      ? canonicalJson(plain)
      : String(plain);

/** Numbers with this many digits may lose precision when parsed. */
const LONG_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"?|(?<![\w.+-])-?\d{16,}(?![\w.])/g;

/** Rewrites long numbers so that they parse exactly. */
export const withLongNumbers = (text: string, write: (digits: string) => string): string =>
  /\d{16}/.test(text)
    ? text.replace(LONG_NUMBER, (found) => (found.startsWith('"') ? found : write(found)))
    : text;

/** Formats a value for display. */
export const formatHistoryValue = (value: Value): string => value ?? 'nothing';

/** Appends to a value, concatenating strings or adding a list element. */
export function appended(value: Value, more: Value): Value {
  const isText = more?.startsWith('"') === true && (value === undefined || value.startsWith('"'));
  if (!isText) return `${value ?? LIST} ${more ?? 'nil'}`;
  return value === undefined ? more : `${value.slice(0, -1)}${more.slice(1)}`;
}

/**
 * Parses a typed value: a number, a string (quoted if ambiguous), `nil` for no value, or `?` for
 * unknown.
 */
export function parseTypedValue(text: string): Value {
  if (text === ANYTHING || /^(?:-?\d+(?:\.\d+)?|true|false)$/.test(text)) return text;
  return text === 'nil' ? undefined : valueOf(/^"(.*)"$/.exec(text)?.[1] ?? text);
}
