/**
 * Word expansion in the order of POSIX section 2.6: braces, variables, `$(…)`, `$((…))`, field
 * splitting and pathnames.
 */

import { CommandError, FatalShellError } from '#terminal/shell/command-error.ts';
import type { ArithmeticExpression, ParameterExpansionPart, Word, WordPart } from 'unbash';
import { HOME, resolvePath } from '#terminal/file-request.ts';
import { formatArithmetic } from '#terminal/shell/words/arithmetic.ts';
import { expandBraces } from '#terminal/shell/words/braces.ts';
import { randomNumber } from '#terminal/shell/words/random.ts';
import type { ExecContext } from '#terminal/shell/exec-context.ts';
import {
  evaluateArithmetic,
  evaluateInteger,
  resolveSubscript,
  evaluateNumber,
} from '#terminal/shell/words/numbers.ts';
import { applyOperation } from '#terminal/shell/words/parameter.ts';
import {
  isPattern,
  matchesPattern,
  patternFlags,
  patternOf,
  textOf,
  type PatternPiece,
} from '#terminal/shell/words/pattern.ts';
import {
  arrayNamed,
  unsetVariableExitCode,
  variable,
  variableNamesWithPrefix,
  type ShellState,
  SHELL_PID,
} from '#terminal/shell/state.ts';
import type { Task } from '#terminal/shell/task.ts';
import { decodeAnsiQuoted } from '#terminal/text/ansi-quote.ts';
import { inSingleQuotes } from '#base/text/shell-quote.ts';

/** Maximum number of words in an expanded command. */
const FIELDS_MAX = 100_000;
/** A longer word cannot be a path. It might be JSON that contains a bracket, for example. */
const PATH_LENGTH_MAX = 4096;

const isSeparatingBlank = (ch: string | undefined, separators: string): boolean =>
  ch !== undefined && ' \t\n'.includes(ch) && separators.includes(ch);

/** Splits expanded text into fields. */
class Fields {
  readonly done: PatternPiece[][] = [];
  #open: PatternPiece[] | undefined;

