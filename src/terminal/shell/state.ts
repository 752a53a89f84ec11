/** What a shell remembers from one command to the next. */

import type { Function as FunctionNode } from 'unbash';
import { CommandError } from '#terminal/shell/command-error.ts';
import { HOME } from '#terminal/file-request.ts';
import { ShellArray, VALUE_LENGTH_MAX } from '#terminal/shell/words/arrays.ts';
import type { FileDates } from '#terminal/shell/file-dates.ts';
import type { ShellHost } from '#terminal/shell/host.ts';
import type { Pipe } from '#terminal/shell/pipe.ts';
import type { OpenFile, Streams } from '#terminal/shell/streams.ts';
import type { Jobs } from '#terminal/shell/jobs.ts';
import type { Scheduler, TaskGroup, TaskHandle } from '#terminal/shell/task.ts';

interface Variable {
  /** Undefined after `export NAME` and its like. */
  readonly value: string | undefined;
  readonly exported: boolean;
  /** Of `readonly`. */
  readonly fixed?: boolean;
  /** Of `declare -i`. */
  readonly isInteger?: boolean;
  /** Of `declare -l` and `-u`. */
  readonly letters?: string | undefined;
  /** Of `declare -n`: the value is the name of the variable that is meant. */
  readonly isReference?: boolean;
}

/** A shell function: its node and the text that the node's places refer to. */
export interface ShellFunction {
  readonly node: FunctionNode;
  readonly source: string;
}

/** What a name meant outside of the function that took it. */
interface Hidden {
  readonly variable: Variable | undefined;
  readonly array: ShellArray | undefined;
}

/** What all subshells of one shell share. */
export interface Shared<W> {
  readonly host: ShellHost<W>;
  readonly scheduler: Scheduler<W>;
  readonly jobs: Jobs;
  readonly dates: FileDates;
  /** Files that `flock` holds, by their paths. */
  readonly locks: Map<string, OpenFile>;
  /** What is written to a `>(…)`, and who reads it. */
  readonly fed: Map<Pipe, TaskHandle>;
  /** Lines typed so far. */
  readonly history: string[];
  /** Somebody types: jobs are announced. */
  readonly interactive: boolean;
  /**
   * A program that the first release stored. It goes on from the answers that it got then, so it has to ask about
   * files as that release did: no request more, and none earlier.
   */
  readonly isOfFirstRelease?: boolean;
  /** Simple commands run since time moved last. */
  budget: { at: number; used: number };
}

/** Shared by a script and its subshells, which may send it signals. */
interface RunningScript<W> {
  readonly state: ShellState<W>;
  /** Names of signals whose traps run when the present command has ended. */
  readonly pending: Set<string>;
  hasEnded: boolean;
}

/** `$$`, of every shell. */
export const SHELL_PID = '1000';

/** Calls of functions, `eval`, `source` and substitutions within each other. */
export const DEPTH_MAX = 60;

/** Mutable; one for each shell and subshell. */
export interface ShellState<W> {
  readonly shared: Shared<W>;
  readonly variables: Map<string, Variable>;
  /** Arrays: a name is that of an array or of a variable. */
  readonly arrays: Map<string, ShellArray>;
  readonly functions: Map<string, ShellFunction>;
  cwd: string;
  /** Where `popd` goes, the next first. */
  folders: readonly string[];
  /** The functions that run and the files that `source` reads, the innermost first. */
  calls: readonly string[];
  sourced: readonly string[];
  /** Virtual µs at which `SECONDS` was 0. */
  startedAt: number;
  /** `$0`, then `$1` … */
  name: string;
  args: readonly string[];
  status: number;
  /** `$_`. */
  lastWord: string;
  /** `$!`. */
  lastJob: string;
  group: TaskGroup;
  depth: number;
  /** How many `$(…)` were run: an assignment without one went well. */
  substitutions: number;
  /** Codes of the commands of the last pipeline, where there were several. */
  pipeStatus: readonly number[] | undefined;
  /** What `exec > log` made of the streams, for the rest of the script. */
  readonly lasting: Map<Streams, Streams>;
  /** What the names of `local` were before, for each function that runs. */
  readonly locals: Map<string, Hidden>[];
  /** The jobs that this runs in, from outside: `wait` does not wait for them. */
  readonly within: readonly TaskGroup[];
  /** By name; none while the alias itself runs. */
  readonly aliases: Map<string, string>;
  /** Of `trap`: texts by the name of the signal. */
  readonly traps: Map<string, string>;
  /** What stands behind `/dev/fd/N`, shared with subshells. */
  readonly open: Map<string, Pipe>;
  /** How often something that looks like chance was drawn, shared with subshells. */
  readonly drawn: { count: number };
  /** Of `umask` and `ulimit`. */
  limits: Readonly<Record<string, string>>;
  /** The script that `$$` means; undefined at a terminal. */
  script: RunningScript<W> | undefined;
  /** Letters of `set`, and `pipefail`. */
  readonly options: Set<string>;
  /**
   * Conditions and left sides of `&&` and `||` that run, within each other: what fails in them neither ends the script
   * nor runs its trap.
   */
  conditions: number;
  /** Loops that run within each other. */
  loops: number;
  /** What runs, for `LINENO` and `BASH_COMMAND`; a trap sees what it was called for. */
  at: { readonly source: string; readonly pos: number; readonly end: number };
  /** It runs a file of commands, and is no subshell of that. */
  isFile: boolean;
  /** Standard input is a terminal of the page. */
  node: string | undefined;
}

