/** Assignments (`a=b`, `a+=b`, `a=(x [7]=y)` and `a[i]=x`) and declaration commands. */

import { mergeRawBytes } from '#base/text/byte-escapes.ts';
import { CommandError, FatalShellError } from '#terminal/shell/command-error.ts';
import { parse, type ArrayValue, type Assignment, type Command, type Word } from 'unbash';
import { readOptions } from '#terminal/shell/commands/options.ts';
import { ShellArray } from '#terminal/shell/words/arrays.ts';
import { expandOne, expandWords, itemKey } from '#terminal/shell/words/expand.ts';
import { evaluateInteger, resolveSubscript } from '#terminal/shell/words/numbers.ts';
import type { ExecContext } from '#terminal/shell/exec-context.ts';
import {
  arrayNamed,
  makeLocal,
  writableArray,
  putArray,
  setVariable,
  variable,
} from '#terminal/shell/state.ts';
import type { Task } from '#terminal/shell/task.ts';

/** Commands whose arguments are assignments. */
export const DECLARATION_COMMANDS: ReadonlySet<string> = new Set([
  'declare',
  'typeset',
  'local',
  'readonly',
  'export',
]);

/** Declaration commands that create function-local variables. */
export const LOCAL_DECLARATION_COMMANDS: ReadonlySet<string> = new Set([
  'declare',
  'typeset',
  'local',
]);

/** Expands an assigned value, including a tilde after a colon, as in `PATH=$PATH:~/bin`. */
function expandAssigned<W>(frame: ExecContext<W>, word: Word): Task<string, W> {
  const withHomes = <T extends { readonly text: string; readonly value: string }>(plain: T): T =>
    plain.text.includes(':~/')
      ? {
          ...plain,
          value: plain.value.replaceAll(':~/', `:${variable(frame.state, 'HOME') ?? ''}/`),
        }
      : plain;
  if (!word.text.includes(':~/')) return expandOne(frame, word);
  const parts = word.parts ?? [
    { type: 'Literal', text: word.text, value: word.value, pos: word.pos, end: word.end },
  ];
  return expandOne(frame, {
    ...word,
    parts: parts.map((part) => (part.type === 'Literal' ? withHomes(part) : part)),
  });
}

/** Expands the value of a scalar assignment. */
export function* expandAssignmentValue<W>(
  part: Assignment,
  frame: ExecContext<W>,
): Task<string, W> {
  if (part.value.type !== 'Word')
    throw new CommandError(`${part.text}: an array is not handed to a command`);
  if (part.index !== undefined)
    throw new CommandError(`${part.text}: an item of an array is not handed to a command`);
  return yield* expandAssigned(frame, part.value);
}

/**
 * Performs an assignment.
 * @param named Whether a newly created array is associative.
 */
export function* assign<W>(part: Assignment, frame: ExecContext<W>, named = false): Task<void, W> {
  const { state } = frame;
  const { name, value, index, append = false } = part;
  if (value.type === 'ArrayValue') {
    if (index !== undefined)
      throw new CommandError(`${part.text}: cannot assign list to array member`);
    yield* assignArray(name, value, frame, {
      append,
      named: named || arrayNamed(state, name)?.named === true,
    });
  } else if (index === undefined) {
    const text = yield* expandAssigned(frame, value);
    if (state.variables.get(name)?.fixed === true && !state.isFile)
      throw new FatalShellError(`${name}: readonly variable`);
    if (state.variables.get(name)?.isInteger === true)
      setVariable(
        state,
        name,
        String(evaluateInteger(frame, text) + (append ? evaluateInteger(frame, name) : 0n)),
      );
    else
      setVariable(state, name, append ? mergeRawBytes((variable(state, name) ?? '') + text) : text);
  } else yield* assignItem(name, index, value, frame, append);
}

function* assignItem<W>(
  name: string,
  index: Word,
  value: Word,
  frame: ExecContext<W>,
  append: boolean,
): Task<void, W> {
  const { state } = frame;
  const key = yield* itemKey(frame, name, index);
  const text = yield* expandOne(frame, value);
  const array = writableArray(state, name);
  const old = append ? (array.items.get(key) ?? '') : '';
  array.set(
    key,
    array.isInteger
      ? String(evaluateInteger(frame, old) + evaluateInteger(frame, text))
      : old + text,
  );
}

interface Element {
  /** The subscript, or undefined to append. */
  readonly index: string | undefined;
  readonly texts: readonly string[];
}

