/** `[[ … ]]`, and the `test` and `[` commands. */

import { CommandError } from '#terminal/shell/command-error.ts';
import type { TestExpression, Word } from 'unbash';
import { resolvePath } from '#terminal/file-request.ts';
import { regexOf } from '#terminal/shell/regex/regex.ts';
import { isDevice } from '#terminal/shell/words/random.ts';
import { expandOne, expandPattern, expandParts } from '#terminal/shell/words/expand.ts';
import type { ExecContext } from '#terminal/shell/exec-context.ts';
import { matchesPattern, patternFlags } from '#terminal/shell/words/pattern.ts';
import { ShellArray } from '#terminal/shell/words/arrays.ts';
import { arrayNamed, putArray, variable, type ShellState } from '#terminal/shell/state.ts';
import type { Task } from '#terminal/shell/task.ts';
import { evaluateNumber } from '#terminal/shell/words/numbers.ts';
import { escapeRegExp } from '#base/text/escape-regexp.ts';

/**
 * Evaluates `[[ … ]]`.
 * @throws CommandError
 */
export function* testExpression<W>(frame: ExecContext<W>, node: TestExpression): Task<boolean, W> {
  switch (node.type) {
    case 'TestUnary':
      return yield* unary(frame, node.operator, yield* expandOne(frame, node.operand));
    case 'TestBinary': {
      const left = yield* expandOne(frame, node.left);
      if (node.operator === '==' || node.operator === '=' || node.operator === '!=')
        return (
          matchesPattern(
            left,
            yield* expandPattern(frame, node.right),
            `x${patternFlags(frame.state.options)}`,
          ) ===
          (node.operator !== '!=')
        );
      const right = yield* node.operator === '=~'
        ? expressionOf(frame, node.right)
        : expandOne(frame, node.right);
      if (OF_FILES.has(node.operator))
        return yield* compareFiles(frame, left, node.operator, right);
      // Unlike `[`, both sides are arithmetic: an empty string is 0, and a name is its value.
      const worked = (text: string): string =>
        /^\s*-?[1-9]\d*\s*$/.test(text) ? text : String(evaluateNumber(frame, text));
      if (node.operator.startsWith('-')) return compare(worked(left), node.operator, worked(right));
      if (node.operator !== '=~') return compare(left, node.operator, right);
      const found = regexOf(right, 'posix', patternFlags(frame.state.options)).find(left);
      const groups = new ShellArray(false);
      groups.append(found?.groups.map((group) => group?.text ?? '') ?? []);
      putArray(frame.state, 'BASH_REMATCH', groups);
      return found !== undefined;
    }
    case 'TestLogical': {
      const stopsAt = node.operator === '||';
      for (const operand of node.operands)
        if ((yield* testExpression(frame, operand)) === stopsAt) return stopsAt;
      return !stopsAt;
    }
    case 'TestNot':
      return (yield* testExpression(frame, node.operand)) === (node.negations.length % 2 === 0);
    case 'TestGroup':
      return yield* testExpression(frame, node.expression);
  }
}

/** Removes shell quoting inside literal bracket expressions, so `[^\"]` becomes `[^"]`. */
const withPlainSets = (source: string): string =>
  source.replace(/\\.|\[(?:\[:\w+:\]|\\.|[^[\]\\])*\]/g, (set) =>
    set.startsWith('[') ? set.replace(/\\([^-\]])/g, '$1').replace(/\\-(.*)\]$/, '$1-]') : set,
  );

/** Builds the regex for `=~`, where quoted and escaped characters are literal. */
function* expressionOf<W>(frame: ExecContext<W>, word: Word): Task<string, W> {
  const unquoted = (text: string): string => text.replace(/\\(\w)|(\\.)/g, '$1$2');
  if (word.parts === undefined) return withPlainSets(unquoted(word.text));
  let source = '';
  for (const part of word.parts) {
    const text = part.type === 'Literal' ? unquoted(part.text) : yield* expandParts(frame, [part]);
    source += part.type.endsWith('Quoted') ? escapeRegExp(text) : text;
  }
  return word.text.includes('[') ? withPlainSets(source) : source;
}

/**
 * Evaluates the arguments of `test` or `[`.
 * @throws CommandError
 */
