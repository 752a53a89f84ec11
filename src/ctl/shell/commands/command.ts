/** A command that is part of the shell. */

import type { Frame } from '#ctl/shell/frame.ts';
import type { Task } from '#ctl/shell/task.ts';
import { CommandProblem } from '#ctl/shell/command-problem.ts';

/** Gives the exit code. @param name the word that it was called by */
export type ShellCommand = <W>(frame: Frame<W>, args: readonly string[], name: string) => Task<number, W>;

/**
 * Options of one letter and the rest: `-n 3 -r x` with `n:r`. Letters before `:` take a value, glued or as the next
 * word.
 */
export interface Options {
  readonly flags: ReadonlyMap<string, string>;
  /** Every value of a letter that may come several times; `flags` has the last. */
  readonly all: (letter: string) => readonly string[];
  readonly rest: readonly string[];
  /** The first letter or long name that is none of them. */
  readonly unknown: string | undefined;
}

/** @param long long names and the letters that they stand for */
export const readOptions = (args: readonly string[], letters: string, long: LongNames = {}): Options => scan(args, letters, long, false);

/** The same for a command that runs another: from the first other word on, all is that one's. */
export const readLeadingOptions = (args: readonly string[], letters: string, long: LongNames = {}): Options =>
  scan(args, letters, long, true);

/** For a tool whose result would be wrong if it passed over an option. @throws CommandProblem */
export function knownOptions(tool: string, args: readonly string[], letters: string, long: LongNames = {}): Options {
  const options = readOptions(args, letters, long);
  const { unknown } = options;
  if (unknown === undefined) return options;
  const known = letters.replace(/(\w):?/g, ' -$1');
  throw new CommandProblem(
    `${tool}: option ${unknown.length > 1 ? '--' : '-'}${unknown} is not supported here (there are:${known || ' none'})`,
    2,
  );
}

type LongNames = Readonly<Record<string, string>>;

function scan(args: readonly string[], letters: string, long: LongNames, endsAtWord: boolean): Options {
  const given: (readonly [string, string])[] = [];
  const rest: string[] = [];
  let unknown: string | undefined;
  for (let i = 0; i < args.length; i++) {
    const arg = args[i] ?? '';
    if (arg === '--' && !(endsAtWord && rest.length > 0)) {
      rest.push(...args.slice(i + 1));
      break;
    }
    if (!arg.startsWith('-') || arg === '-' || (endsAtWord && rest.length > 0)) {
      rest.push(arg);
      continue;
    }
    if (arg.startsWith('--')) {
      const [name = '', value] = arg.slice(2).split(/=(.*)/s);
      const letter = long[name];
      if (letter === undefined) unknown ??= name;
      else if (takesValue(letters, letter)) given.push([letter, value ?? args[++i] ?? '']);
      else given.push([letter, '']);
      continue;
    }
    for (let k = 1; k < arg.length; k++) {
      const letter = arg[k] ?? '';
      if (!letters.includes(letter) || letter === ':') unknown ??= letter;
      else if (takesValue(letters, letter)) {
        given.push([letter, k + 1 < arg.length ? arg.slice(k + 1) : (args[++i] ?? '')]);
        break;
      } else given.push([letter, '']);
    }
  }
  const all = (wanted: string): readonly string[] => given.flatMap(([letter, value]) => (letter === wanted ? [value] : []));
  return { flags: new Map(given), all, rest, unknown };
}

const takesValue = (letters: string, letter: string): boolean => letters[letters.indexOf(letter) + 1] === ':';
