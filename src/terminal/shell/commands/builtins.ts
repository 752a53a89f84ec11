/** Builtins that affect the shell itself: directories, variables and control flow. */

import { assertDefined } from '#base/assert.ts';
import { CommandError } from '#terminal/shell/command-error.ts';
import { resolvePath, HOME } from '#terminal/file-request.ts';
import { alias, unalias } from '#terminal/shell/commands/aliases.ts';
import {
  noopCommand,
  readOptions,
  splitAssignments,
  unsupported,
} from '#terminal/shell/commands/options.ts';
import { read } from '#terminal/shell/commands/read.ts';
import { SHELL_HELP } from '#terminal/shell/commands/shell-help.ts';
import type { ShellCommand } from '#terminal/shell/commands/command.ts';
import { print } from '#terminal/shell/exec-context.ts';
import { reportCommandError } from '#terminal/shell/error-handling.ts';
import { filesMatching } from '#terminal/shell/words/expand.ts';
import { evaluateNumber, unsetItem } from '#terminal/shell/words/numbers.ts';
import { BreakLoop, ExitShell, ReturnFunction } from '#terminal/shell/control-flow.ts';
import {
  environment,
  loginEnvironment,
  resolveNameref,
  variableNamesWithPrefix,
  setVariable,
  variable,
} from '#terminal/shell/state.ts';
import { declareVariables } from '#terminal/shell/commands/declare.ts';
import { getopts, mapfile } from '#terminal/shell/commands/script-builtins.ts';
import { setOptions, shopt, ulimit, umask } from '#terminal/shell/commands/set-options.ts';
import { specialFile } from '#terminal/shell/special-files.ts';
import { readAll } from '#terminal/shell/streams.ts';
import { trap } from '#terminal/shell/commands/traps.ts';
import { testWords } from '#terminal/shell/words/test-expression.ts';
import { capitalizeError } from '#terminal/shell/words/capitalize-error.ts';
import { decodeLossless } from '#base/bytes.ts';

const cd: ShellCommand = function* (frame, args, name) {
  const { state } = frame;
  const [word = variable(state, 'HOME') ?? '/'] = readOptions(name, args, 'LPe').rest;
  const target = word === '-' ? (variable(state, 'OLDPWD') ?? state.cwd) : word;
  const path = resolvePath(target, state.cwd);
  const answer = yield* state.shared.host.file({ type: 'list', path });
  if (answer.type === 'error')
    throw new CommandError(`${name}: ${word}: ${capitalizeError(answer.message)}`);
  if (answer.type === 'names' && !answer.folder)
    throw new CommandError(`${name}: ${word}: Not a directory`);
  setVariable(state, 'OLDPWD', state.cwd);
  state.cwd = path;
  if (word === '-') yield* print(frame, `${path}\n`);
  return 0;
};

/** `pushd DIR`, `popd` and `dirs`. */
const directoryStack: ShellCommand = function* (frame, args, name) {
  const { state } = frame;
  const { cwd, folders } = state;
  const [word] = readOptions(name, args, '').rest;
  if (name !== 'pushd' && word !== undefined) throw unsupported(name, word, 'use cd');
  if (name !== 'dirs') {
    const [target, ...left] = word === undefined ? folders : [word, ...folders];
    if (target === undefined)
      throw new CommandError(
        `${name}: ${name === 'popd' ? 'directory stack empty' : 'no other directory'}`,
      );
    yield* cd(frame, [target], name);
    state.folders = name === 'pushd' ? [cwd, ...left] : left;
  }
  const shown = [state.cwd, ...state.folders].map((path) =>
    `${path}/`.startsWith(`${HOME}/`) ? `~${path.slice(HOME.length)}` : path,
  );
  yield* print(frame, `${shown.join(' ')}\n`);
  return 0;
};

const printenv: ShellCommand = function* (frame, given) {
  const args = readOptions('printenv', given, '').rest;
  const env = new Map(
    Object.entries(
      args.length === 0 ? environment(frame.state, {}) : loginEnvironment(frame.state),
    ),
  );
  const lines =
    args.length === 0
      ? Array.from(env, (pair) => pair.join('='))
      : args.flatMap((name) => env.get(name) ?? []);
  yield* print(frame, lines.map((line) => `${line}\n`).join(''));
  return lines.length < args.length ? 1 : 0;
};