const BASE: Readonly<Record<string, string>> = {
  HOME,
  PATH: '/usr/local/bin:/usr/bin:/bin',
  USER: 'you',
  SHELL: '/bin/sh',
  HOSTNAME: 'playground',
  BASH_VERSION: '5.2.15(1)-release',
  OSTYPE: 'linux-gnu',
  UID: '0',
  EUID: '0',
  PPID: '1',
  BASHPID: SHELL_PID,
  IFS: ' \t\n',
  OPTIND: '1',
};

export function createState<W>(
  shared: Shared<W>,
  group: TaskGroup,
  name: string,
  env: Readonly<Record<string, string>>,
  args: readonly string[],
): ShellState<W> {
  const variables = new Map<string, Variable>();
  for (const [key, value] of Object.entries(BASE)) variables.set(key, { value, exported: false });
  for (const [key, value] of Object.entries(env)) variables.set(key, { value, exported: true });
  return {
    shared,
    variables,
    arrays: new Map(),
    functions: new Map(),
    cwd: env['PWD'] ?? HOME,
    folders: [],
    calls: [],
    sourced: [],
    startedAt: 0,
    name,
    args,
    status: 0,
    lastJob: '',
    lastWord: '',
    group,
    depth: 0,
    substitutions: 0,
    pipeStatus: undefined,
    lasting: new Map(),
    locals: [],
    within: [],
    aliases: new Map(),
    traps: new Map(),
    open: new Map(),
    drawn: { count: 0 },
    limits: {},
    script: undefined,
    options: new Set(),
    conditions: 0,
    loops: 0,
    at: { source: '', pos: 0, end: 0 },
    isFile: false,
    node: undefined,
  };
}

/** Another shell: it knows what was exported. */
export const childShell = <W>(state: ShellState<W>): ShellState<W> => ({
  ...createState(state.shared, state.group, state.name, environment(state, {}), []),
  cwd: state.cwd,
  startedAt: state.shared.host.now(),
  depth: state.depth,
  within: state.within,
  open: state.open,
  drawn: state.drawn,
  limits: state.limits,
  node: state.node,
});

/** The variable in which a function goes down to other shells, much as bash names it. */
export const exportedFunction = (name: string): string => `BASH_FUNC_${name}`;

/** A subshell: it sees everything and changes nothing of its parent. */
export function fork<W>(state: ShellState<W>, group: TaskGroup = state.group): ShellState<W> {
  for (const array of state.arrays.values()) array.share();
  return {
    ...state,
    variables: new Map(state.variables),
    arrays: new Map(state.arrays),
    functions: new Map(state.functions),
    aliases: new Map(state.aliases),
    traps: new Map([...state.traps].filter(([name]) => name === 'ERR' && state.options.has('E'))),
    options: new Set(state.options),
    locals: state.locals.map((hidden) => new Map(hidden)),
    lasting: new Map(state.lasting),
    within: group === state.group ? state.within : [...state.within, group],
    isFile: false,
    group,
  };
}

/** The items of a variable that the shell keeps itself. */
function computed<W>(state: ShellState<W>, name: string): readonly (string | number)[] | undefined {
  const { at, shared } = state;
  switch (name) {
    case '_':
      return [state.lastWord];
    case 'PWD':
      return [state.cwd];
    case 'BASH_SOURCE':
      return [...state.sourced, state.name];
    case 'FUNCNAME':
      return state.calls.length === 0 ? [] : [...state.calls, 'main'];
    case 'BASH_VERSINFO':
      return [5, 2, 15];
    case 'SECONDS':
      return [Math.floor((shared.host.now() - state.startedAt) / 1e6)];
    case 'EPOCHSECONDS':
    case 'EPOCHREALTIME': {
      const seconds = shared.host.epochMillis() / 1000 + shared.host.now() / 1e6;
      return [name === 'EPOCHSECONDS' ? Math.floor(seconds) : seconds.toFixed(6)];
    }
    case 'PIPESTATUS':
      return state.pipeStatus ?? [state.status];
    case 'LINENO':
      return [at.source.slice(0, at.pos).split('\n').length];
    case 'BASH_COMMAND':
      return [at.source.slice(at.pos, at.end)];
    default:
      return undefined;
  }
}

