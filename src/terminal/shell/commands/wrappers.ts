/** Commands that run another command: sudo, env, nohup, time, timeout, watch, sh. */

import { MICROS_PER_SECOND } from '#base/brand.ts';
import { CommandError } from '#terminal/shell/command-error.ts';
import { resolvePath } from '#terminal/file-request.ts';
import type { ShellCommand } from '#terminal/shell/commands/command.ts';
import { readOptions, splitAssignments } from '#terminal/shell/commands/options.ts';
import { SET_LETTERS, setOptions } from '#terminal/shell/commands/set-options.ts';
import { printError, type ExecContext, print } from '#terminal/shell/exec-context.ts';
import { createOrTruncate, openFile } from '#terminal/shell/redirect.ts';
import { runGuarded } from '#terminal/shell/error-handling.ts';
import { Pipe } from '#terminal/shell/pipe.ts';
import { childShell, environment, fork, variable } from '#terminal/shell/state.ts';
import { readAll } from '#terminal/shell/streams.ts';
import type { Task } from '#terminal/shell/task.ts';
import { deliveredAs, runScript, signalCode, signalName } from '#terminal/shell/commands/traps.ts';
import { capitalizeError } from '#terminal/shell/words/capitalize-error.ts';
import { ExitShell } from '#terminal/shell/control-flow.ts';
import { parse } from 'unbash';
import { parseIntervalMicros } from '#terminal/shell/tools/interval.ts';
import { EMPTY_BYTES, decodeLossless } from '#base/bytes.ts';
import { quoteWords } from '#base/text/shell-quote.ts';

/** Runs a command as a disowned background job. */
const detach = <W>(frame: ExecContext<W>, argv: readonly string[]): Task<number, W> =>
  frame.script(`(${quoteWords(['env', ...argv])} & disown)`, frame, 'sh');

const setsid: ShellCommand = function* (frame, args) {
  const { flags, rest } = readOptions('setsid', args, '+cwf', 'ctty=c wait=w fork=f');
  if (rest.length === 0) return 0;
  return yield* flags.has('f') && !flags.has('w')
    ? detach(frame, rest)
    : frame.command(rest, frame);
};

const sudo: ShellCommand = function* (frame, args) {
  const { flags, rest } = readOptions(
    'sudo',
    args,
    '+BNEHSAPKbknisvu:g:h:p:',
    'preserve-env user=u group=g login=i shell=s non-interactive=n set-home=H stdin=S',
  );
  const { env, argv } = splitAssignments(rest);
  if (argv.length === 0) return 0;
  if (flags.has('b')) return yield* detach(frame, rest);
  return yield* frame.command(['command', ...argv], frame, env);
};

const env: ShellCommand = function* (frame, args) {
  const {
    flags,
    all: each,
    rest,
  } = readOptions(
    'env',
    args,
    '+iu:C:v',
    'unset=u ignore-environment=i debug=v chdir=C default-signal',
  );
  const state = fork(frame.state);
  if (flags.has('i')) state.variables.clear();
  const folder = flags.get('C');
  if (folder !== undefined && (yield* frame.command(['cd', folder], { ...frame, state })) !== 0)
    return 125;
  for (const name of each('u')) state.variables.delete(name);
  const { env: more, argv } = splitAssignments(rest);
  if (argv.length > 0) return yield* frame.command(['command', ...argv], { ...frame, state }, more);
  const all = Object.entries(environment(state, more));
  yield* print(frame, all.map(([name, value]) => `${name}=${value}\n`).join(''));
  return 0;
};

const nohup: ShellCommand = function* (frame, given) {
  const args = readOptions('nohup', given, '+').rest;
  if (args.length === 0) throw new CommandError('nohup: missing operand', 125);
  const { stdout, stderr } = frame.streams;
  if (stdout.type !== 'direct' || !stdout.terminal) return yield* frame.command(args, frame);
  yield* printError(frame, "nohup: ignoring input and appending output to 'nohup.out'\n");
  const opened = yield* openFile('nohup.out', true, frame);
  yield* createOrTruncate(opened, frame);
  const file = { type: 'file', file: opened } as const;
  const both = stderr.type === 'direct' && stderr.terminal ? file : stderr;
  return yield* frame.command(args, {
    ...frame,
    streams: { stdin: Pipe.of(EMPTY_BYTES), typed: false, stdout: file, stderr: both },
  });
};

