/**
 * Implements `find`: name, type, size and age tests, Boolean operators and parentheses, and
 * `-print`, `-printf`, `-delete` and `-exec`.
 */

import { MICROS_PER_SECOND } from '#base/brand.ts';
import { CommandError } from '#terminal/shell/command-error.ts';
import { resolvePath } from '#terminal/file-request.ts';
import type { ShellCommand } from '#terminal/shell/commands/command.ts';
import { printError, print, type ExecContext } from '#terminal/shell/exec-context.ts';
import { basicToExtended, regexOf } from '#terminal/shell/regex/regex.ts';
import { capitalizeError } from '#terminal/shell/words/capitalize-error.ts';
import { matchesPattern } from '#terminal/shell/words/pattern.ts';
import type { Task } from '#terminal/shell/task.ts';
import {
  changedAt,
  parseFileTime,
  tryWalk,
  type WalkEntry,
} from '#terminal/shell/tools/file-tools.ts';
import { unescape } from '#terminal/shell/tools/format.ts';
import { decodeLossless } from '#base/bytes.ts';
import { formatDate } from '#terminal/text/dates.ts';

type Test = (found: WalkEntry) => boolean;

const SIZES: Readonly<Record<string, number>> = {
  c: 1,
  w: 2,
  b: 512,
  k: 1024,
  M: 1024 ** 2,
  G: 1024 ** 3,
};

/** Parses a numeric argument: `+5` (more than), `-5` (less than) or `5` (exactly). */
function counted(option: string, text: string): (value: number) => boolean {
  const [, sign, digits] = /^([-+]?)(\d+)$/.exec(text) ?? [];
  if (digits === undefined)
    throw new CommandError(`find: invalid argument '${text}' to '${option}'`);
  const wanted = Number(digits);
  return (value) =>
    sign === '+' ? value > wanted : sign === '-' ? value < wanted : value === wanted;
}

/**
 * Builds a test that takes an argument.
 * @param now Virtual time in microseconds.
 */
function testOf(option: string, text: string, now: number): Test | undefined {
  const name = (path: string): Test => {
    const [pattern, plain] = option.startsWith('-i')
      ? [text.toLowerCase(), path.toLowerCase()]
      : [text, path];
    return () => matchesPattern(plain, [{ text: pattern, literal: false }]);
  };
  switch (option) {
    case '-name':
    case '-iname':
      return (found) => name(found.entry.name)(found);
    case '-path':
    case '-ipath':
      return (found) => name(found.name)(found);
    case '-type':
      return ({ entry }) => text.includes(entry.folder ? 'd' : 'f');
    case '-maxdepth':
      return ({ depth }) => depth <= Number(text);
    case '-mindepth':
      return ({ depth }) => depth >= Number(text);
    case '-mtime':
    case '-ctime':
    case '-mmin': {
      const holds = counted(option, text);
      // GNU find rounds minutes up and days down.
      const begun = option === '-mmin' && !text.startsWith('-') ? 1 : 0;
      const span = option === '-mmin' ? 60_000_000 : 86_400_000_000;
      return ({ entry }) => holds(Math.floor((now - (entry.changedAt ?? 0)) / span) + begun);
    }
    case '-size': {
      const unit = SIZES[/[a-zA-Z]$/.exec(text)?.[0] ?? 'b'];
      if (unit === undefined) throw new CommandError(`find: invalid -size type '${text}'`);
      const holds = counted(option, text.replace(/[a-zA-Z]$/, ''));
      return ({ entry }) => holds(Math.ceil(entry.bytes / unit));
    }
    default:
      return undefined;
  }
}

/** A find expression. Actions are tests with side effects. */
type Expression =
  | { readonly type: 'test'; readonly test: Test }
  | { readonly type: 'and' | 'or'; readonly parts: readonly Expression[] }
  | { readonly type: 'not'; readonly of: Expression }
  | { readonly type: 'print'; readonly form: string }
  | { readonly type: 'delete' }
  | { readonly type: '-newer' | '-newermt'; readonly than: string }
  | { readonly type: 'exec'; readonly argv: readonly string[] };

