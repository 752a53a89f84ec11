/**
 * Runs a simple command: handles its assignments, words and redirections, then dispatches to a
 * function, builtin or program.
 */

import { CommandError, NOT_FOUND } from '#terminal/shell/command-error.ts';
import type { Assignment, Command, Word } from 'unbash';
import { runAlias } from '#terminal/shell/commands/aliases.ts';
import { HelpRequested } from '#terminal/shell/commands/options.ts';
import { setOptions } from '#terminal/shell/commands/set-options.ts';
import { runScript } from '#terminal/shell/commands/traps.ts';
import { isRedirection } from '#terminal/shell/play-words.ts';
import {
  assign,
  expandAssignmentValue,
  DECLARATION_COMMANDS,
  declareArrays,
} from '#terminal/shell/words/assign.ts';
import { lex } from '#terminal/text/lexer.ts';
import { resolvePath } from '#terminal/file-request.ts';
import { findCommand, TOOLS } from '#terminal/shell/commands/command-table.ts';
import { expandOne, expandWords, lookUpParameter } from '#terminal/shell/words/expand.ts';
import { printError, print, type ExecContext } from '#terminal/shell/exec-context.ts';
import { reportCommandError } from '#terminal/shell/error-handling.ts';
import type { ShellCommand } from '#terminal/shell/commands/command.ts';
import { openRedirects } from '#terminal/shell/redirect.ts';
import {
  childShell,
  environment,
  exportedFunction,
  setVariable,
  variable,
} from '#terminal/shell/state.ts';
import { Interrupted, type Task } from '#terminal/shell/task.ts';
import { decodeLossless } from '#base/bytes.ts';
import { DEPLOYMENT_TOOLS } from '#terminal/shell/commands/containers.ts';

/** A command whose words are already expanded. */
export interface ExpandedCommand {
  readonly argv: readonly string[];
  readonly env: Readonly<Record<string, string>>;
}

type CallFunction = <W>(
  name: string,
  args: readonly string[],
  frame: ExecContext<W>,
) => Task<number, W>;

export function* runSimple<W>(
  command: Command | ExpandedCommand,
  frame: ExecContext<W>,
  callFunction: CallFunction,
): Task<number, W> {
  if (!('type' in command)) return yield* dispatch(command.argv, command.env, frame, callFunction);
  if (command.name?.text === 'play') return yield* runPlay(command, frame);
  const args = DECLARATION_COMMANDS.has(command.name?.text ?? '')
    ? yield* declareArrays(command, frame)
    : command.args;
  if (args === undefined) return 0;
  const { substitutions } = frame.state;
  const argv = command.name === undefined ? [] : yield* expandWords(frame, [command.name]);
  for (const argument of args) {
    // Like any assignment, `local a=$(…)` is not word-split.
    if (argument.type === 'Assignment' && DECLARATION_COMMANDS.has(argv[0] ?? ''))
      argv.push(
        `${argument.name}=${argument.append === true ? (variable(frame.state, argument.name) ?? '') : ''}${yield* expandAssignmentValue(argument, frame)}`,
      );
    else for (const word of yield* expandWords(frame, [wordOfArgument(argument)])) argv.push(word);
  }
  const env: Record<string, string> = {};
  for (const part of command.prefix) {
    if (part.type !== 'Assignment') continue;
    if (argv.length === 0) yield* assign(part, frame);
    else
      env[part.name] = yield* withVariables(frame, env, () => expandAssignmentValue(part, frame));
  }
  const opened = yield* openRedirects(command.redirects, frame, argv[0]);
  let isLasting = false;
  try {
    const inner = { ...frame, streams: opened.streams };
    if (argv.length === 0)
      return frame.state.substitutions > substitutions ? frame.state.status : 0;
    if (argv.length === 1 && argv[0] === 'exec') {
      isLasting = true;
      frame.state.lasting.set(frame.streams, opened.streams);
      return 0;
    }
    if (frame.state.options.has('x')) yield* printError(frame, `+ ${argv.join(' ')}\n`);
    const [first = '', ...others] = argv;
    const alias = command.name?.text === first ? frame.state.aliases.get(first) : undefined;
    if (alias !== undefined)
      return yield* withVariables(inner, env, () => runAlias(first, alias, others, inner));
    return yield* dispatch(argv, env, inner, callFunction);
  } finally {
    frame.state.lastWord = argv.at(-1) ?? '';
    if (!isLasting) yield* opened.close();
  }
}

