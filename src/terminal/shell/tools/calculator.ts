/** `bc` and `expr`. bc follows POSIX precision rules: a quotient has `scale` decimal places. */

import { CommandError } from '#terminal/shell/command-error.ts';
import type { ShellCommand } from '#terminal/shell/commands/command.ts';
import { readOptions } from '#terminal/shell/commands/options.ts';
import { printError, print } from '#terminal/shell/exec-context.ts';
import { basicToExtended, regexOf } from '#terminal/shell/regex/regex.ts';
import { readAll } from '#terminal/shell/streams.ts';
import { openInputs } from '#terminal/shell/tools/inputs.ts';
import { decodeLossless } from '#base/bytes.ts';

/** The value `units` × 10^-`scale`. */
interface Decimal {
  readonly units: bigint;
  readonly scale: number;
}

const SCALE_MAX = 1000;
/** Maximum digits in the result of `^`, to bound the running time. */
const POWER_MAX = 10_000;
const DEPTH_MAX = 100;

class BcError extends Error {}

const scaled = ({ units, scale }: Decimal, to: number): bigint =>
  to >= scale ? units * 10n ** BigInt(to - scale) : units / 10n ** BigInt(scale - to);
const whole = (value: Decimal): number => Number(scaled(value, 0));

class Bc {
  readonly #tokens: readonly string[];
  readonly #variables = new Map<string, Decimal>([
    ['ibase', { units: 10n, scale: 0 }],
    ['obase', { units: 10n, scale: 0 }],
  ]);
  #at = 0;
  #depth = 0;

  constructor(text: string, scale: number) {
    const plain = text
      .replace(/\/\*[\s\S]*?(?:\*\/|$)/g, (comment) => (comment.endsWith('*/') ? ' ' : comment))
      .replace(/#.*/g, '');
    this.#tokens =
      plain.match(
        /"[^"]*"|[0-9A-F]+\.?[0-9A-F]*|\.[0-9A-F]+|[a-z_]\w*|[<>=!]=|&&|\|\||[-+*/%^]=|\n|[^\s]/g,
      ) ?? [];
    this.#variables.set('scale', { units: BigInt(scale), scale: 0 });
  }

  #take(token: string): boolean {
    if (this.#tokens[this.#at] !== token) return false;
    this.#at++;
    return true;
  }

  #number(name: string): number {
    return whole(this.#variables.get(name) ?? { units: 0n, scale: 0 });
  }

  /** Yields the output of each statement. */
  *lines(): Generator<string> {
    while (this.#at < this.#tokens.length) {
      if (this.#take('\n') || this.#take(';')) continue;
      const token = this.#tokens[this.#at] ?? '';
      if (token === 'quit' || token === 'halt') return;
      if (token.startsWith('"')) {
        this.#at++;
        yield token.slice(1, -1);
        continue;
      }
      if (/^(if|while|for|define|print|read)$/.test(token))
        throw new BcError(`${token} is not supported here`);
      const isSilent =
        /^[a-z_]/.test(token) && /^[-+*/%^]?=$/.test(this.#tokens[this.#at + 1] ?? '');
      const value = this.#value();
      const next = this.#tokens[this.#at];
      if (next !== undefined && next !== '\n' && next !== ';') throw new BcError('syntax error');
      if (!isSilent) yield `${this.#text(value)}\n`;
    }
  }

  #text({ units, scale }: Decimal): string {
    const base = this.#number('obase');
    if (base !== 10 && base >= 2 && base <= 16)
      return (units / 10n ** BigInt(scale)).toString(base).toUpperCase();
    const digits = (units < 0n ? -units : units).toString().padStart(scale, '0');
    const front = digits.slice(0, digits.length - scale).replace(/^0+(?=\d)/, '');
    const text =
      scale === 0 ? front : `${front === '0' ? '' : front}.${digits.slice(digits.length - scale)}`;
    return units === 0n ? '0' : (units < 0n ? '-' : '') + text;
  }

  #value(): Decimal {
    if (++this.#depth > DEPTH_MAX) throw new BcError('nested too deeply');
    try {
      const [name = '', operator = ''] = this.#tokens.slice(this.#at, this.#at + 2);
      if (!/^[a-z_]/.test(name) || !/^[-+*/%^]?=$/.test(operator)) return this.#compared();
      this.#at += 2;
      const given = this.#value();
      const value =
        operator === '='
          ? given
          : this.#combined(
              operator.charAt(0),
              this.#variables.get(name) ?? { units: 0n, scale: 0 },
              given,
            );
      if (name === 'scale' && (whole(value) < 0 || whole(value) > SCALE_MAX))
        throw new BcError(`scale goes to ${SCALE_MAX} here`);
      this.#variables.set(name, value);
      return value;
    } finally {
      this.#depth--;
    }
  }

  #compared(): Decimal {
    let left = this.#sum();
    for (
      let token = this.#tokens[this.#at] ?? '';
      /^([<>]=?|[=!]=)$/.test(token);
      token = this.#tokens[this.#at] ?? ''
    ) {
      this.#at++;
      const right = this.#sum();
      const scale = Math.max(left.scale, right.scale);
      const [a, b] = [scaled(left, scale), scaled(right, scale)];
      const holds = {
        '<': a < b,
        '<=': a <= b,
        '>': a > b,
        '>=': a >= b,
        '==': a === b,
        '!=': a !== b,
      }[token];
      left = { units: holds === true ? 1n : 0n, scale: 0 };
    }
    return left;
  }

  #sum(): Decimal {
    let left = this.#product();
    for (
      let token = this.#tokens[this.#at];
      token === '+' || token === '-';
      token = this.#tokens[this.#at]
    ) {
      this.#at++;
      left = this.#combined(token, left, this.#product());
    }
    return left;
  }

  #product(): Decimal {
    let left = this.#power();
    for (
      let token = this.#tokens[this.#at];
      token === '*' || token === '/' || token === '%';
      token = this.#tokens[this.#at]
    ) {
      this.#at++;
      left = this.#combined(token, left, this.#power());
    }
    return left;
  }

  #power(): Decimal {
    const base = this.#primary();
    return this.#take('^') ? this.#combined('^', base, this.#power()) : base;
  }

  #combined(operator: string, a: Decimal, b: Decimal): Decimal {
    const setting = this.#number('scale');
    const most = Math.max(a.scale, b.scale);
    switch (operator) {
      case '+':
        return { units: scaled(a, most) + scaled(b, most), scale: most };
      case '-':
        return { units: scaled(a, most) - scaled(b, most), scale: most };
      case '*': {
        const scale = Math.min(a.scale + b.scale, Math.max(setting, most));
        return {
          units: scaled({ units: a.units * b.units, scale: a.scale + b.scale }, scale),
          scale,
        };
      }
      case '/':
        if (b.units === 0n) throw new BcError('Divide by zero');
        return { units: scaled(a, setting + b.scale) / b.units, scale: setting };
      case '%':
        return this.#combined('-', a, this.#exact(this.#combined('/', a, b), b));
      default: {
        const times = whole(b);
        if (Math.abs(times) * String(a.units).length > POWER_MAX)
          throw new BcError('this power is too large here');
        if (times < 0)
          return this.#combined(
            '/',
            { units: 1n, scale: 0 },
            this.#combined('^', a, { units: BigInt(-times), scale: 0 }),
          );
        const scale = Math.min(a.scale * times, Math.max(setting, a.scale));
        return {
          units: scaled({ units: a.units ** BigInt(times), scale: a.scale * times }, scale),
          scale,
        };
      }
    }
  }

  /** Multiplies without truncating. */
  #exact(a: Decimal, b: Decimal): Decimal {
    return { units: a.units * b.units, scale: a.scale + b.scale };
  }

  #primary(): Decimal {
    const token = this.#tokens[this.#at++] ?? '';
    if (token === '-') {
      const { units, scale } = this.#primary();
      return { units: -units, scale };
    }
    if (token === '(') {
      const value = this.#value();
      if (!this.#take(')')) throw new BcError('syntax error');
      return value;
    }
    if (/^[0-9A-F.]/.test(token)) return this.#literal(token);
    if (!/^[a-z_]/.test(token)) throw new BcError('syntax error');
    if (!this.#take('(')) return this.#variables.get(token) ?? { units: 0n, scale: 0 };
    const argument = this.#value();
    if (!this.#take(')')) throw new BcError('syntax error');
    if (token === 'length')
      return { units: BigInt(String(argument.units).replace('-', '').length), scale: 0 };
    if (token !== 'sqrt' || argument.units < 0n)
      throw new BcError(`${token}() is not supported here`);
    const scale = Math.max(this.#number('scale'), argument.scale);
    return { units: rootOf(scaled(argument, 2 * scale)), scale };
  }

  #literal(token: string): Decimal {
    const base = this.#number('ibase');
    const [front = '', back = ''] = token.split('.');
    if (base === 10)
      return { units: BigInt((front + back).replace(/[A-F]/g, '9') || '0'), scale: back.length };
    return {
      units: Array.from(front).reduce(
        (sum, digit) => sum * BigInt(base) + BigInt(Number.parseInt(digit, 16)),
        0n,
      ),
      scale: 0,
    };
  }
}

/** Computes the integer square root with Newton's method. */
function rootOf(value: bigint): bigint {
  if (value < 2n) return value;
  let root = 1n << BigInt((value.toString(2).length + 1) >> 1);
  for (let next = (root + value / root) >> 1n; next < root; next = (root + value / root) >> 1n)
    root = next;
  return root;
}

const bc: ShellCommand = function* (frame, args) {
  const { flags, rest } = readOptions('bc', args, 'lqsw', 'mathlib=l quiet=q standard=s warn=w');
  const { inputs, missing } = yield* openInputs(frame, 'bc', rest);
  for (const { pipe } of inputs) {
    const machine = new Bc(decodeLossless(yield* readAll(pipe)), flags.has('l') ? 20 : 0);
    try {
      for (const line of machine.lines()) yield* print(frame, line);
    } catch (error) {
      if (!(error instanceof BcError)) throw error;
      yield* printError(frame, `(standard_in) 1: ${error.message}\n`);
    }
  }
  return missing > 0 ? 1 : 0;
};

const LEVELS: readonly (readonly string[])[] = [
  ['|'],
  ['&'],
  ['=', '==', '!=', '<', '<=', '>', '>='],
  ['+', '-'],
  ['*', '/', '%'],
  [':'],
];
const exprError = (text: string): CommandError => new CommandError(`expr: ${text}`, 2);
const isWhole = (text: string): boolean => /^-?\d+$/.test(text);

/** Evaluator for `expr`, where each operator and operand is a separate argument. */
class Expr {
  readonly #words: readonly string[];
  #at = 0;

  constructor(words: readonly string[]) {
    this.#words = words;
  }

  result(): string {
    if (this.#words.length === 0) throw exprError('missing operand');
    const value = this.#level(0);
    if (this.#at < this.#words.length)
      throw exprError(`syntax error: unexpected argument '${this.#words[this.#at] ?? ''}'`);
    return value;
  }

  #level(level: number): string {
    const operators = LEVELS[level];
    if (operators === undefined) return this.#primary();
    let left = this.#level(level + 1);
    for (
      let word = this.#words[this.#at];
      word !== undefined && operators.includes(word);
      word = this.#words[this.#at]
    ) {
      this.#at++;
      left = combined(word, left, this.#level(level + 1));
    }
    return left;
  }

  #primary(): string {
    const word = this.#words[this.#at++];
    if (word === undefined)
      throw exprError(`syntax error: missing argument after '${this.#words.at(-1) ?? ''}'`);
    const next = this.#words[this.#at];
    if (word === '(') {
      const value = this.#level(0);
      if (this.#words[this.#at++] !== ')') throw exprError("syntax error: expecting ')'");
      return value;
    }
    if (next === undefined || LEVELS.flat().includes(next)) return word;
    if (word === 'length') return String(Array.from(this.#primary()).length);
    if (word === 'match') return combined(':', this.#primary(), this.#primary());
    if (word === 'index') {
      const [text, set] = [this.#primary(), this.#primary()];
      return String(Array.from(text).findIndex((ch) => set.includes(ch)) + 1);
    }
    if (word === 'substr') {
      const [text, from, length] = [
        this.#primary(),
        Number(this.#primary()),
        Number(this.#primary()),
      ];
      return text.slice(from - 1, from - 1 + length);
    }
    return word;
  }
}

function combined(operator: string, a: string, b: string): string {
  const isNull = (text: string): boolean => text === '' || /^-?0+$/.test(text);
  if (operator === '|') return isNull(a) ? (isNull(b) ? '0' : b) : a;
  if (operator === '&') return isNull(a) || isNull(b) ? '0' : a;
  if (operator === ':') {
    const found = regexOf(`^(?:${basicToExtended(b)})`).find(a);
    return b.includes('\\(') ? (found?.groups[1]?.text ?? '') : String(found?.text.length ?? 0);
  }
  if (/^[-+*/%]$/.test(operator)) {
    if (!isWhole(a) || !isWhole(b)) throw exprError('non-integer argument');
    const [x, y] = [BigInt(a), BigInt(b)];
    if (y === 0n && (operator === '/' || operator === '%')) throw exprError('division by zero');
    return String(
      operator === '+'
        ? x + y
        : operator === '-'
          ? x - y
          : operator === '*'
            ? x * y
            : operator === '/'
              ? x / y
              : x % y,
    );
  }
  const order =
    isWhole(a) && isWhole(b) ? Number(BigInt(a) - BigInt(b)) : a < b ? -1 : a > b ? 1 : 0;
  const holds = {
    '=': order === 0,
    '==': order === 0,
    '!=': order !== 0,
    '<': order < 0,
    '<=': order <= 0,
    '>': order > 0,
    '>=': order >= 0,
  };
  return Object.entries(holds).some(([name, value]) => name === operator && value) ? '1' : '0';
}

const expr: ShellCommand = function* (frame, args) {
  const result = new Expr(args).result();
  yield* print(frame, `${result}\n`);
  return result === '' || /^-?0+$/.test(result) ? 1 : 0;
};

export const CALCULATORS: Readonly<Record<string, ShellCommand>> = { bc, expr };
