/**
 * Parser for data-driven scripts. Each directive has a command, arguments, input and expected
 * output.
 */

import { parseBool } from '#base/text/go-bool.ts';

/** An argument: `key`, `key=value` or `key=(value, value)`. */
export interface Argument {
  readonly key: string;
  /** Empty for an argument without `=`. */
  readonly values: readonly string[];
  readonly hasValue: boolean;
}

export interface Directive {
  /** 1-based line number of the command. */
  readonly line: number;
  readonly command: string;
  readonly args: readonly Argument[];
  readonly input: string;
  /** Expected output. Every line ends with a newline. */
  readonly expected: string;
}

/** Error thrown for an invalid script or directive. */
export class ScriptError extends Error {
  override readonly name: string = 'ScriptError';
}

/** Error thrown for a directive with an unknown command. */
export class UnknownCommandError extends ScriptError {
  override readonly name = 'UnknownCommandError';

  constructor({ line, command }: Directive) {
    super(`line ${line}: unknown command ${command}`);
  }
}

/** Splits on whitespace outside parentheses. */
function splitArguments(text: string): string[] {
  const words: string[] = [];
  let word = '';
  let depth = 0;
  for (const ch of text) {
    if (ch === '(') depth += 1;
    if (ch === ')') depth -= 1;
    if (/\s/.test(ch) && depth === 0) {
      if (word !== '') words.push(word);
      word = '';
    } else {
      word += ch;
    }
  }
  if (depth !== 0) throw new ScriptError(`unbalanced parentheses in: ${text}`);
  if (word !== '') words.push(word);
  return words;
}

/** Splits a list on commas outside nested parentheses. */
function splitValues(text: string): string[] {
  if (text.trim() === '') return [];
  const values: string[] = [];
  let value = '';
  let depth = 0;
  for (const ch of text) {
    if (ch === '(') depth += 1;
    if (ch === ')') depth -= 1;
    if (ch === ',' && depth === 0) {
      values.push(value.trim());
      value = '';
    } else {
      value += ch;
    }
  }
  values.push(value.trim());
  return values;
}

function parseArgument(word: string): Argument {
  const at = word.indexOf('=');
  if (at < 0) return { key: word, values: [], hasValue: false };
  const key = word.slice(0, at);
  const value = word.slice(at + 1);
  if (value.startsWith('(') && value.endsWith(')'))
    return { key, values: splitValues(value.slice(1, -1)), hasValue: true };
  return { key, values: [value], hasValue: true };
}

/** Reads the expected output. Returns it with the index of the next line. */
function readExpected(
  lines: readonly string[],
  from: number,
): { readonly expected: string; readonly next: number } {
  let i = from;
  const expected: string[] = [];
  if (lines[i] === '----') {
    // After a double separator, blank lines are allowed until the next double separator.
    i += 1;
    while (i < lines.length && !(lines[i] === '----' && lines[i + 1] === '----'))
      expected.push(lines[i++] ?? '');
    i += 2;
  } else {
    while (i < lines.length && (lines[i] ?? '').trim() !== '') expected.push(lines[i++] ?? '');
  }
  return { expected: expected.map((line) => `${line}\n`).join(''), next: i };
}

/**
 * Parses a script.
 * @throws ScriptError if it is malformed
 */
export function parseScript(text: string): Directive[] {
  const lines = text.replaceAll('\r\n', '\n').split('\n');
  const directives: Directive[] = [];
  let i = 0;
  while (i < lines.length) {
    const line = i + 1;
    let head = (lines[i++] ?? '').trim();
    if (head === '' || head.startsWith('#')) continue;
    while (head.endsWith('\\') && i < lines.length)
      head = `${head.slice(0, -1)} ${(lines[i++] ?? '').trim()}`;
    const words = splitArguments(head);
    const input: string[] = [];
    while (i < lines.length && lines[i] !== '----') input.push(lines[i++] ?? '');
    if (i >= lines.length) throw new ScriptError(`line ${line}: no ---- after ${head}`);
    const { expected, next } = readExpected(lines, i + 1);
    i = next;
    directives.push({
      line,
      command: words[0] ?? '',
      args: words.slice(1).map(parseArgument),
      input: input.join('\n').trim(),
      expected,
    });
  }
  return directives;
}

export const argumentOf = ({ args }: Directive, key: string): Argument | undefined =>
  args.find((arg) => arg.key === key);

/**
 * Rejects unknown `key=value` arguments, so that a misspelled option does not silently fall back to
 * its default.
 */
export function checkKeys({ line, command, args }: Directive, known: readonly string[]): void {
  const strange = args.find(({ key, hasValue }) => hasValue && !known.includes(key));
  if (strange !== undefined)
    throw new ScriptError(`line ${line}: ${command} has no argument ${strange.key}`);
}

/** Returns the arguments without `=`, in order. */
export const positionals = ({ args }: Directive): string[] =>
  args.filter(({ hasValue }) => !hasValue).map(({ key }) => key);

/** Returns the single value of an argument, or undefined if the argument is absent. */
export function valueOf(directive: Directive, key: string): string | undefined {
  const found = argumentOf(directive, key);
  if (found === undefined) return undefined;
  const [value] = found.values;
  if (value === undefined || found.values.length !== 1)
    throw new ScriptError(`${directive.command}: ${key} needs one value`);
  return value;
}

/** Parses a non-negative integer. */
export function parseNumber(text: string | undefined, what: string): number {
  if (text === undefined || !/^\d+$/.test(text))
    throw new ScriptError(
      `${what}: ${text === undefined ? 'missing' : `"${text}"`} is not a number`,
    );
  return Number(text);
}

/** Parses a boolean using Go's rules. */
export function parseBoolean(text: string | undefined, what: string): boolean {
  const value = parseBool(text ?? '');
  if (value !== undefined) return value;
  throw new ScriptError(`${what}: ${text ?? 'nothing'} is neither true nor false`);
}

/** Returns a numeric argument, or undefined if it is absent. */
export function numberOf(directive: Directive, key: string): number | undefined {
  const value = valueOf(directive, key);
  return value === undefined ? undefined : parseNumber(value, `${directive.command} ${key}`);
}

/** Returns a boolean argument, or false if it is absent. */
export function flagOf(directive: Directive, key: string): boolean {
  const value = valueOf(directive, key);
  return value !== undefined && parseBoolean(value, `${directive.command} ${key}`);
}
