/** Values of registers and keys, in one text form: equal values have equal texts, and a number is no string. */

/** What a file may hold as a value, from EDN or JSON. */
export type Plain =
  | null
  | undefined
  | boolean
  | number
  | bigint
  | string
  | readonly Plain[]
  | { readonly [name: string]: Plain };

/** A value as text; undefined: there is none. */
export type Value = string | undefined;

const LIST = 'list';

/** Writes JSON with every digit of large integers, and with sorted keys, so that equal maps have equal texts. */
function canonicalJson(plain: Plain): string {
  if (typeof plain === 'bigint') return String(plain);
  if (typeof plain !== 'object' || plain === null) return JSON.stringify(plain ?? null);
  if (isList(plain)) return `[${plain.map(canonicalJson).join(',')}]`;
  const names = Object.keys(plain).toSorted();
  return `{${names.map((name) => `${JSON.stringify(name)}:${canonicalJson(plain[name])}`).join(',')}}`;
}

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

/** A value that nobody knows, until it is seen. No other value is written so. */
export const ANYTHING = '?';

export const isList = (plain: Plain): plain is readonly Plain[] => Array.isArray(plain);

/** A name, a number or a time as it is written; undefined: there is none. */
export const textOf = (plain: Plain): string | undefined =>
  plain === null || plain === undefined
    ? undefined
    : typeof plain === 'object'
      ? canonicalJson(plain)
      : String(plain);

/** A number with so many digits may be rounded to another one when it is read. */
const LONG_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"?|(?<![\w.+-])-?\d{16,}(?![\w.])/g;

/** Writes long numbers so that they are read digit by digit. */
export const withLongNumbers = (text: string, write: (digits: string) => string): string =>
  /\d{16}/.test(text)
    ? text.replace(LONG_NUMBER, (found) => (found.startsWith('"') ? found : write(found)))
    : text;

/** As a person reads it. */
export const valueText = (value: Value): string => value ?? 'nothing';

/** The value with another one behind it: texts become longer, lists get one more element. */
export function appended(value: Value, more: Value): Value {
  const isText = more?.startsWith('"') === true && (value === undefined || value.startsWith('"'));
  if (!isText) return `${value ?? LIST} ${more ?? 'nil'}`;
  return value === undefined ? more : `${value.slice(0, -1)}${more.slice(1)}`;
}

/**
 * A value as it is typed: a number, a text (in quotes if it looks like something else), `nil` for nothing, `?` for what
 * nobody knows.
 */
export function typedValue(text: string): Value {
  if (text === ANYTHING || /^(?:-?\d+(?:\.\d+)?|true|false)$/.test(text)) return text;
  return text === 'nil' ? undefined : valueOf(/^"(.*)"$/.exec(text)?.[1] ?? text);
}