/** Treats `a=b` after the command name as an ordinary word. */
const wordOfArgument = (argument: Word | Assignment): Word =>
  argument.type === 'Word'
    ? argument
    : {
        type: 'Word',
        text: argument.text,
        value: argument.text,
        pos: argument.pos,
        end: argument.end,
        parts: assignmentParts(argument),
      };

function assignmentParts(argument: Assignment): Word['parts'] {
  if (argument.value.type !== 'Word') return undefined;
  const { value } = argument;
  const head = argument.text.slice(0, argument.text.length - value.text.length);
  const first = {
    type: 'Literal',
    pos: argument.pos,
    end: value.pos,
    value: head,
    text: head,
  } as const;
  return [
    first,
    ...(value.parts ?? [
      {
        type: 'Literal',
        pos: value.pos,
        end: value.end,
        value: value.value,
        text: value.text,
      } as const,
    ]),
  ];
}

/**
 * Runs a `play` command using the command language's lexer, so that `>` in `play link etcd-1 >
 * etcd-2` is a word.
 */
function* runPlay<W>(command: Command, frame: ExecContext<W>): Task<number, W> {
  const { play } = frame.state.shared.host;
  if (play === undefined) throw new CommandError('play: only the terminal can play the world');
  const name =
    command.args[0] === undefined ? '' : yield* expandOne(frame, wordOfArgument(command.args[0]));
  const redirects = command.redirects.filter(
    (each) =>
      each.type !== 'Redirect' || isRedirection(name, each.operator, each.target?.value ?? ''),
  );
  const blanked = redirects.reduce(
    (source, { pos, end }) => source.slice(0, pos).padEnd(end) + source.slice(end),
    frame.source,
  );
  const text = blanked.slice(command.pos, command.end);
  const lexed = lex(text, (word) => lookUpParameter(frame, word));
  if (lexed.type === 'error') throw new CommandError(`${lexed.message} (at ${lexed.column})`, 2);
  const words = lexed.tokens
    .slice(1)
    .map((t) => (t.type === 'word' ? t : ({ ...t, type: 'word', quoted: false } as const)));
  const argv = takesFiles(name)
    ? yield* expandWords(frame, command.args.map(wordOfArgument))
    : undefined;
  const plain = argv?.map((w) => ({ type: 'word', text: w, column: 1, quoted: false }) as const);
  const opened = yield* openRedirects(redirects, frame);
  try {
    return yield* play(plain ?? words, opened.streams);
  } finally {
    yield* opened.close();
  }
}

/** `play` subcommands whose arguments the shell expands. */
const takesFiles = (name: string): boolean => ['script', 'load', 'status', 'help'].includes(name);

function* dispatch<W>(
  argv: readonly string[],
  env: Readonly<Record<string, string>>,
  frame: ExecContext<W>,
  callFunction: CallFunction,
): Task<number, W> {
  const [word = '', ...args] = argv;
  if (word === '') throw new CommandError(': command not found', NOT_FOUND);
  if (!frame.state.functions.has(word)) yield* importExportedFunction(word, frame);
  if (frame.state.functions.has(word))
    return yield* withVariables(frame, env, () => callFunction(word, args, frame));
  // `command NAME` bypasses a function with that name, which may be the caller.
  const isDirect = (word === 'command' || word === 'builtin') && /^[^-]/.test(args[0] ?? '');
  return yield* runCommand(isDirect ? args : argv, env, frame);
}

function* runCommand<W>(
  [word = '', ...args]: readonly string[],
  env: Readonly<Record<string, string>>,
  frame: ExecContext<W>,
): Task<number, W> {
  const name = yield* nameOf(word, frame);
  if (name === undefined) return yield* runFile(word, args, frame, env);
  const own = findCommand(name);
  const { cwd, shared } = frame.state;
  const code = yield* own === undefined
    ? runProgram(name, args, env, frame)
    : withVariables(frame, env, () => ownCommand(own, args, name, frame));
  shared.host.advisor?.after([name, ...args], cwd, code);
  return code;
}

/** Imports a function that a parent shell exported with `export -f`. */
function* importExportedFunction<W>(name: string, frame: ExecContext<W>): Task<void, W> {
  const text = frame.state.variables.get(exportedFunction(name))?.value;
  if (text !== undefined) yield* frame.script(text, frame, name);
}

/**
 * Runs a command that the shell implements and reports errors on its stderr. Tools that are
 * separate programs on a real system omit the `sh:` prefix.
 */
