/** awk values: strings, numbers, numeric strings and uninitialized values. */

import { CommandError } from '#terminal/shell/command-error.ts';
import { regexOf } from '#terminal/shell/regex/regex.ts';
import { format, formatGeneral } from '#terminal/shell/tools/format.ts';
import { decodeLossless } from '#base/bytes.ts';

/** An input string that looks like a number. It compares as a number but prints unchanged. */
interface Numeric {
  readonly text: string;
  readonly number: number;
}

export type AwkValue = string | number | Numeric | undefined;

const NUMBER = /^\s*[-+]?(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][-+]?\d+)?\s*$/;

/** Converts a string from the input, `-v` or `split` to an awk value. */
export const fromExternal = (text: string): AwkValue =>
  NUMBER.test(text) ? { text, number: Number(text) } : text;

export function numberOf(value: AwkValue): number {
  if (typeof value === 'number') return value;
  if (typeof value === 'object') return value.number;
  return Number(/^\s*[-+]?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?/.exec(value ?? '')?.[0] ?? '0') || 0;
}

export function textOf(value: AwkValue): string {
  if (typeof value === 'number')
    return Number.isInteger(value) ? String(value) : formatGeneral(value, 6);
  return typeof value === 'object' ? value.text : (value ?? '');
}

export const isTrue = (value: AwkValue): boolean =>
  typeof value === 'string' ? value !== '' : numberOf(value) !== 0;

/** Compares numbers numerically and everything else as strings. */
export function compare(a: AwkValue, b: AwkValue): number {
  if (typeof a !== 'string' && typeof b !== 'string') return numberOf(a) - numberOf(b);
  const [x, y] = [textOf(a), textOf(b)];
  return x < y ? -1 : x > y ? 1 : 0;
}

export function calculate(operator: string, a: number, b: number): number {
  if ((operator === '/' || operator === '%') && b === 0)
    throw new CommandError('awk: division by zero', 2);
  switch (operator) {
    case '+':
      return a + b;
    case '-':
      return a - b;
    case '*':
      return a * b;
    case '/':
      return a / b;
    case '%':
      return a % b;
    default:
      return a ** b;
  }
}

/** Implements `printf` and `sprintf`. Integer conversions truncate fractional values. */
export function awkSprintf(values: readonly AwkValue[]): string {
  const [first, ...rest] = values;
  const text = textOf(first);
  const kinds = Array.from(text.matchAll(/%[-+ '0#]*(?!0)([*\d.]*)l*([a-zA-Z%])/g))
    .flatMap(([, width = '', kind = '']) => [...Array.from(width.matchAll(/\*/g), () => 'd'), kind])
    .filter((kind) => kind !== '%');
  const args = rest.slice(0, kinds.length).map((value, i) => {
    const kind = kinds[i] ?? 's';
    if (kind === 'c')
      return typeof value !== 'string'
        ? decodeLossless(Uint8Array.of(numberOf(value)))
        : textOf(value);
    if (kind === 's') return textOf(value);
    return String(
      'diouxX'.includes(kind) ? BigInt(Math.trunc(numberOf(value)) || 0) : numberOf(value),
    );
  });
  return decodeLossless(
    format(text.replaceAll('\\', '\\\\'), [...args, ...kinds.slice(args.length).map(() => '')]),
  );
}

/**
 * Splits by the rules of `FS`: a single space matches any run of whitespace, any other single
 * character is literal, and anything longer is a regex.
 */
export function split(text: string, separator: string): readonly string[] {
  if (separator === ' ') return text.match(/[^ \t\n]+/g) ?? [];
  if (text === '') return [];
  if (separator === '') return Array.from(text);
  return separator.length === 1 ? text.split(separator) : regexOf(separator, 'awk').split(text);
}