/** Lists the variables (`-v`, `-e`), files (`-G`) or words (`-W`) that start with a prefix. */
const compgen: ShellCommand = function* (frame, args) {
  const { flags, all, rest } = readOptions('compgen', args, 'veG:W:');
  const names = [
    ...(flags.has('v') ? variableNamesWithPrefix(frame.state, '') : []),
    ...(flags.has('e') ? Object.keys(environment(frame.state, {})).sort() : []),
    ...(flags.has('G') ? yield* filesMatching(frame, assertDefined(flags.get('G'), '-G')) : []),
    ...all('W').flatMap((words) => words.match(/\S+/g) ?? []),
  ].filter((name) => name.startsWith(rest[0] ?? ''));
  yield* print(frame, names.map((name) => `${name}\n`).join(''));
  return names.length > 0 ? 0 : 1;
};

const pwd: ShellCommand = function* (frame, args) {
  readOptions('pwd', args, 'LP');
  yield* print(frame, `${frame.state.cwd}\n`);
  return 0;
};

const unset: ShellCommand = function* (frame, args) {
  const { state } = frame;
  const { flags, rest } = readOptions('unset', args, '+fvn');
  for (const given of rest) {
    const name = flags.has('n') ? given : resolveNameref(state, given);
    const [, array, index] = /^([A-Za-z_]\w*)\[(.+)\]$/s.exec(name) ?? [];
    if (array !== undefined && index !== undefined) {
      unsetItem(frame, array, index);
      continue;
    }
    if (state.variables.get(name)?.fixed === true || state.arrays.get(name)?.fixed === true)
      throw new CommandError(`unset: ${name}: cannot unset: readonly variable`);
    const wasVariable =
      !flags.has('f') && (state.variables.delete(name) || state.arrays.delete(name));
    if (!wasVariable && !flags.has('v')) state.functions.delete(name);
  }
  return 0;
};

/** Evaluates arithmetic expressions. The last one determines the exit status. */
const letNumbers: ShellCommand = function* (frame, args) {
  if (args.length === 0) throw new CommandError('let: expression expected');
  let last = 0;
  for (const arg of args) last = evaluateNumber(frame, arg);
  return last !== 0 ? 0 : 1;
};

function numericArgument(name: string, [word]: readonly string[], fallback: number): number {
  if (word !== undefined && !/^\s*[-+]?\d+\s*$/.test(word))
    throw new CommandError(`${name}: ${word}: numeric argument required`, 2);
  return Number(word ?? fallback);
}

const leaveLoop: ShellCommand = ({ state }, args, name) => {
  const levels = Math.min(state.loops, Math.max(1, numericArgument(name, args, 1)));
  if (levels === 0) throw new CommandError(`${name}: only meaningful in a loop`, 0);
  throw new BreakLoop(levels, name === 'continue');
};

/** Implements `return` and `exit`, which take effect even if the argument is not a number. */
const leave: ShellCommand = function* (frame, args, name) {
  let code: number;
  try {
    code = numericArgument(name, args, frame.state.status) & 255;
  } catch (error) {
    code = yield* reportCommandError(error, frame);
  }
  throw name === 'return' ? new ReturnFunction(code) : new ExitShell(code);
};