/** Creates a wrapper that simply runs its command. Priorities and buffering are not simulated. */
const passThrough = (letters: string, long = ''): ShellCommand =>
  function* (frame, args, name) {
    const { rest } = readOptions(name, args, `+${letters}`, long);
    return rest.length === 0 ? 0 : yield* frame.command(rest, frame);
  };

/** Runs the command and then exits the script. An interactive shell stays open. */
const exec: ShellCommand = function* (frame, args) {
  const { flags, rest } = readOptions('exec', args, '+cla:');
  const code = yield* frame.command(
    [...(flags.has('c') ? ['env', '-i'] : ['command']), ...rest],
    frame,
  );
  if (frame.state.script === undefined) return code;
  frame.state.traps.clear();
  throw new ExitShell(code);
};

function* timeout<W>(frame: ExecContext<W>, args: readonly string[]): Task<number, W> {
  const { flags, rest } = readOptions(
    'timeout',
    args,
    '+vs:k:',
    'signal=s kill-after=k verbose=v preserve-status foreground',
  );
  const [span = '', ...argv] = rest;
  const sent = signalName(flags.get('s') ?? 'TERM', 'timeout');
  const grace = parseIntervalMicros(flags.get('k') ?? '');
  const micros = parseIntervalMicros(span);
  if (micros === undefined || argv.length === 0)
    throw new CommandError(`timeout: invalid time interval '${span}'`, 125);
  const { shared, group } = frame.state;
  const own = shared.scheduler.newGroup('timeout');
  const state = fork(frame.state, own);
  const task = shared.scheduler.spawn(
    runGuarded({ ...frame, state }, (f) => frame.command(['command', ...argv], f)),
    own,
  );
  let isLate = false;
  const clock = shared.scheduler.spawn(
    (function* (): Task<number, W> {
      if (micros === 0) return 0;
      yield* shared.host.sleep(micros);
      isLate = true;
      if (flags.has('v'))
        yield* printError(frame, `timeout: sending signal ${sent} to command '${argv[0] ?? ''}'\n`);
      shared.scheduler.signal(own, deliveredAs(sent), signalCode(sent));
      if (grace === undefined) return 0;
      yield* shared.host.sleep(grace);
      shared.scheduler.signal(own, 'KILL', signalCode('KILL'));
      return 0;
    })(),
    group,
  );
  group.processes.set('timeout', (signal) =>
    shared.scheduler.signal(own, signal, signal === 'INT' ? 130 : 143),
  );
  try {
    yield { type: 'ended', tasks: [task] };
  } finally {
    group.processes.delete('timeout');
    shared.scheduler.cancel(clock);
  }
  return isLate && sent !== 'KILL' && !flags.has('preserve-status') ? 124 : task.code;
}

/** Iteration limit for `watch`, for cases where it cannot be interrupted. */
const WATCH_ROUNDS_MAX = 10_000;

const watch: ShellCommand = function* (frame, args) {
  const { flags, rest: words } = readOptions(
    'watch',
    args,
    '+n:dtcpbxe',
    'interval=n differences=d no-title=t color=c precise=p exec=x errexit=e',
  );
  const every = parseIntervalMicros(flags.get('n') ?? '2');
  if (words.length === 0 || every === undefined || every <= 0)
    throw new CommandError('watch: usage: watch [-n SECONDS] COMMAND', 1);
  for (let round = 0; round < WATCH_ROUNDS_MAX; round++) {
    if (!flags.has('t'))
      yield* print(
        frame,
        `Every ${(every / MICROS_PER_SECOND).toFixed(1)}s: ${words.join(' ')}\n\n`,
      );
    const code = yield* frame.script(
      flags.has('x') ? quoteWords(words) : words.join(' '),
      { ...frame, state: fork(frame.state) },
      'watch',
    );
    if (code !== 0 && flags.has('e')) return code;
    yield* print(frame, '\n');
    yield* frame.state.shared.host.sleep(every);
  }
  return 0;
};

const LOCK_POLL_MICROS = 100_000;

/**
 * Implements `flock FILE COMMAND…` and `flock N`, which locks a file descriptor until it is closed.
 */
