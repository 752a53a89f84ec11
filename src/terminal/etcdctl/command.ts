/** The command tree and cobra-style command lookup, with prefix matching, suggestions and help. */

import { secretKindOf } from '#base/text/secret-names.ts';
import { elementAt } from '#base/assert.ts';
import type { Serializable } from '#base/serializable.ts';
import {
  parseFlags,
  type FlagSpec,
  type EtcdctlFlagValue,
  type GivenFlag,
} from '#terminal/etcdctl/flags.ts';
import type { Script, ScriptContext } from '#terminal/etcdctl/script.ts';

export type Phase = (ctx: ScriptContext, data: Serializable) => Script;

/** A command or, with children, a group of commands. */
export interface Command {
  readonly name: string;
  /** Arguments, for the usage line. */
  readonly use: string;
  readonly short: string;
  readonly flags: readonly FlagSpec[];
  /** The command's first phase. Later phases are in `phases`, keyed by full name. */
  readonly run?: Phase;
  readonly phases?: Readonly<Record<string, Phase>>;
  readonly children?: readonly Command[];
  /** Flags end at the first argument (`watch … -- cmd`, `lock name cmd -x`). */
  readonly flagsFirst?: boolean;
  /** Any argument is reported as an unknown command. */
  readonly takesNone?: true;
  /** The command takes exactly one argument. A list gives the allowed values. */
  readonly takesOne?: true | readonly string[];
  /** The command and its children ignore `--command-timeout`, as in the real etcdctl. */
  readonly hasNoTimeout?: true;
  /** Omitted from help. */
  readonly isHidden?: true;
}

/** The result of resolving a command line. */
export type Invocation =
  | {
      readonly type: 'run';
      readonly path: readonly string[];
      /** The path as it was typed, possibly abbreviated. */
      readonly typedPath: readonly string[];
      readonly args: readonly string[];
      readonly flags: Readonly<Record<string, EtcdctlFlagValue>>;
      readonly changed: readonly string[];
      /** The command's own flags, except for secret ones. */
      readonly ownFlags: readonly GivenFlag[];
      readonly dash: number;
      readonly use: Command['use'];
    }
  /** Print a command's help, followed by `stderr`. */
  | {
      readonly type: 'help';
      readonly path: readonly string[];
      readonly stderr: string;
      readonly code: number;
      /** The typed path, if its last word is not a command of the group. */
      readonly unknown?: string;
    }
  | {
      readonly type: 'error';
      readonly stderr: string;
      readonly code: number;
      readonly unknown: string;
    };

/** Returns the words that name no command, such as `member lisst`. */
export const unknownIn = (found: Invocation): string | undefined =>
  found.type === 'run' ? undefined : found.unknown;

const isBoolean = (name: string, flags: readonly FlagSpec[]): boolean =>
  flags.some((f) => (f.name === name || f.shorthand === name) && f.type === 'bool') ||
  name === 'help' ||
  name === 'h';

/** Returns the index of the first word that is neither a flag nor a flag value, or -1. */
function firstArgument(words: readonly string[], flags: readonly FlagSpec[]): number {
  for (let i = 0; i < words.length; i++) {
    const word = elementAt(words, i);
    if (word === '--') return -1;
    if (word.startsWith('--')) {
      if (!word.includes('=') && !isBoolean(word.slice(2), flags)) i++;
    } else if (word.startsWith('-') && word.length > 1) {
      if (!word.includes('=') && word.length === 2 && !isBoolean(word.slice(1), flags)) i++;
    } else return i;
  }
  return -1;
}

/** Finds a child by its name or an unambiguous prefix. */
function findChild(command: Command, name: string): Command | undefined {
  const children = command.children ?? [];
  const exact = children.find((c) => c.name === name);
  if (exact !== undefined) return exact;
  const starting = name === '' ? [] : children.filter((c) => c.name.startsWith(name));
  return starting.length === 1 ? starting[0] : undefined;
}