/** The name that a reference stands for; any other stands for itself. */
export function meant<W>(state: ShellState<W>, name: string): string {
  const found = state.variables.get(name);
  return found?.isReference === true ? (found.value ?? name) : name;
}

export function variable<W>(state: ShellState<W>, given: string): string | undefined {
  const name = meant(state, given);
  return (
    computed(state, name)?.[0]?.toString() ??
    state.variables.get(name)?.value ??
    state.arrays.get(name)?.items.get('0')
  );
}

/** The variables whose names begin so. */
export const namesWith = <W>(
  { variables, arrays }: ShellState<W>,
  prefix: string,
): readonly string[] =>
  [...variables.keys(), ...arrays.keys()]
    .filter(
      (name) =>
        name.startsWith(prefix) && (arrays.has(name) || variables.get(name)?.value !== undefined),
    )
    .sort();

/** `local`: the name is the function's own until that returns, and has no value yet. */
export function makeLocal<W>({ locals, variables, arrays }: ShellState<W>, name: string): void {
  const hidden = locals.at(-1);
  if (hidden === undefined || hidden.has(name)) return;
  if (variables.get(name)?.fixed === true && !locals.some((each) => each.has(name)))
    throw new CommandError(`local: ${name}: readonly variable`);
  hidden.set(name, { variable: variables.get(name), array: arrays.get(name) });
  if (variables.get(name)?.exported === true)
    variables.set(name, { value: undefined, exported: true });
  else variables.delete(name);
  arrays.delete(name);
}

/** The function has returned: its names mean again what they did. */
export function restoreLocals<W>({ locals, variables, arrays }: ShellState<W>): void {
  for (const [name, { variable: plain, array }] of locals.pop() ?? []) {
    variables.delete(name);
    arrays.delete(name);
    if (plain !== undefined) variables.set(name, plain);
    if (array !== undefined) arrays.set(name, array);
  }
}

/** An array; a plain variable is one of one item. */
export function arrayNamed<W>(state: ShellState<W>, given: string): ShellArray | undefined {
  const name = meant(state, given);
  const own = computed(state, name);
  if (own !== undefined)
    return new ShellArray(
      false,
      own.map((item, i) => [String(i), String(item)]),
    );
  const plain = state.variables.get(name)?.value;
  return (
    state.arrays.get(name) ??
    (plain === undefined ? undefined : new ShellArray(false, [['0', plain]]))
  );
}

/**
 * The array of a name, to be changed: what is not there yet is made, and what was a plain variable is its first item.
 */
export function ownArray<W>(state: ShellState<W>, name: string, named = false): ShellArray {
  const array = arrayNamed(state, name)?.owned() ?? new ShellArray(named);
  putArray(state, name, array);
  return array;
}

/** The name is that of an array from now on. */
export function putArray<W>(state: ShellState<W>, given: string, array: ShellArray): void {
  const name = meant(state, given);
  if (state.arrays.get(name)?.fixed === true) throw new CommandError(`${name}: readonly variable`);
  state.variables.delete(name);
  state.arrays.set(name, array);
}

/** Of an array it is the first item. */
export function setVariable<W>(
  state: ShellState<W>,
  given: string,
  value: string,
  exported?: boolean,
): void {
  const name = meant(state, given);
  if (name === 'SECONDS') state.startedAt = state.shared.host.now() - (Number(value) || 0) * 1e6;
  if (state.arrays.has(name)) return ownArray(state, name).set('0', value);
  const old = state.variables.get(name);
  if (old?.fixed === true) throw new CommandError(`${name}: readonly variable`);
  state.variables.set(name, {
    ...old,
    value: (old?.letters === 'l'
      ? value.toLowerCase()
      : old?.letters === 'u'
        ? value.toUpperCase()
        : value
    ).slice(0, VALUE_LENGTH_MAX),
    exported: exported ?? (old?.exported === true || state.options.has('a')),
  });
}

/** The environment of a program; `PWD` only where it is not the usual one. */
export function environment<W>(
  state: ShellState<W>,
  more: Readonly<Record<string, string>>,
): Readonly<Record<string, string>> {
  const env: Record<string, string> = {};
  for (const [name, { value, exported }] of state.variables)
    if (exported && value !== undefined) env[name] = value;
  if (state.cwd === HOME) delete env['PWD'];
  else env['PWD'] = state.cwd;
  return { ...env, ...more };
}

/** The same with what a login exports, for tools that let a script look into it. */
export const loginEnvironment = <W>(state: ShellState<W>): Readonly<Record<string, string>> =>
  environment(
    state,
    Object.fromEntries(
      ['HOME', 'PATH', 'PWD', 'USER'].map((name) => [name, variable(state, name) ?? '']),
    ),
  );

/** How a shell ends that meets a name without a value: `sh -c` has a code of its own for it. */
export const endingCode = <W>({ options }: ShellState<W>): number => (options.has('c') ? 127 : 1);
