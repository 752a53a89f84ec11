/** Parameter expansion (`${name…}`): defaults, lengths, substrings and replacements. */

import { assertDefined } from '#base/assert.ts';
import { CommandError, FatalShellError } from '#terminal/shell/command-error.ts';
import type { ParameterOperation, Word } from 'unbash';
import type { ExecContext } from '#terminal/shell/exec-context.ts';
import {
  patternFlags,
  patternOf,
  patternRegex,
  textOf,
  type PatternPiece,
} from '#terminal/shell/words/pattern.ts';
import { unsetVariableExitCode, setVariable } from '#terminal/shell/state.ts';
import type { Task } from '#terminal/shell/task.ts';
import { evaluateNumber } from '#terminal/shell/words/numbers.ts';

/** Internal option set by `shopt -u patsub_replacement`. */
export const PLAIN_AMPERSAND = 'plain ampersand';

type Expand<W> = (word: Word) => Task<readonly PatternPiece[], W>;

/** @param value Undefined if the variable is unset. */
export function* applyOperation<W>(
  frame: ExecContext<W>,
  name: string,
  value: string | undefined,
  operation: ParameterOperation,
  expand: Expand<W>,
): Task<string, W> {
  const text = value ?? '';
  const { options } = frame.state;
  switch (operation.type) {
    case 'Default':
      return yield* orDefault(frame, name, value, operation, expand);
    case 'Remove':
      return cut(
        text,
        operation.operator,
        yield* patternIn(operation.operand, expand),
        patternFlags(options, ''),
      );
    case 'Replace':
      return replace(
        text,
        operation.operator,
        yield* patternIn(operation.pattern, expand),
        yield* replacementIn(operation.replacement, expand, !options.has(PLAIN_AMPERSAND)),
        patternFlags(options),
      );
    case 'Slice': {
      const from = evaluateNumber(frame, textOf(yield* expand(operation.offset)));
      const length =
        operation.length === undefined
          ? undefined
          : evaluateNumber(frame, textOf(yield* expand(operation.length)));
      const characters = Array.from(text);
      const begin = from < 0 ? characters.length + from : from;
      if (begin < 0) return '';
      return characters
        .slice(begin, length === undefined || length < 0 ? length : begin + length)
        .join('');
    }
    case 'CaseModification': {
      const { operator } = operation;
      const change = (part: string): string =>
        operator.startsWith('^') ? part.toUpperCase() : part.toLowerCase();
      return operator.length === 2 ? change(text) : change(text.slice(0, 1)) + text.slice(1);
    }
    case 'Transform':
    case 'Names':
    case 'Unknown':
      throw new CommandError(`\${${name}${operation.operator}…}: not supported here`);
  }
}

function* orDefault<W>(
  frame: ExecContext<W>,
  name: string,
  value: string | undefined,
  operation: Extract<ParameterOperation, { readonly type: 'Default' }>,
  expand: Expand<W>,
): Task<string, W> {
  const { operator } = operation;
  const isMissing = operator.startsWith(':') ? (value ?? '') === '' : value === undefined;
  const kind = operator.slice(-1);
  if (kind === '+') return isMissing ? '' : textOf(yield* expand(operation.operand));
  if (!isMissing) return value ?? '';
  const other = textOf(yield* expand(operation.operand));
  if (kind === '?')
    throw new FatalShellError(
      `${name}: ${other === '' ? 'parameter null or not set' : other}`,
      unsetVariableExitCode(frame.state),
    );
  if (kind === '=') setVariable(frame.state, name, other);
  return other;
}

/**
 * Builds the pattern from source text, since inside `${…}` the parser treats the parentheses of
 * `+(a|b)` as literal.
 */
function* patternIn<W>(word: Word, expand: Expand<W>): Task<string, W> {
  if (word.text.startsWith('~')) return patternOf(yield* expand(word));
  if (word.parts === undefined) return word.text;
  let pattern = '';
  for (const part of word.parts)
    pattern +=
      part.type === 'Literal' ? part.text : patternOf(yield* expand({ ...word, parts: [part] }));
  return pattern;
}

/** Splits a replacement at each unquoted `&`, where the matched text is inserted. */
function* replacementIn<W>(
  word: Word,
  expand: Expand<W>,
  isMarked: boolean,
): Task<readonly string[], W> {
  if (!isMarked || !/[&$`]/.test(word.text) || word.text.startsWith('~'))
    return [textOf(yield* expand(word))];
  const texts = [''];
  const add = (text: string): void => void texts.push(assertDefined(texts.pop(), 'text') + text);
  const addUnquoted = (text: string, marks: RegExp): void => {
    for (const [i, piece] of text.split(marks).entries()) {
      if (piece === '&') texts.push('');
      else add(i % 2 === 0 ? piece : piece.slice(1));
    }
  };
  for (const part of word.parts ?? [word]) {
    if (part.type === 'Word' || part.type === 'Literal') addUnquoted(part.text, /(&|\\.)/s);
    else
      for (const { text, literal } of yield* expand({ ...word, parts: [part] })) {
        if (literal) add(text);
        else addUnquoted(text, /(&|\\[&\\])/);
      }
  }
  return texts;
}

function cut(
  text: string,
  operator: string,
  pattern: string,
  flags: string,
  by: readonly string[] = [],
): string {
  const fromStart = operator.endsWith('#');
  const length = patternRegex(pattern, fromStart ? flags : `${flags}<`)
    .lengths(text)
    .at(operator.length === 2 ? -1 : 0);
  if (length === undefined) return text;
  return fromStart
    ? by.join(text.slice(0, length)) + text.slice(length)
    : text.slice(0, text.length - length) + by.join(text.slice(text.length - length));
}

function replace(
  text: string,
  operator: string,
  pattern: string,
  by: readonly string[],
  flags: string,
): string {
  if (operator === '/#' || operator === '/%') return cut(text, operator, pattern, flags, by);
  return pattern === ''
    ? text
    : patternRegex(pattern, flags).replace(
        text,
        (match) => by.join(match.text),
        operator === '//' ? Infinity : 1,
      );
}
