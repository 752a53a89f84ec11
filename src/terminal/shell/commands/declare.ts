/**
 * Builtins that declare variables. Arrays are declared before these run (see `words/assign.ts`).
 */

import { CommandError } from '#terminal/shell/command-error.ts';
import type { ShellCommand } from '#terminal/shell/commands/command.ts';
import { readOptions } from '#terminal/shell/commands/options.ts';
import { print, type ExecContext } from '#terminal/shell/exec-context.ts';
import {
  exportedFunction,
  makeLocal,
  resolveNameref,
  variableNamesWithPrefix,
  writableArray,
  setVariable,
  variable,
  type ShellState,
} from '#terminal/shell/state.ts';
import { LOCAL_DECLARATION_COMMANDS } from '#terminal/shell/words/assign.ts';
import { evaluateInteger } from '#terminal/shell/words/numbers.ts';
import { quoteWord } from '#base/text/shell-quote.ts';

export const NAME = /^[A-Za-z_][A-Za-z0-9_]*$/;

/** Returns the output of `declare -p` or `declare -f`. */
function declarationOf<W>(
  state: ShellState<W>,
  name: string,
  isFunction: boolean,
): string | undefined {
  const found = state.functions.get(name);
  if (isFunction) return found?.source.slice(found.node.pos, found.node.end);
  const quote = (text: string): string => `"${text.replace(/["$`\\]/g, '\\$&')}"`;
  const [plain, array] = [state.variables.get(name), state.arrays.get(name)];
  if (array === undefined) {
    if (plain === undefined) return undefined;
    const letters = `${plain.isInteger === true ? 'i' : ''}${plain.fixed === true ? 'r' : ''}${plain.exported ? 'x' : ''}${plain.letters ?? ''}`;
    return `declare -${letters || '-'} ${name}${plain.value === undefined ? '' : `=${quote(plain.value)}`}`;
  }
  return `declare -${array.named ? 'A' : 'a'}${array.isInteger ? 'i' : ''}${array.fixed ? 'r' : ''} ${name}=(${Array.from(array.items, ([key, item]) => `[${key}]=${quote(item)}`).join(' ')})`;
}

/**
 * Implements `export`, `readonly`, `declare` and `local` for names and values. Bash's other
 * features are not supported.
 */
export const declareVariables: ShellCommand = function* (frame, args, name) {
  const { state } = frame;
  const { flags, rest: words } = readOptions(name, args, 'aAfFginprxlut');
  if ((name === 'export' || flags.has('x')) && flags.has('f')) {
    for (const word of words) {
      const found = state.functions.get(word);
      if (found === undefined) throw new CommandError(`export: ${word}: not a function`);
      setVariable(
        state,
        exportedFunction(word),
        found.source.slice(found.node.pos, found.node.end),
        true,
      );
    }
    return 0;
  }
  if ((flags.has('p') || flags.has('f')) && LOCAL_DECLARATION_COMMANDS.has(name)) {
    const every = flags.has('f')
      ? [...state.functions.keys()].sort()
      : variableNamesWithPrefix(state, '');
    const texts = (words.length > 0 ? words : every).flatMap(
      (word) => declarationOf(state, word, flags.has('f')) ?? [],
    );
    yield* print(frame, texts.map((text) => `${text}\n`).join(''));
    return texts.length < words.length ? 1 : 0;
  }
  if (flags.has('F')) {
    const found =
      words.length === 0
        ? Array.from(state.functions.keys(), (word) => `declare -f ${word}`).sort()
        : words.filter((word) => state.functions.has(word));
    yield* print(frame, found.map((word) => `${word}\n`).join(''));
    return found.length < words.length ? 1 : 0;
  }
  if (words.length === 0 && name !== 'local') {
    const lines = [...state.variables].flatMap(([key, { exported, value }]) =>
      exported && value !== undefined ? `export ${key}=${quoteWord(value)}\n` : [],
    );
    yield* print(frame, lines.sort().join(''));
    return 0;
  }
  for (const word of words) declareOne(frame, name, word, flags);
  return 0;
};

/**
 * @param name The command name.
 * @param word `NAME` or `NAME=value`.
 */
function declareOne<W>(
  frame: ExecContext<W>,
  name: string,
  word: string,
  flags: ReadonlyMap<string, string>,
): void {
  const { state } = frame;
  const [key = '', value] = word.split(/=(.*)/s);
  if (!NAME.test(key)) throw new CommandError(`${name}: ${word}: not a valid identifier`);
  if (LOCAL_DECLARATION_COMMANDS.has(name) && !flags.has('g')) makeLocal(state, key);
  if (flags.has('n') && LOCAL_DECLARATION_COMMANDS.has(name)) {
    state.variables.set(key, {
      value: resolveNameref(state, value ?? variable(state, key) ?? ''),
      exported: false,
      isReference: true,
    });
    return;
  }
  const old = state.variables.get(key);
  const isInteger = old?.isInteger === true || flags.has('i');
  const exported = name === 'export' ? !flags.has('n') : flags.has('x') || old?.exported === true;
  const letters = ['l', 'u'].find((letter) => flags.has(letter)) ?? old?.letters;
  if (!state.arrays.has(key))
    state.variables.set(key, { value: undefined, ...old, exported, isInteger, letters });
  if (value !== undefined)
    setVariable(state, key, isInteger ? String(evaluateInteger(frame, value)) : value);
  if (name !== 'readonly' && !flags.has('r')) return;
  const made = state.variables.get(key);
  if (made !== undefined) state.variables.set(key, { ...made, fixed: true });
  else if (state.arrays.get(key)?.fixed === false) writableArray(state, key).fixed = true;
}
