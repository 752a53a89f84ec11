/** Commands that declare variables. Arrays are declared before these run (`words/assign.ts`). */

import { CommandProblem } from '#ctl/shell/command-problem.ts';
import { readOptions, type ShellCommand } from '#ctl/shell/commands/command.ts';
import { print, type Frame } from '#ctl/shell/frame.ts';
import { exportedFunction, makeLocal, meant, setVariable, variable, type ShellState } from '#ctl/shell/state.ts';
import { DECLARING_LOCALLY } from '#ctl/shell/words/assign.ts';
import { numberIn } from '#ctl/shell/words/numbers.ts';
import { quoteWord } from '#kernel/text/shell-quote.ts';

export const NAME = /^[A-Za-z_][A-Za-z0-9_]*$/;

/** What `declare -p` and `declare -f` print. */
function declarationOf<W>(state: ShellState<W>, name: string, isFunction: boolean): string | undefined {
  const found = state.functions.get(name);
  if (isFunction) return found?.source.slice(found.node.pos, found.node.end);
  const quote = (text: string): string => `"${text.replace(/["$`\\]/g, '\\$&')}"`;
  const [plain, array] = [state.variables.get(name), state.arrays.get(name)];
  if (array === undefined) return plain === undefined ? undefined : `declare -${plain.exported ? 'x' : '-'} ${name}=${quote(plain.value)}`;
  return `declare -${array.named ? 'A' : 'a'} ${name}=(${Array.from(array.items, ([key, item]) => `[${key}]=${quote(item)}`).join(' ')})`;
}

/** `export`, `readonly`, `declare`, `local`: names and values; what bash could do with them beyond that is left out. */
export const exportNames: ShellCommand = function* (frame, args, name) {
  const { state } = frame;
  const words = args.filter((a) => !a.startsWith('-'));
  if (name === 'export' && args.includes('-f')) {
    for (const word of words) {
      const found = state.functions.get(word);
      if (found === undefined) throw new CommandProblem(`export: ${word}: not a function`);
      setVariable(state, exportedFunction(word), found.source.slice(found.node.pos, found.node.end), true);
    }
    return 0;
  }
  const { flags } = readOptions(args, 'fginprxlu');
  if (flags.has('l') || flags.has('u')) throw new CommandProblem(`${name}: -l and -u are not supported here: use \${name,,} or \${name^^}`);
  if ((flags.has('p') || flags.has('f')) && words.length > 0 && DECLARING_LOCALLY.has(name)) {
    const texts = words.flatMap((word) => declarationOf(state, word, flags.has('f')) ?? []);
    yield* print(frame, texts.map((text) => `${text}\n`).join(''));
    return texts.length < words.length ? 1 : 0;
  }
  if (args.includes('-F')) {
    const found =
      words.length === 0
        ? Array.from(state.functions.keys(), (word) => `declare -f ${word}`).sort()
        : words.filter((word) => state.functions.has(word));
    yield* print(frame, found.map((word) => `${word}\n`).join(''));
    return found.length < words.length ? 1 : 0;
  }
  if (words.length === 0 && name !== 'local') {
    const lines = [...state.variables].filter(([, v]) => v.exported).map(([key, v]) => `export ${key}=${quoteWord(v.value)}\n`);
    yield* print(frame, lines.sort().join(''));
    return 0;
  }
  for (const word of words) declareOne(frame, name, word, flags);
  return 0;
};

/** @param name of the command @param word `NAME` or `NAME=value` */
function declareOne<W>(frame: Frame<W>, name: string, word: string, flags: ReadonlyMap<string, string>): void {
  const { state } = frame;
  const [key = '', value] = word.split(/=(.*)/s);
  if (!NAME.test(key)) throw new CommandProblem(`${name}: ${word}: not a valid identifier`);
  if (DECLARING_LOCALLY.has(name) && !flags.has('g')) {
    const isNew = state.locals.at(-1)?.has(key) === false;
    makeLocal(state, key);
    if (isNew && value === undefined && !flags.has('i')) return;
  }
  const old = state.variables.get(key);
  if (old?.fixed === true && value === undefined) {
    state.variables.set(key, { ...old, exported: old.exported || name === 'export' });
    return;
  }
  const text = value ?? variable(state, key) ?? '';
  if (flags.has('n') && name !== 'export') {
    state.variables.set(key, { value: meant(state, text), exported: false, isReference: true });
    return;
  }
  setVariable(
    state,
    key,
    flags.has('i') ? String(numberIn(frame, text)) : text,
    name === 'export' ? !flags.has('n') : flags.has('x') || undefined,
  );
  const made = state.variables.get(key);
  if (made !== undefined)
    state.variables.set(key, {
      ...made,
      fixed: name === 'readonly' || flags.has('r'),
      isInteger: made.isInteger === true || flags.has('i'),
    });
}