  add(text: string, literal = true): void {
    (this.#open ??= []).push({ text, literal });
  }

  /** Joins all fields into one word, separated by spaces. */
  joined(): readonly PatternPiece[] {
    return this.done.flatMap((field, i) =>
      i === 0 ? field : [{ text: ' ', literal: true }, ...field],
    );
  }

  close(): void {
    if (this.#open !== undefined) this.done.push(this.#open);
    this.#open = undefined;
    if (this.done.length > FIELDS_MAX)
      throw new CommandError(`a command has at most ${FIELDS_MAX} words`);
  }

  /**
   * Splits an unquoted expansion on `IFS`. A run of whitespace is one separator, while other
   * characters each count separately.
   */
  split(text: string, separators: string): void {
    let piece = '';
    const end = (): void => {
      if (piece !== '') this.add(piece, !isPattern(piece));
      piece = '';
    };
    for (let at = 0; at < text.length;) {
      const ch = text.charAt(at);
      if (!separators.includes(ch)) {
        piece += ch;
        at++;
        continue;
      }
      end();
      while (isSeparatingBlank(text[at], separators)) at++;
      if (at < text.length && separators.includes(text.charAt(at))) {
        if (this.#open === undefined) this.add('');
        at++;
        while (isSeparatingBlank(text[at], separators)) at++;
      }
      this.close();
    }
    end();
  }
}

/** Expands all words of a command. */
export function* expandWords<W>(frame: ExecContext<W>, words: readonly Word[]): Task<string[], W> {
  const out: string[] = [];
  for (const word of words) {
    for (const single of expandBraces(word)) {
      const fields = yield* expandFields(frame, single);
      for (const field of fields) out.push(...(yield* matchNames(frame, field)));
    }
  }
  return out;
}

/** Expands a word without field splitting, as in an assignment, a redirection target or `case`. */
export function* expandOne<W>(frame: ExecContext<W>, word: Word): Task<string, W> {
  return textOf(yield* expandPattern(frame, word));
}

/** Like `expandOne`, but preserves which parts are patterns. */
export function* expandPattern<W>(
  frame: ExecContext<W>,
  word: Word,
): Task<readonly PatternPiece[], W> {
  const fields = new Fields();
  fields.add('');
  yield* addWord(frame, word, fields, 'whole');
  fields.close();
  return fields.joined();
}

function* expandFields<W>(frame: ExecContext<W>, word: Word): Task<PatternPiece[][], W> {
  const fields = new Fields();
  yield* addWord(frame, word, fields, 'split');
  fields.close();
  return fields.done;
}

function* addWord<W>(
  frame: ExecContext<W>,
  word: Word,
  fields: Fields,
  quoting: Quoting,
): Task<void, W> {
  const { parts } = word;
  if (parts === undefined) {
    fields.add(withHome(frame, word, quoting));
    return;
  }
  for (const [i, part] of parts.entries()) {
    if (i === 0 && part.type === 'Literal') fields.add(withHome(frame, part, quoting));
    else yield* addPart(frame, part, fields, quoting);
  }
}

/**
 * Expands `~` and `~/…` at the start of a word, or in an assignment-like argument such as `of=~/x`.
 */
function withHome<W>(
  { state }: ExecContext<W>,
  { value, text }: Pick<Word, 'value' | 'text'>,
  quoting: Quoting,
): string {
  const tilde = quoting === 'split' ? /^(?:[A-Za-z_]\w*=)?~(?:\/|$)/ : /^~(?:\/|$)/;
  return tilde.test(text) ? value.replace('~', () => variable(state, 'HOME') ?? HOME) : value;
}

/** How an expansion's result is used: split into fields, as part of a pattern, or literally. */
type Quoting = 'split' | 'whole' | 'quoted';

/** Resolves an indirect `${!name}` whose value is `a[1]` or `a[@]`. */
function direct<W>({ state }: ExecContext<W>, part: WordPart): WordPart {
  if (part.type !== 'ParameterExpansion' || part.prefix !== '!' || part.index !== undefined)
    return part;
  const [, parameter, text = ''] =
    /^(\w+)\[(.+)\]$/.exec(valueOf(state, part.parameter) ?? '') ?? [];
  if (parameter === undefined) return part;
  return {
    ...part,
    parameter,
    prefix: undefined,
    index: { type: 'Word', text, value: text, pos: part.pos, end: part.end, parts: undefined },
  };
}

function* addPart<W>(
  frame: ExecContext<W>,
  written: WordPart,
  fields: Fields,
  quoting: Quoting,
): Task<void, W> {
  const part = direct(frame, written);
  const quoted = quoting !== 'split';
  const put = (text: string): void =>
    quoted
      ? fields.add(text, quoting === 'quoted')
      : fields.split(text, variable(frame.state, 'IFS') ?? ' \t\n');
  const putEach = (items: readonly string[]): void => {
    for (const [i, item] of items.entries()) {
      if (i > 0) fields.close();
      put(item);
    }
  };
  switch (part.type) {
    case 'Literal':
    case 'SingleQuoted':
      return fields.add(part.value);
    // The parser's value loses bytes that are not UTF-8. As in bash, a NUL ends the string.
    case 'AnsiCQuoted':
      return fields.add(decodeAnsiQuoted(part.text.slice(2, -1)).replace(/\0.*/s, ''));
    case 'DoubleQuoted':
    case 'LocaleString': {
      const [only] = part.parts.length === 1 ? part.parts.map((inner) => direct(frame, inner)) : [];
      if (only !== undefined && isAllArguments(only)) return addArguments(frame, fields);
      if (
        only?.type === 'ParameterExpansion' &&
        isAllItems(only) &&
        selectedOperand(frame, only) !== undefined
      )
        return yield* addPart(frame, only, fields, 'quoted');
      if (only?.type === 'ParameterExpansion' && (isAllItems(only) || isChangedArguments(only)))
        return addItems(joinedIfStar(frame, only, yield* itemsOf(frame, only)), fields);
      fields.add('');
      for (const inner of part.parts) yield* addPart(frame, inner, fields, 'quoted');
      return;
    }
    case 'Glob':
    case 'ExtendedGlob':
      return yield* addGlob(frame, part, fields);
    case 'ProcessSubstitution':
      return fields.add(
        part.script === undefined ? '' : frame.stream(part.script, frame, part.operator === '>'),
      );
    case 'BraceExpansion':
      return fields.add(part.text); // anything that expandBraces left is literal
    case 'SimpleExpansion':
      if (isAllArguments(part)) return putEach(frame.state.args);
      return put(lookUpParameter(frame, part.text.slice(1)));
    case 'ParameterExpansion': {
      // In `${user:+--user "$user"}`, the inner quotes control splitting.
      const word = !quoted || isAllItems(part) ? selectedOperand(frame, part) : undefined;
      if (word !== undefined) {
        if (word.parts === undefined) put(withHome(frame, word, 'whole'));
        for (const inner of word.parts ?? []) {
          if (inner.type === 'Literal') put(inner.value);
          else yield* addPart(frame, inner, fields, quoting);
        }
        return;
      }
      if (isAllArguments(part)) return putEach(frame.state.args);
      if (isChangedArguments(part) && quoted)
        return putEach(joinedIfStar(frame, part, yield* itemsOf(frame, part)));
      if (isAllItems(part) || isChangedArguments(part)) return putEach(yield* itemsOf(frame, part));
      return put(yield* parameterValue(frame, part));
    }
    case 'CommandExpansion':
      return put(part.script === undefined ? '' : yield* frame.substitute(part.script, frame));
    case 'ArithmeticExpansion':
      return put(
        String(part.expression === undefined ? 0 : yield* arithmetic(frame, part.expression)),
      );
  }
}

/** Expands variables and removes quotes inside `[$chars]` and `@($a|b)`. */
function* addGlob<W>(
  frame: ExecContext<W>,
  glob: Extract<WordPart, { readonly type: 'Glob' | 'ExtendedGlob' }>,
  fields: Fields,
): Task<void, W> {
  const addWritten = (text: string): void => {
    for (const [i, piece] of text.split(/\\(.)/s).entries()) fields.add(piece, i % 2 === 1);
  };
  if (glob.parts === undefined) return addWritten(glob.text);
  addWritten(glob.type === 'Glob' ? '[' : `${glob.operator}(`);
  for (const part of glob.parts) {
    if (part.type === 'Literal') addWritten(part.text);
    else yield* addPart(frame, part, fields, 'whole');
  }
  addWritten(glob.text.slice(-1));
}

/** Returns the word of `${a:+word}` or `${a:-word}` if the expansion selects it. */
function selectedOperand<W>(
  { state }: ExecContext<W>,
  { parameter, prefix, index, operation }: ParameterExpansionPart,
): Word | undefined {
  if (
    operation?.type !== 'Default' ||
    prefix !== undefined ||
    !/^\w+$/.test(parameter) ||
    (index?.text ?? '@') !== '@'
  )
    return undefined;
  const items =
    index === undefined ? [] : [...(arrayNamed(state, parameter)?.items.values() ?? [])];
  const value = items.length === 0 ? valueOf(state, parameter) : items.join(' ');
  const isMissing = value === undefined || (value === '' && operation.operator.startsWith(':'));
  return operation.operator.endsWith(isMissing ? '-' : '+') ? operation.operand : undefined;
}

/** Returns the value of a variable or positional parameter. */
const valueOf = <W>(state: ShellState<W>, name: string): string | undefined =>
  name === '0'
    ? state.name
    : /^\d+$/.test(name)
      ? state.args[Number(name) - 1]
      : variable(state, name);

const isAllArguments = (part: WordPart): boolean =>
  (part.type === 'SimpleExpansion' && part.text === '$@') ||
  (part.type === 'ParameterExpansion' &&
    part.parameter === '@' &&
    part.operation === undefined &&
    part.prefix === undefined);

const addArguments = <W>(frame: ExecContext<W>, fields: Fields): void =>
  addItems(frame.state.args, fields);

function addItems(items: readonly string[], fields: Fields): void {
  for (const [i, item] of items.entries()) {
    if (i > 0) fields.close();
    fields.add(item);
  }
}

/** Matches `${a[@]}`, `${!a[@]}` (subscripts) and `${!ETCD_@}` (variable names). */
const isAllItems = (part: ParameterExpansionPart): boolean =>
  (part.index?.text === '@' && part.prefix !== '#') ||
  (part.operation?.type === 'Names' && part.operation.operator === '@');

/**
 * Matches a slice or transformation of the positional parameters, such as `${@:2}` or `${*%.db}`.
 */
const isChangedArguments = (part: ParameterExpansionPart): boolean =>
  (part.parameter === '@' || part.parameter === '*') &&
  part.operation !== undefined &&
  part.prefix === undefined &&
  part.index === undefined;

/** `"${*:2}"` is one word. */
const joinedIfStar = <W>(
  frame: ExecContext<W>,
  { parameter }: ParameterExpansionPart,
  items: readonly string[],
): readonly string[] =>
  parameter === '*' ? [items.join((variable(frame.state, 'IFS') ?? ' ').slice(0, 1))] : items;

/**
 * Expands `${a[@]}`, `${a[@]:1:2}`, `${a[@]%.x}` or `${!a[@]}`. A scalar is treated as a
 * one-element array.
 */
function* itemsOf<W>(
  frame: ExecContext<W>,
  { parameter, prefix, operation }: ParameterExpansionPart,
): Task<readonly string[], W> {
  if (operation?.type === 'Names') return variableNamesWithPrefix(frame.state, parameter);
  const isArguments = parameter === '@' || parameter === '*';
  const array = isArguments ? undefined : arrayNamed(frame.state, parameter);
  if (prefix === '!') return Array.from(array?.items.keys() ?? []);
  // Slices of the positional parameters count from `$0`.
  const first = operation?.type === 'Slice' ? [frame.state.name] : [];
  const items = isArguments
    ? [...first, ...frame.state.args]
    : Array.from(array?.items.values() ?? []);
  if (operation === undefined) return items;
  if (operation.type === 'Slice') {
    const from = evaluateNumber(frame, yield* expandOne(frame, operation.offset));
    const length =
      operation.length === undefined
        ? Infinity
        : evaluateNumber(frame, yield* expandOne(frame, operation.length));
    const index = from < 0 ? Number(array?.keyOf(from) ?? items.length + from) : from;
    if (index < 0) return [];
    const begin =
      array?.named === false
        ? [...array.items.keys()].filter((key) => Number(key) < index).length
        : index;
    return items.slice(begin, begin + length);
  }
  const of = (value: string | undefined): Task<string, W> =>
    applyOperation(frame, parameter, value, operation, (word) => expandPattern(frame, word));
  if (operation.type === 'Default' && items.length === 0) {
    const other = yield* of(undefined);
    return other === '' ? [] : [other];
  }
  const changed: string[] = [];
  for (const item of items) changed.push(yield* of(item));
  return changed;
}

/** Returns the value of a parameter such as `$name`, `$1` or `$?`. */
export function lookUpParameter<W>(frame: ExecContext<W>, name: string): string {
  const { state } = frame;
  switch (name) {
    case '?':
      return String(state.status);
    case '#':
      return String(state.args.length);
    case '@':
      return state.args.join(' ');
    case '*':
      return state.args.join((variable(state, 'IFS') ?? ' ').slice(0, 1));
    case '$':
      return SHELL_PID;
    case '!':
      return state.lastJob;
    case '-':
      return Array.from(state.options, (option) => (option.length === 1 ? option : '')).join('');
    case 'RANDOM':
      return String(randomNumber(state));
    default: {
      const value = valueOf(state, name);
      if (value === undefined && state.options.has('u'))
        throw new FatalShellError(`${name}: unbound variable`, unsetVariableExitCode(state));
      return value ?? '';
    }
  }
}

function* parameterValue<W>(frame: ExecContext<W>, part: ParameterExpansionPart): Task<string, W> {
  if (part.operation?.type === 'Names')
    return variableNamesWithPrefix(frame.state, part.parameter).join(' ');
  if (part.index !== undefined) return yield* itemValue(frame, part, part.index);
  const name = part.prefix === '!' ? lookUpParameter(frame, part.parameter) : part.parameter;
  const { operation } = part;
  const unset =
    operation?.type === 'Default' && /^\w+$/.test(name) && valueOf(frame.state, name) === undefined;
  const value = unset ? '' : lookUpParameter(frame, name);
  if (part.prefix === '#')
    return String(
      name === '@' || name === '*' ? frame.state.args.length : Array.from(value).length,
    );
  if (operation === undefined) return value;
  if (operation.type === 'Transform' && part.text.endsWith('@Q}')) return inSingleQuotes(value);
  return yield* applyOperation(frame, name, unset ? undefined : value, operation, (word) =>
    expandPattern(frame, word),
  );
}

/** `${a[1]}`, `${a[*]}`, `${#a[@]}`. */
function* itemValue<W>(
  frame: ExecContext<W>,
  part: ParameterExpansionPart,
  index: Word,
): Task<string, W> {
  const { parameter, prefix, operation } = part;
  const array = arrayNamed(frame.state, parameter);
  if (index.text === '@' || index.text === '*') {
    if (prefix === '#') return String(array?.items.size ?? 0);
    return (yield* itemsOf(frame, part)).join((variable(frame.state, 'IFS') ?? ' ').slice(0, 1));
  }
  if (prefix === '!') throw new CommandError(`${part.text}: not supported here`);
  const item = array?.items.get(yield* itemKey(frame, parameter, index));
  if (prefix === '#') return String(Array.from(item ?? '').length);
  if (operation === undefined) {
    if (item === undefined && frame.state.options.has('u'))
      throw new FatalShellError(
        `${parameter}[${index.text}]: unbound variable`,
        unsetVariableExitCode(frame.state),
      );
    return item ?? '';
  }
  if (operation.operator.endsWith('=')) throw new CommandError(`${part.text}: not supported here`);
  return yield* applyOperation(frame, `${parameter}[${index.text}]`, item, operation, (word) =>
    expandPattern(frame, word),
  );
}

/** Resolves a subscript: arithmetically for an indexed array, and as a string otherwise. */
export function* itemKey<W>(frame: ExecContext<W>, name: string, index: Word): Task<string, W> {
  return resolveSubscript(
    frame,
    name,
    yield* expandOne(frame, index),
    arrayNamed(frame.state, name),
  );
}

/** Evaluates `$((…))` or `((…))` after expanding its words. */
export function* arithmetic<W>(
  frame: ExecContext<W>,
  expression: ArithmeticExpression,
): Task<bigint, W> {
  const words = new Map<ArithmeticExpression, string>();
  yield* gatherWords(frame, expression, words);
  // Expansion is textual: with `x=1+2`, `$x*3` is 7.
  const hasOperators = [...words.values()].some((text) =>
    /[-+*/%<>=&|^!~?(]/.test(text.trim().replace(/^[-+](?=\d)|^([^[]*)\[.*\]$/s, '$1')),
  );
  return hasOperators
    ? evaluateInteger(frame, formatArithmetic(expression, words))
    : evaluateArithmetic(frame, expression, words);
}

function* gatherWords<W>(
  frame: ExecContext<W>,
  node: ArithmeticExpression,
  words: Map<ArithmeticExpression, string>,
): Task<void, W> {
  switch (node.type) {
    case 'ArithmeticWord': {
      if (node.parts === undefined) {
        const [, name] = /^\$(\w+|[#?!$@*-])$/.exec(node.value) ?? [];
        if (name !== undefined) words.set(node, lookUpParameter(frame, name));
        return;
      }
      const fields = new Fields();
      fields.add('');
      for (const part of node.parts) yield* addPart(frame, part, fields, 'quoted');
      fields.close();
      words.set(node, textOf(fields.done.flat()));
      return;
    }
    case 'ArithmeticCommandExpansion':
      words.set(node, node.script === undefined ? '' : yield* frame.substitute(node.script, frame));
      return;
    case 'ArithmeticGroup':
      return yield* gatherWords(frame, node.expression, words);
    case 'ArithmeticUnary':
      return yield* gatherWords(frame, node.operand, words);
    case 'ArithmeticBinary':
      yield* gatherWords(frame, node.left, words);
      return yield* gatherWords(frame, node.right, words);
    case 'ArithmeticTernary':
      yield* gatherWords(frame, node.test, words);
      yield* gatherWords(frame, node.consequent, words);
      return yield* gatherWords(frame, node.alternate, words);
  }
}

/** Expands word parts as if quoted, as in a here-document or here-string. */
export function* expandParts<W>(
  frame: ExecContext<W>,
  parts: readonly WordPart[],
): Task<string, W> {
  const fields = new Fields();
  fields.add('');
  for (const part of parts) yield* addPart(frame, part, fields, 'quoted');
  fields.close();
  return textOf(fields.joined());
}

/** Returns the matching file names, or the word itself if there are none. */
function* matchNames<W>(
  frame: ExecContext<W>,
  field: readonly PatternPiece[],
): Task<readonly string[], W> {
  const text = textOf(field);
  if (field.every((p) => p.literal) || frame.state.options.has('f')) return [text];
  const names = yield* filesMatching(frame, patternOf(field));
  if (names.length === 0 && frame.state.options.has('failglob'))
    throw new CommandError(`no match: ${text}`);
  return names.length > 0 || frame.state.options.has('nullglob') ? names : [text];
}

export function* filesMatching<W>(
  frame: ExecContext<W>,
  pattern: string,
): Task<readonly string[], W> {
  if (pattern.length > PATH_LENGTH_MAX) return [];
  const { options, cwd, shared } = frame.state;
  const above = /^\/*(?:\.{1,2}\/+)*/.exec(pattern)?.[0] ?? '';
  let names = [above];
  for (const [, part = '', slashes = ''] of pattern.slice(above.length).matchAll(/([^/]+)(\/*)/g)) {
    const fits = (name: string): boolean =>
      (!name.startsWith('.') || part.startsWith('.') || options.has('dotglob')) &&
      matchesPattern(
        name,
        [{ text: part, literal: false }],
        `x${patternFlags(options, 'nocaseglob')}`,
      );
    const isDeep = part === '**' && options.has('globstar');
    const next = isDeep ? [...names] : [];
    for (const base of names) {
      const answer = yield* shared.host.file({
        type: 'list',
        path: resolvePath(base === '' ? '.' : base, cwd),
      });
      if (answer.type !== 'names' || !answer.folder) continue;
      if (part === '.' || part === '..') next.push(base + part + slashes);
      for (const { name, folder } of answer.entries) {
        if (!(folder || slashes === '') || !fits(name)) continue;
        next.push(base + name + slashes);
        if (isDeep && folder) names.push(`${base}${name}/`); // the outer loop will visit it too
      }
    }
    names = [...new Set(next)];
  }
  return names.filter((name) => name !== '').sort();
}