/** Performs `a=(x [i]=y)`. All elements are expanded before the array is modified. */
function* assignArray<W>(
  name: string,
  value: ArrayValue,
  frame: ExecContext<W>,
  { append, named }: { readonly append: boolean; readonly named: boolean },
): Task<void, W> {
  const elements: Element[] = [];
  for (const element of value.elements) {
    const placed = element.text.startsWith('[') ? placedElement(element.text) : undefined;
    if (placed === undefined) {
      if (named)
        throw new CommandError(
          `${name}: ${element.text}: must use subscript when assigning associative array`,
        );
      elements.push({ index: undefined, texts: yield* expandWords(frame, [element]) });
      continue;
    }
    const inner = { ...frame, source: `_${element.text}` };
    elements.push({
      index: yield* expandOne(inner, placed.index),
      texts: [yield* expandOne(inner, placed.value)],
    });
  }
  const array = append ? writableArray(frame.state, name, named) : new ShellArray(named);
  array.isInteger = arrayNamed(frame.state, name)?.isInteger === true;
  for (const { index, texts: given } of elements) {
    const texts = array.isInteger
      ? given.map((text) => String(evaluateInteger(frame, text)))
      : given;
    if (index === undefined) array.append(texts);
    else array.set(resolveSubscript(frame, name, index, array), texts[0] ?? '');
  }
  putArray(frame.state, name, array);
}

/** Parses `[i]=x` as an assignment by prepending a dummy name. */
function placedElement(text: string): { readonly index: Word; readonly value: Word } | undefined {
  const { commands, errors = [] } = parse(`_${text}`);
  const command = commands[0]?.command;
  const only =
    command?.type === 'Command' && command.name === undefined && command.prefix.length === 1
      ? command.prefix[0]
      : undefined;
  if (
    errors.length > 0 ||
    commands.length !== 1 ||
    only?.type !== 'Assignment' ||
    only.index === undefined ||
    only.value.type !== 'Word'
  )
    return undefined;
  return { index: only.index, value: only.value };
}

/**
 * Handles the array arguments of a declaration such as `declare -A m=([k]=v)`.
 * @returns The remaining arguments, or undefined if all were handled.
 */
export function* declareArrays<W>(
  command: Command,
  frame: ExecContext<W>,
): Task<Command['args'] | undefined, W> {
  const flags = command.args.flatMap((each) =>
    each.type === 'Word' && /^-[A-Za-z]+$/.test(each.value) ? [each.value] : [],
  );
  const has = (letter: string): boolean => flags.some((flag) => flag.includes(letter));
  const named = has('A');
  const isArray = named || has('a');
  const isLocal = LOCAL_DECLARATION_COMMANDS.has(command.name?.text ?? '') && !has('g');
  const declare = function* (name: string, part?: Assignment): Task<void, W> {
    if (isLocal) makeLocal(frame.state, name);
    if (isArray) declareArray(frame, name, named);
    if (has('i')) writableArray(frame.state, name).isInteger = true;
    if (part !== undefined) yield* assign(part, frame, named);
    if (has('r') || command.name?.text === 'readonly')
      writableArray(frame.state, name).fixed = true;
  };
  const left: Command['args'][number][] = [];
  let isDone = false;
  for (const each of command.args) {
    if (
      each.type === 'Assignment' &&
      (isArray || each.index !== undefined || each.value.type === 'ArrayValue')
    ) {
      yield* declare(each.name, each);
      isDone = true;
    } else if (isArray && each.type === 'Word' && !each.value.startsWith('-')) {
      for (const name of yield* expandWords(frame, [each])) yield* declare(name);
      isDone = true;
    } else left.push(each);
  }
  if (isDone) readOptions(`${command.name?.text ?? ''} of an array`, flags, 'aAgrxi');
  return isDone && left.every((each) => each.type === 'Word' && each.value.startsWith('-'))
    ? undefined
    : left;
}

function declareArray<W>({ state }: ExecContext<W>, name: string, named: boolean): void {
  if (!/^[A-Za-z_]\w*$/.test(name))
    throw new CommandError(`declare: ${name}: not a valid identifier`);
  const known = arrayNamed(state, name);
  if (named && known?.named === false && known.items.size > 0)
    throw new CommandError(`declare: ${name}: cannot convert indexed to associative array`);
  if (!named && known?.named === true)
    throw new CommandError(`declare: ${name}: cannot convert associative to indexed array`);
  putArray(state, name, known?.named === named ? known : new ShellArray(named));
}