/** `.` and `source`. */
const source: ShellCommand = function* (frame, args, name) {
  const [file, ...rest] = readOptions(name, args, '+').rest;
  if (file === undefined) throw new CommandError(`${name}: filename argument required`, 2);
  const special = specialFile(file, frame);
  const answer =
    special === undefined
      ? yield* frame.state.shared.host.file({
          type: 'read',
          path: resolvePath(file, frame.state.cwd),
        })
      : ({ type: 'data', data: yield* readAll(special) } as const);
  if (answer.type !== 'data') {
    // There is no startup file to reload.
    if (/(^|\/)(\.?(bashrc|profile|bash_profile|zshrc))$/.test(file)) return 0;
    throw new CommandError(
      `${file}: ${answer.type === 'error' ? capitalizeError(answer.message) : 'cannot be read'}`,
    );
  }
  const before = frame.state.args;
  if (rest.length > 0) frame.state.args = rest;
  frame.state.sourced = [file, ...frame.state.sourced];
  let code: number;
  try {
    code = yield* frame.script(decodeLossless(answer.data), frame, file);
  } catch (error) {
    if (!(error instanceof ReturnFunction)) throw error;
    ({ code } = error);
  } finally {
    if (rest.length > 0) frame.state.args = before;
    frame.state.sourced = frame.state.sourced.slice(1);
  }
  const onReturn = frame.state.traps.get('RETURN');
  if (onReturn !== undefined) yield* frame.command(['eval', onReturn], frame);
  return code;
};

const test: ShellCommand = function* (frame, args, name) {
  const words = name === '[' ? args.slice(0, -1) : args;
  if (name === '[' && args.at(-1) !== ']') throw new CommandError('[: missing ]', 2);
  return (yield* testWords(frame, words)) ? 0 : 1;
};

const history: ShellCommand = function* (frame, args) {
  const lines = frame.state.shared.history;
  const { flags, rest } = readOptions('history', args, 'cawrn');
  if (flags.has('c')) lines.length = 0;
  if (flags.size > 0) return 0;
  const from = Math.max(0, lines.length - numericArgument('history', rest, lines.length));
  yield* print(
    frame,
    lines
      .slice(from)
      .map((line, i) => `${String(from + i + 1).padStart(5)}  ${line}\n`)
      .join(''),
  );
  return 0;
};

/** Implements `at NODE: etcdctl …`, which inserts the member's endpoint before the arguments. */
const at: ShellCommand = function* (frame, args) {
  const [first = '', ...rest] = args;
  const node = /^(.+):$/.exec(first)?.[1];
  if (node === undefined)
    throw new CommandError(
      'at: a member and a colon must follow, as in `at leader: etcdctl get k`',
      2,
    );
  const { env, argv } = splitAssignments(rest);
  if (argv.length === 0) throw new CommandError('a command must follow `at NODE:`', 2);
  if (argv[0] === 'play')
    throw new CommandError('`at NODE:` stands before etcdctl commands, not before play', 2);
  const before = frame.state.node;
  frame.state.node = node;
  try {
    return yield* frame.command(argv, frame, env);
  } finally {
    frame.state.node = before;
  }
};

const help: ShellCommand = function* (frame) {
  yield* print(frame, SHELL_HELP);
  return 0;
};

/* eslint-disable require-yield -- these commands wait for nothing */
const nothing: ShellCommand = function* () {
  return 0;
};

export const BUILTINS: Readonly<Record<string, ShellCommand>> = {
  cd,
  pwd,
  pushd: directoryStack,
  popd: directoryStack,
  dirs: directoryStack,
  printenv,
  compgen,
  export: declareVariables,
  readonly: declareVariables,
  declare: declareVariables,
  typeset: declareVariables,
  local: declareVariables,
  unset,
  let: letNumbers,
  set: setOptions,
  read,
  source,
  '.': source,
  test,
  '[': test,
  history,
  at,
  help,
  ':': nothing,
  true: nothing,
  false: function* () {
    return 1;
  },
  break: leaveLoop,
  continue: leaveLoop,
  return: leave,
  exit: leave,
  logout: leave,
  shift: function* (frame, args) {
    const count = numericArgument('shift', args, 1);
    if (count < 0 || count > frame.state.args.length) return 1;
    frame.state.args = frame.state.args.slice(count);
    return 0;
  },
  eval: function* (frame, args) {
    return yield* frame.script(readOptions('eval', args, '+').rest.join(' '), frame, 'eval');
  },
  shopt,
  umask,
  ulimit,
  trap,
  getopts,
  mapfile,
  readarray: mapfile,
  alias,
  unalias,
  enable: noopCommand(''),
  ...Object.fromEntries(['complete', 'compopt', 'bind'].map((name) => [name, nothing])),
};