const PRINT: Expression = { type: 'print', form: '%p\n' };
const ALWAYS: Expression = { type: 'and', parts: [] };
const EMACS: Readonly<Record<string, string>> = {
  '+': '\\+',
  '?': '\\?',
  '\\+': '+',
  '\\?': '?',
  '\\{': '{',
};
const WORDS_MAX = 1000;

/** Parser for the expression that follows the starting points. */
class Reader {
  /** Depth limits, which apply regardless of their position. */
  readonly limits: Test[] = [];
  /** `-exec … +` commands, each of which runs once with all matching names. */
  readonly batches: { readonly argv: readonly string[]; readonly names: string[] }[] = [];
  readonly #words: string[];
  readonly #now: number;
  #acts = false;
  #regexType = 'emacs';
  /** Directories that are not descended into. */
  readonly pruned: string[] = [];
  /** `-quit` was reached. */
  hasQuit = false;

  constructor(words: readonly string[], now: number) {
    this.#words = [...words];
    this.#now = now;
  }

  whole(): Expression {
    if (this.#words.length > WORDS_MAX)
      throw new CommandError(`find: at most ${WORDS_MAX} words here`);
    const expression = this.#either();
    if (this.#words.length > 0) throw new CommandError("find: you have too many ')'");
    return this.#acts ? expression : { type: 'and', parts: [expression, PRINT] };
  }

  #either(): Expression {
    const parts: Expression[] = [];
    for (let word = this.#words[0]; word !== undefined && word !== ')'; word = this.#words[0]) {
      if (word === '-o' || word === '-or') {
        this.#words.shift();
        return { type: 'or', parts: [{ type: 'and', parts }, this.#either()] };
      }
      parts.push(this.#one());
    }
    return { type: 'and', parts };
  }

  #one(): Expression {
    const word = this.#words.shift() ?? '';
    this.#acts ||= /^-(?:print|delete|exec)/.test(word);
    if (word === '!' || word === '-not') return { type: 'not', of: this.#one() };
    if (word === '-a' || word === '-and' || word === '-depth' || word === '-xdev') return ALWAYS;
    if (word === '-empty') return { type: 'test', test: ({ isEmpty }) => isEmpty };
    if (word === '-quit') return { type: 'test', test: () => !(this.hasQuit = true) };
    if (word === '-prune') return { type: 'test', test: ({ name }) => this.pruned.push(name) > 0 };
    if (word === '-regex' || word === '-iregex') return this.#regex(word === '-iregex' ? 'i' : '');
    if (word === '-regextype') {
      this.#regexType = this.#words.shift() ?? '';
      return ALWAYS;
    }
    if (word === '-print') return PRINT;
    if (word === '-print0') return { type: 'print', form: '%p\0' };
    if (word === '-printf')
      return { type: 'print', form: decodeLossless(unescape(this.#words.shift() ?? '')) };
    if (word === '-delete') return { type: 'delete' };
    if (word === '-newer' || word === '-newermt')
      return { type: word, than: this.#words.shift() ?? '' };
    if (word === '-exec') return this.#exec();
    if (word === '(') {
      const inner = this.#either();
      if (this.#words.shift() !== ')') throw new CommandError("find: missing ')'");
      return inner;
    }
    const test = testOf(word, this.#words.shift() ?? '', this.#now);
    if (test === undefined)
      throw new CommandError(
        `find: ${word} is not supported here (-name, -type, -mtime, -size, -exec and -delete are)`,
      );
    if (!word.endsWith('depth')) return { type: 'test', test };
    this.limits.push(test);
    return ALWAYS;
  }

  #regex(flags: string): Expression {
    const text = this.#words.shift() ?? '';
    // Emacs syntax is basic regex syntax except for `+` and `?`.
    const basic =
      this.#regexType === 'emacs'
        ? text.replace(/\[[^\]]+\]?|\\?./g, (item) => EMACS[item] ?? item)
        : text;
    const regex = regexOf(
      `^(?:${/extended|egrep|awk/.test(this.#regexType) ? text : basicToExtended(basic)})$`,
      'posix',
      flags,
    );
    return { type: 'test', test: ({ name }) => regex.test(name) };
  }

  #exec(): Expression {
    const stop = this.#words.findIndex((word) => word === ';' || word === '+');
    if (stop < 0) throw new CommandError("find: missing argument to '-exec'");
    const argv = this.#words.splice(0, stop);
    if (this.#words.shift() === ';') return { type: 'exec', argv };
    const names: string[] = [];
    this.batches.push({ argv, names });
    return { type: 'test', test: ({ name }) => names.push(name) > 0 };
  }
}

function printed(form: string, { name, entry }: WalkEntry, epochMillis: number): string {
  const seconds = `${(epochMillis / 1000 + (entry.changedAt ?? 0) / MICROS_PER_SECOND).toFixed(6)}0000`;
  const values: Readonly<Record<string, string>> = {
    '%p': name,
    '%f': entry.name,
    '%s': String(entry.bytes),
    '%T@': seconds,
    '%%': '%',
  };
  return form.replace(/%T?./g, (code) => {
    if (code === '%T+') return formatDate(Math.floor(Number(seconds) * 1000), 0, '%F+%T.%N0');
    if (/%T[YmdHMF]/.test(code))
      return formatDate(Number(seconds) * 1000, 0, code.replace('T', ''));
    const value = values[code];
    if (value === undefined)
      throw new CommandError(`find: ${code} is not supported here (%p, %f, %s and %T@ are)`);
    return value;
  });
}

function* evaluateExpression<W>(
  frame: ExecContext<W>,
  expression: Expression,
  found: WalkEntry,
  outcome: { code: number },
): Task<boolean, W> {
  const { host } = frame.state.shared;
  switch (expression.type) {
    case 'test':
      return expression.test(found);
    case '-newer':
      return (found.entry.changedAt ?? 0) > (yield* changedAt(frame, expression.than));
    case '-newermt':
      return (found.entry.changedAt ?? 0) > parseFileTime(frame, 'find', expression.than);
    case 'not':
      return !(yield* evaluateExpression(frame, expression.of, found, outcome));
    case 'and':
    case 'or': {
      const stopsAt = expression.type === 'or';
      for (const part of expression.parts)
        if ((yield* evaluateExpression(frame, part, found, outcome)) === stopsAt) return stopsAt;
      return !stopsAt;
    }
    case 'print':
      yield* print(frame, printed(expression.form, found, host.epochMillis()));
      return true;
    case 'delete': {
      if (found.name === '.') return true;
      const answer = yield* host.file({
        type: 'remove',
        path: resolvePath(found.name, frame.state.cwd),
        recursive: found.isEmpty && found.entry.folder,
      });
      if (answer.type !== 'error') return true;
      yield* printError(
        frame,
        `find: cannot delete '${found.name}': ${capitalizeError(answer.message)}\n`,
      );
      outcome.code = 1;
      return false;
    }
    case 'exec':
      return (
        (yield* frame.command(
          expression.argv.map((word) => word.replaceAll('{}', found.name)),
          frame,
        )) === 0
      );
  }
}

export const find: ShellCommand = function* (frame, args) {
  const first = args.findIndex((a) => a.startsWith('-') || a === '!' || a === '(');
  const roots = first < 0 ? args : args.slice(0, first);
  const reader = new Reader(args.slice(roots.length), frame.state.shared.host.now());
  const expression = reader.whole();
  const outcome = { code: 0 };
  for (const root of roots.length === 0 ? ['.'] : roots) {
    const all = yield* tryWalk(frame, root, args.includes('-delete') || args.includes('-depth'));
    if (all.length === 0) outcome.code = 1;
    for (const found of all)
      if (
        !reader.hasQuit &&
        !reader.pruned.some((name) => found.name.startsWith(`${name}/`)) &&
        reader.limits.every((test) => test(found))
      )
        yield* evaluateExpression(frame, expression, found, outcome);
  }
  for (const { argv, names } of reader.batches) {
    const words = argv.flatMap((word) => (word === '{}' ? names : [word]));
    if (names.length > 0 && (yield* frame.command(words, frame)) !== 0) outcome.code = 1;
  }
  return outcome.code;
};