export function* testWords<W>(frame: ExecContext<W>, words: readonly string[]): Task<boolean, W> {
  const open = words.length > 3 ? words.lastIndexOf('(') : -1;
  const close = open < 0 ? -1 : words.indexOf(')', open);
  if (close > 0) {
    const holds = yield* testWords(frame, words.slice(open + 1, close));
    return yield* testWords(frame, words.toSpliced(open, close - open + 1, holds ? 'true' : ''));
  }
  const either = words.indexOf('-o');
  if (either > 0 && words.length > 3)
    return (
      (yield* testWords(frame, words.slice(0, either))) ||
      (yield* testWords(frame, words.slice(either + 1)))
    );
  const both = words.indexOf('-a');
  if (both > 0 && words.length > 3)
    return (
      (yield* testWords(frame, words.slice(0, both))) &&
      (yield* testWords(frame, words.slice(both + 1)))
    );
  const [a, b, c] = words;
  if (a === undefined) return false;
  if (a === '!' && b !== undefined) return !(yield* testWords(frame, words.slice(1)));
  if (b === undefined) return a !== '';
  if (c === undefined) return yield* unary(frame, a, b);
  if (words.length > 3) throw new CommandError('test: too many arguments', 2);
  return OF_FILES.has(b) ? yield* compareFiles(frame, a, b, c) : compare(a, b, c);
}

const OF_FILES: ReadonlySet<string> = new Set(['-nt', '-ot', '-ef']);

/** Implements `-nt`, `-ot` and `-ef`. A missing file is older than any other. */
function* compareFiles<W>(
  frame: ExecContext<W>,
  left: string,
  operator: string,
  right: string,
): Task<boolean, W> {
  const ages: number[] = [];
  for (const name of [left, right]) {
    const answer = yield* frame.state.shared.host.file({
      type: 'list',
      path: resolvePath(name, frame.state.cwd),
    });
    ages.push(answer.type === 'names' ? (answer.entries[0]?.changedAt ?? 0) : -Infinity);
  }
  const [a = 0, b = 0] = ages;
  if (operator === '-ef')
    return a >= 0 && resolvePath(left, frame.state.cwd) === resolvePath(right, frame.state.cwd);
  return operator === '-nt' ? a > b : a < b;
}

/** Implements `-v name` and `-v name[item]`. */
function isSet<W>(state: ShellState<W>, text: string): boolean {
  const [, name = '', item = ''] = /^(\w+)\[(.*)\]$/s.exec(text) ?? [];
  return name === ''
    ? variable(state, text) !== undefined
    : arrayNamed(state, name)?.items.has(item) === true;
}

function* unary<W>(frame: ExecContext<W>, operator: string, value: string): Task<boolean, W> {
  switch (operator) {
    case '-z':
      return value === '';
    case '-n':
      return value !== '';
    case '-v':
      return isSet(frame.state, value);
    case '-t': {
      const sink = value === '1' ? frame.streams.stdout : frame.streams.stderr;
      return value === '0' ? frame.streams.typed : sink.type === 'direct' && sink.terminal;
    }
    case '-L':
    case '-h':
    case '-S':
    case '-p':
    case '-b':
      return false;
    case '-a':
    case '-e':
    case '-f':
    case '-d':
    case '-s':
    case '-r':
    case '-w':
    case '-x': {
      if (value === '/dev/null' || isDevice(value)) return !/[fdsx]/.test(operator);
      const answer = yield* frame.state.shared.host.file({
        type: 'list',
        path: resolvePath(value, frame.state.cwd),
      });
      if (value === '') return false;
      // Treat programs as present in every bin directory.
      const [, program] = /\/s?bin\/([\w-]+)$/.exec(value) ?? [];
      if (answer.type !== 'names')
        return (
          operator !== '-d' &&
          program !== undefined &&
          (yield* frame.command(['hash', program], {
            ...frame,
            streams: { ...frame.streams, stderr: { type: 'nothing' } },
          })) === 0
        );
      if (operator === '-d') return answer.folder;
      if (operator === '-f') return !answer.folder;
      return operator === '-s' ? answer.folder || (answer.entries[0]?.bytes ?? 0) > 0 : true;
    }
    default:
      throw new CommandError(`test: ${operator}: unary operator expected`, 2);
  }
}

function compare(left: string, operator: string, right: string): boolean {
  switch (operator) {
    case '=':
    case '==':
      return left === right;
    case '!=':
      return left !== right;
    case '<':
      return left < right;
    case '>':
      return left > right;
    case '=~':
      return regexOf(right).test(left);
    case '-eq':
      return numberOf(left) === numberOf(right);
    case '-ne':
      return numberOf(left) !== numberOf(right);
    case '-lt':
      return numberOf(left) < numberOf(right);
    case '-le':
      return numberOf(left) <= numberOf(right);
    case '-gt':
      return numberOf(left) > numberOf(right);
    case '-ge':
      return numberOf(left) >= numberOf(right);
    default:
      throw new CommandError(`test: ${operator}: binary operator expected`, 2);
  }
}

function numberOf(text: string): bigint {
  if (/^\s*[+-]?\d+\s*$/.test(text)) return BigInt(text);
  throw new CommandError(`test: ${text}: integer expression expected`, 2);
}
