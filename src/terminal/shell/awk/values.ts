/** Values of awk: texts, numbers, texts of the input that look like numbers, and what was never set. */

import { CommandError } from '#terminal/shell/command-error.ts';
import { regexOf } from '#terminal/shell/regex/regex.ts';
import { format, general } from '#terminal/shell/tools/format.ts';
import { textOfBytes } from '#base/bytes.ts';

/** A text that came from outside and looks like a number: compared as one, printed as it was. */
interface Numeric {
  readonly text: string;
  readonly number: number;
}

export type AwkValue = string | number | Numeric | undefined;

const NUMBER = /^\s*[-+]?(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][-+]?\d+)?\s*$/;

/** What a text of the input, of `-v` or of `split` is. */
export const fromExternal = (text: string): AwkValue =>
  NUMBER.test(text) ? { text, number: Number(text) } : text;

export function numberOf(value: AwkValue): number {
  if (typeof value === 'number') return value;
  if (typeof value === 'object') return value.number;
  return Number(/^\s*[-+]?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?/.exec(value ?? '')?.[0] ?? '0') || 0;
}

export function textOf(value: AwkValue): string {
  if (typeof value === 'number') return Number.isInteger(value) ? String(value) : general(value, 6);
  return typeof value === 'object' ? value.text : (value ?? '');
}

export const isTrue = (value: AwkValue): boolean =>
  typeof value === 'string' ? value !== '' : numberOf(value) !== 0;

/** Numbers by size, anything else as text. */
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

/** `printf` and `sprintf`: whole numbers of numbers that are none. */
export function formatted(values: readonly AwkValue[]): string {
  const [first, ...rest] = values;
  const text = textOf(first);
  const kinds = Array.from(text.matchAll(/%[-+ '0#]*(?!0)([*\d.]*)l*([a-zA-Z%])/g))
    .flatMap(([, width = '', kind = '']) => [...Array.from(width.matchAll(/\*/g), () => 'd'), kind])
    .filter((kind) => kind !== '%');
  const args = rest.slice(0, kinds.length).map((value, i) => {
    const kind = kinds[i] ?? 's';
    if (kind === 'c')
      return typeof value !== 'string'
        ? textOfBytes(Uint8Array.of(numberOf(value)))
        : textOf(value);
    if (kind === 's') return textOf(value);
    return String(
      'diouxX'.includes(kind) ? BigInt(Math.trunc(numberOf(value)) || 0) : numberOf(value),
    );
  });
  return textOfBytes(
    format(text.replaceAll('\\', '\\\\'), [...args, ...kinds.slice(args.length).map(() => '')]),
  );
}

/**
 * Cuts a text as `FS` says: one blank stands for any blanks, one other character for itself, more for an expression.
 */
export function split(text: string, separator: string): readonly string[] {
  if (separator === ' ') return text.match(/[^ \t\n]+/g) ?? [];
  if (text === '') return [];
  if (separator === '') return Array.from(text);
  return separator.length === 1 ? text.split(separator) : regexOf(separator, 'awk').split(text);
}
