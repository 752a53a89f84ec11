/**
 * The option parser shared by all commands. Undeclared options are rejected. An option that is
 * declared but ignored must be harmless; see "Ignored options" in docs/reference/shell.md.
 */

import { elementAt } from '#base/assert.ts';
import { CommandError } from '#terminal/shell/command-error.ts';
import type { ShellCommand } from '#terminal/shell/commands/command.ts';

export interface Options {
  /** Keyed by letter, or by long name for options without one. */
  readonly flags: ReadonlyMap<string, string>;
  /** Returns all values of a repeated option. `flags` holds only the last. */
  readonly all: (letter: string) => readonly string[];
  readonly rest: readonly string[];
}

/**
 * Parses options, such as `-n 3 -r x` with the spec `n:r`.
 * @param letters A getopt spec: `:` marks a required value and `::` an optional attached one. A
 * leading `+` stops at the first operand, for commands that run another command.
 * @param long Space-separated long options: `lines=n` is an alias for a letter, `suffix:` requires
 * a value, and `color` takes an optional one.
 * @throws CommandError
 */
export function readOptions(
  tool: string,
  args: readonly string[],
  letters: string,
  long = '',
): Options {
  const given: (readonly [string, string])[] = [];
  const rest: string[] = [];
  const forms = letters.match(/\w:*/g) ?? [];
  const longForms = long.match(/\S+/g) ?? [];
  const formOf = (letter: string): string | undefined =>
    forms.find((form) => form.startsWith(letter));
  const unknown = (option: string): CommandError => {
    const known = [
      ...forms.map((form) => `-${form}`),
      ...longForms.flatMap((form) => (form.includes('=') ? [] : `--${form}`)),
    ];
    const list = known.join(' ').replaceAll(':', '') || 'none';
    if (option === '--help' || option === '--version')
      return new HelpRequested(`${tool} of etcd playground; options: ${list}\n`, 0);
    return unsupported(tool, `option ${option}`, `there are ${list}`);
  };
  let at = 0;
  const valueOf = (option: string): string => {
    const value = args[++at];
    if (value === undefined)
      throw new CommandError(`${tool}: option ${option} requires an argument`, 2);
    return value;
  };
  for (let arg = args[0]; arg !== undefined && arg !== '--'; arg = args[++at]) {
    if (!/^-./s.test(arg)) {
      rest.push(arg);
      if (letters.startsWith('+')) break;
    } else if (arg.startsWith('--')) {
      const [name = '', value] = arg.slice(2).split(/=(.*)/s);
      const [own, letter] =
        longForms.find((form) => form.split(/[=:]/)[0] === name)?.split('=') ?? [];
      const form = letter === undefined ? own : formOf(letter);
      if (form === undefined) throw unknown(`--${name}`);
      given.push([letter ?? name, value ?? (needsValue(form) ? valueOf(arg) : '')]);
    } else
      for (let left = arg.slice(1); left !== ''; left = left.slice(1)) {
        const letter = left.charAt(0);
        const form = formOf(letter);
        if (form === undefined) throw unknown(`-${letter}`);
        given.push([
          letter,
          form === letter
            ? ''
            : left === letter && needsValue(form)
              ? valueOf(`-${letter}`)
              : left.slice(1),
        ]);
        if (form !== letter) break;
      }
  }
  const all = (wanted: string): readonly string[] =>
    given.flatMap(([letter, value]) => (letter === wanted ? [value] : []));
  return { flags: new Map(given), all, rest: [...rest, ...args.slice(at + 1)] };
}

/** Ends a command on `--help` or `--version`, which scripts use to check that it exists. */
export class HelpRequested extends CommandError {}

const needsValue = (form: string): boolean => /\w:$/.test(form);

/** Creates the error for a feature that only the real command supports. */
export const unsupported = (tool: string, what: string, instead: string): CommandError =>
  new CommandError(`${tool}: ${what} is not supported here: ${instead}`, 2);

/** Creates a no-op command that only validates its options. */
export const noopCommand = (letters: string, long = ''): ShellCommand =>
  /* eslint-disable-next-line require-yield -- it waits for nothing */
  function* (_frame, args, name) {
    readOptions(name, args, letters, long);
    return 0;
  };

/** Splits leading `NAME=value` assignments from a command. */
export function splitAssignments(args: readonly string[]): {
  readonly env: Readonly<Record<string, string>>;
  readonly argv: readonly string[];
} {
  const env: Record<string, string> = {};
  let i = 0;
  for (
    let match = /^([A-Za-z_]\w*)=(.*)$/s.exec(args[i] ?? '');
    match !== null;
    match = /^([A-Za-z_]\w*)=(.*)$/s.exec(args[++i] ?? '')
  )
    env[elementAt(match, 1)] = elementAt(match, 2);
  return { env, argv: args.slice(i) };
}