const flock: ShellCommand = function* (frame, args) {
  const { flags, rest: words } = readOptions(
    'flock',
    args,
    '+nxueow:E:F',
    'nonblock=n nb=n timeout=w wait=w exclusive=x unlock=u close=o no-fork=F',
  );
  const [name = '', first, ...rest] = words;
  if (name === '') throw new CommandError('flock: requires file descriptor, file or directory', 64);
  const { host, locks } = frame.state.shared;
  const isNumber = /^\d+$/.test(name);
  const sink = isNumber ? frame.streams.more?.get(Number(name)) : undefined;
  if (isNumber && (sink === undefined || !('type' in sink) || sink.type !== 'file'))
    throw new CommandError(`flock: ${name}: Bad file descriptor`, 65);
  const file =
    sink !== undefined && 'type' in sink && sink.type === 'file'
      ? sink.file
      : yield* openFile(name, true, frame);
  if (flags.has('u')) {
    locks.delete(file.path);
    return 0;
  }
  const until = flags.has('n')
    ? 0
    : flags.has('w')
      ? host.now() + Number(flags.get('w')) * MICROS_PER_SECOND
      : Infinity;
  while (locks.has(file.path) && locks.get(file.path) !== file) {
    if (host.now() >= until) return Number(flags.get('E') ?? '1');
    yield* host.sleep(LOCK_POLL_MICROS);
  }
  yield* createOrTruncate(file, frame);
  locks.set(file.path, file);
  if (isNumber) return 0;
  try {
    return first === '-c' || first === '--command'
      ? yield* sh(frame, ['-c', ...rest], 'sh')
      : yield* frame.command(first === undefined ? ['true'] : [first, ...rest], frame);
  } finally {
    locks.delete(file.path);
  }
};

/** Implements `sh -c TEXT`, `sh FILE`, and `sh` with a script on stdin. */
function* sh<W>(frame: ExecContext<W>, args: readonly string[], name: string): Task<number, W> {
  const { flags, all, rest } = readOptions(
    name,
    args,
    `+cilsno:${SET_LETTERS}`,
    'login=l noprofile norc posix noediting verbose=v version',
  );
  if (flags.has('version')) {
    yield* print(frame, `GNU bash, version ${variable(frame.state, 'BASH_VERSION') ?? ''}\n`);
    return 0;
  }
  const state = childShell(frame.state);
  state.isFile = !flags.has('c');
  if (flags.has('c')) state.options.add('c');
  const letters = Array.from(SET_LETTERS).flatMap((letter) =>
    flags.has(letter) ? `-${letter}` : [],
  );
  yield* setOptions(
    { ...frame, state },
    [...letters, ...all('o').flatMap((option) => ['-o', option]), '--'],
    'set',
  );
  const run = function* (text: string, title: string, words: readonly string[]): Task<number, W> {
    if (flags.has('n') && (parse(text).errors ?? []).length > 0)
      throw new CommandError(`${title}: syntax error`, 2);
    if (flags.has('n')) return 0;
    state.args = words;
    state.name = title;
    return yield* runScript({ ...frame, state }, text, title);
  };
  const [first] = rest;
  if (flags.has('c')) {
    if (first === undefined) throw new CommandError(`${name}: -c: option requires an argument`, 2);
    return yield* run(first, rest[1] ?? name, rest.slice(2));
  }
  if (first !== undefined && first !== '-' && !flags.has('s')) {
    const answer = yield* frame.state.shared.host.file({
      type: 'read',
      path: resolvePath(first, frame.state.cwd),
    });
    if (answer.type !== 'data')
      throw new CommandError(
        `${name}: ${first}: ${answer.type === 'error' ? capitalizeError(answer.message) : 'cannot be read'}`,
        127,
      );
    return yield* run(decodeLossless(answer.data), first, rest.slice(1));
  }
  if (frame.streams.typed) {
    yield* printError(frame, `${name}: this is a shell already\n`);
    return 0;
  }
  return yield* run(decodeLossless(yield* readAll(frame.streams.stdin)), name, rest);
}

export const WRAPPERS: Readonly<Record<string, ShellCommand>> = {
  sudo,
  env,
  nohup,
  timeout,
  flock,
  watch,
  sh,
  bash: sh,
  dash: sh,
  zsh: sh,
  nice: passThrough('n:0123456789', 'adjustment=n'),
  ionice: passThrough('tc:n:p:', 'ignore=t class=c classdata=n'),
  builtin: passThrough(''),
  exec,
  stdbuf: passThrough('i:o:e:', 'input=i output=o error=e'),
  setsid,
};