function* ownCommand<W>(
  own: ShellCommand,
  args: readonly string[],
  name: string,
  frame: ExecContext<W>,
): Task<number, W> {
  try {
    return yield* own(frame, args, name);
  } catch (error) {
    if (error instanceof HelpRequested) {
      yield* print(frame, error.message);
      return 0;
    }
    if (
      !(error instanceof CommandError) ||
      !Object.hasOwn(TOOLS, name) ||
      !error.message.startsWith(`${name}: `)
    )
      return yield* reportCommandError(error, frame);
    yield* printError(frame, `${error.message}\n`);
    return error.code;
  }
}

/** Returns a program's base name, or undefined if the word is the path of a script. */
function* nameOf<W>(word: string, frame: ExecContext<W>): Task<string | undefined, W> {
  const bare = word.replace(/\.exe$/, '');
  if (!word.includes('/')) return bare;
  const answer = yield* frame.state.shared.host.file({
    type: 'list',
    path: resolvePath(word, frame.state.cwd),
  });
  if (answer.type === 'names') return undefined;
  return bare.slice(bare.lastIndexOf('/') + 1);
}

/** Runs a script file, such as `./start.sh`. */
function* runFile<W>(
  word: string,
  args: readonly string[],
  frame: ExecContext<W>,
  env: Readonly<Record<string, string>>,
): Task<number, W> {
  const answer = yield* frame.state.shared.host.file({
    type: 'read',
    path: resolvePath(word, frame.state.cwd),
  });
  if (answer.type !== 'data')
    throw new CommandError(
      `${word}: ${answer.type === 'error' && answer.code === 'EISDIR' ? 'Is a directory' : 'cannot be run'}`,
      126,
    );
  const state = childShell(frame.state);
  state.args = args;
  state.name = word;
  state.isFile = true;
  for (const [key, value] of Object.entries(env)) setVariable(state, key, value, true);
  const own = { ...frame, state };
  const text = decodeLossless(answer.data);
  const [, program = 'sh', options = ''] =
    /^#! *(?:\S*\/env +(?:-S +)?)?(\S+)(.*)/.exec(text) ?? [];
  const words = options.match(/\S+/g) ?? [];
  if (!program.endsWith('sh')) return yield* frame.command([program, ...words, word, ...args], own);
  yield* setOptions(
    own,
    [...words.filter((option) => !/^(?:-l?|--\w*)$/.test(option)), '--', ...args],
    'set',
  );
  return yield* runScript(own, text, word);
}

function* withVariables<T, W>(
  frame: ExecContext<W>,
  env: Readonly<Record<string, string>>,
  run: () => Task<T, W>,
): Task<T, W> {
  const before = Object.keys(env).map((name) => [name, frame.state.variables.get(name)] as const);
  for (const [name, value] of Object.entries(env)) setVariable(frame.state, name, value, true);
  try {
    return yield* run();
  } finally {
    for (const [name, old] of before) {
      if (old === undefined) frame.state.variables.delete(name);
      else frame.state.variables.set(name, old);
    }
  }
}

function* runProgram<W>(
  name: string,
  args: readonly string[],
  env: Readonly<Record<string, string>>,
  frame: ExecContext<W>,
): Task<number, W> {
  const { state } = frame;
  const { host } = state.shared;
  if (!host.programs.includes(name)) {
    const folders =
      state.shared.isOfFirstRelease === true
        ? []
        : (env['PATH'] ?? variable(state, 'PATH') ?? '').split(':');
    for (const folder of folders) {
      const path = resolvePath(`${folder || '.'}/${name}`, state.cwd);
      if ((yield* host.file({ type: 'list', path })).type === 'names')
        return yield* runFile(path, args, frame, env);
    }
    const explained = host.advisor && DEPLOYMENT_TOOLS.get(name);
    if (explained !== undefined) return yield* explained(frame, args, name);
    host.onExternal?.({ argv: [name, ...args], env }, state.at);
    yield* printError(frame, `${name}: command not found (\`help\` lists what there is)\n`);
    return NOT_FOUND;
  }
  const command = {
    argv: [name, ...args],
    env: environment(state, env),
    streams: frame.streams,
    node: state.node,
  };
  host.onExternal?.(command, state.at);
  const placed =
    state.container === undefined ? undefined : host.advisor?.inContainer(state.container, command);
  const code = yield* host.run(placed ?? command, state.group);
  if (state.group.interrupted !== undefined) throw new Interrupted(state.group.interrupted, code);
  return code;
}