/** Resolves a command line against the command tree. */
export function resolve(
  root: Command,
  words: readonly string[],
  globals: readonly FlagSpec[],
): Invocation {
  let command = root;
  let rest = words;
  const typedPath: string[] = [];
  const path: string[] = [];
  let stray: { readonly unknown: string } | undefined;
  while (command.children !== undefined) {
    const at = firstArgument(rest, globals);
    const name = at < 0 ? undefined : rest[at];
    // `help` matches by prefix like any command. No other command starts with `h`.
    const isHelp =
      name !== undefined &&
      name !== '' &&
      'help'.startsWith(name) &&
      findChild(command, name) === undefined;
    if (isHelp && path.length === 0) return helpOn(root, rest.slice(at + 1), globals);
    if (name === '' && rest.length > 1) {
      rest = rest.filter((_, i) => i !== at); // Skip the empty word, as cobra does.
      continue;
    }
    const child = name === undefined ? undefined : findChild(command, name);
    if (child === undefined) {
      if (name !== undefined && path.length === 0) return unknownCommand(root, name);
      if (name !== undefined && !isHelp && command.run === undefined)
        stray = { unknown: [...typedPath, name].join(' ') };
      break;
    }
    typedPath.push(elementAt(rest, at));
    rest = rest.filter((_, i) => i !== at);
    path.push(child.name);
    command = child;
  }
  const parsed = parseFlags(rest, [...command.flags, ...globals], command.flagsFirst !== true);
  if (parsed.type === 'error') return { ...flagError(path, parsed.message), ...stray };
  if (parsed.help || command.run === undefined)
    return { type: 'help', path, stderr: '', code: 0, ...stray };
  const problem = argumentError(command, parsed.args, [root.name, ...path].join(' '));
  if (problem !== undefined) return flagError(path, problem);
  const missing = command.flags.filter(
    ({ name, isRequired }) => isRequired === true && !parsed.changed.includes(name),
  );
  if (missing.length > 0) {
    const names = missing.map(({ name }) => `"${name}"`).sort();
    return flagError(path, `required flag(s) ${names.join(', ')} not set`);
  }
  return {
    type: 'run',
    path,
    typedPath,
    args: parsed.args,
    flags: parsed.values,
    changed: parsed.changed,
    ownFlags: parsed.given.filter(
      ({ name }) =>
        command.flags.some((spec) => spec.name === name) && secretKindOf(name) === undefined,
    ),
    dash: parsed.dash,
    use: command.use,
  };
}

/** Returns cobra's message if the command does not accept these arguments. */
function argumentError(
  { takesNone, takesOne }: Command,
  args: readonly string[],
  name: string,
): string | undefined {
  const [first] = args;
  if (takesNone === true && first !== undefined) return `unknown command "${first}" for "${name}"`;
  if (takesOne === undefined) return undefined;
  if (first === undefined || args.length > 1) return `accepts 1 arg(s), received ${args.length}`;
  return takesOne === true || takesOne.includes(first)
    ? undefined
    : `invalid argument "${first}" for "${name}"`;
}

/** Builds cobra's flag error, which is printed both before and after the usage. */
const flagError = (path: readonly string[], message: string): Invocation => ({
  type: 'help',
  path,
  stderr: `Error: ${message}\n\nError: ${message}\n`,
  code: 1,
});

function helpOn(root: Command, given: readonly string[], globals: readonly FlagSpec[]): Invocation {
  const parsed = parseFlags(given, globals, true);
  if (parsed.type === 'error') return flagError(['help'], parsed.message);
  const words = parsed.args;
  if (parsed.help || (words.length === 1 && words[0] === 'help'))
    return { type: 'help', path: [], stderr: '', code: 0 };
  let command = root;
  const path: string[] = [];
  for (const word of words) {
    const child = findChild(command, word);
    if (child === undefined) {
      if (path.length > 0) break;
      return {
        type: 'help',
        path: [],
        stderr: `Unknown help topic [${words.map((w) => `\`${w}\``).join(' ')}]\n`,
        code: 0,
      };
    }
    path.push(child.name);
    command = child;
  }
  return { type: 'help', path, stderr: '', code: 0 };
}

function unknownCommand(root: Command, name: string): Invocation {
  const near = (root.children ?? []).filter(
    (c) =>
      editDistance(c.name.toLowerCase(), name.toLowerCase()) <= 2 ||
      c.name.toLowerCase().startsWith(name.toLowerCase()),
  );
  const hint =
    near.length === 0 ? '' : `\n\nDid you mean this?\n${near.map((c) => `\t${c.name}\n`).join('')}`;
  const message = `unknown command "${name}" for "${root.name}"${hint}`;
  return {
    type: 'error',
    stderr: `Error: ${message}\nRun '${root.name} --help' for usage.\nError: ${message}\n`,
    code: 1,
    unknown: name,
  };
}

/** Returns the Levenshtein distance. */
function editDistance(a: string, b: string): number {
  let row = Array.from({ length: b.length + 1 }, (_, i) => i);
  for (let i = 1; i <= a.length; i++) {
    const next = [i];
    for (let j = 1; j <= b.length; j++)
      next.push(
        Math.min(
          elementAt(row, j) + 1,
          elementAt(next, j - 1) + 1,
          elementAt(row, j - 1) + (a[i - 1] === b[j - 1] ? 0 : 1),
        ),
      );
    row = next;
  }
  return elementAt(row, b.length);
}

export function commandAt(root: Command, path: readonly string[]): Command | undefined {
  let command: Command | undefined = root;
  for (const name of path) command = command?.children?.find((c) => c.name === name);
  return command;
}

/** Collects all phases by name. A command's first phase is named after its path. */
export function collectPhases(
  root: Command,
  prefix: readonly string[] = [],
): ReadonlyMap<string, Phase> {
  const out = new Map<string, Phase>();
  for (const child of root.children ?? []) {
    const path = [...prefix, child.name];
    if (child.run !== undefined) out.set(path.join(' '), child.run);
    for (const [name, phase] of Object.entries(child.phases ?? {})) out.set(name, phase);
    for (const [name, phase] of collectPhases(child, path)) out.set(name, phase);
  }
  return out;
}
