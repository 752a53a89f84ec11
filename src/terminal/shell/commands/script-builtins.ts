/** The `getopts` and `mapfile` builtins. */

import { readOptions } from '#terminal/shell/commands/options.ts';
import { ShellArray } from '#terminal/shell/words/arrays.ts';
import { CommandError } from '#terminal/shell/command-error.ts';
import type { ShellCommand } from '#terminal/shell/commands/command.ts';
import { printError } from '#terminal/shell/exec-context.ts';
import { putArray, setVariable, variable } from '#terminal/shell/state.ts';
import { readAll } from '#terminal/shell/streams.ts';
import { decodeLossless } from '#base/bytes.ts';

/** Parses the next option. `OPTPOS` tracks the position within a group of combined options. */
export const getopts: ShellCommand = function* (frame, args) {
  const { state } = frame;
  const [letters, name, ...given] = args;
  if (letters === undefined || name === undefined)
    throw new CommandError('getopts: usage: getopts optstring name [arg ...]', 2);
  const words = given.length > 0 ? given : state.args;
  const index = Number(variable(state, 'OPTIND') ?? '1') || 1;
  const at = Number(variable(state, 'OPTPOS') ?? '1') || 1;
  const word = words[index - 1];
  const goTo = (next: number, position: number): void => {
    setVariable(state, 'OPTIND', String(next));
    setVariable(state, 'OPTPOS', String(position));
  };
  setVariable(state, 'OPTARG', '');
  if (word === undefined || !word.startsWith('-') || word === '-' || word === '--') {
    goTo(word === '--' ? index + 1 : index, 1);
    setVariable(state, name, '?');
    return 1;
  }
  const letter = word.charAt(at);
  const isQuiet = letters.startsWith(':');
  const place = letter === ':' ? -1 : letters.indexOf(letter, isQuiet ? 1 : 0);
  const isLast = at + 1 >= word.length;
  goTo(isLast ? index + 1 : index, isLast ? 1 : at + 1);
  setVariable(state, name, letter);
  if (place < 0) {
    setVariable(state, name, '?');
    if (isQuiet) setVariable(state, 'OPTARG', letter);
    else yield* printError(frame, `${state.name}: illegal option -- ${letter}\n`);
  } else if (letters[place + 1] === ':') {
    const value = isLast ? words[index] : word.slice(at + 1);
    goTo(isLast ? index + 2 : index + 1, 1);
    if (value !== undefined) setVariable(state, 'OPTARG', value);
    else {
      setVariable(state, name, isQuiet ? ':' : '?');
      if (isQuiet) setVariable(state, 'OPTARG', letter);
      else yield* printError(frame, `${state.name}: option requires an argument -- ${letter}\n`);
    }
  }
  return 0;
};

/** Implements `mapfile` and `readarray`, which read input lines into an array. */
export const mapfile: ShellCommand = function* (frame, args) {
  const { flags, rest } = readOptions('mapfile', args, 'td:n:s:');
  const end = (flags.get('d') ?? '\n')[0] ?? '\0';
  const lines = decodeLossless(yield* readAll(frame.streams.stdin)).split(end);
  if (lines.at(-1) === '') lines.pop();
  const skipped = lines.slice(Number(flags.get('s') ?? '0'));
  const count = Number(flags.get('n') ?? '0');
  const array = new ShellArray(false);
  array.append(
    (count > 0 ? skipped.slice(0, count) : skipped).map((line) =>
      flags.has('t') || end === '\0' ? line : line + end,
    ),
  );
  putArray(frame.state, rest[0] ?? 'MAPFILE', array);
  return 0;
};
