/** The `trap` builtin and signal handling for scripts. */

import { CommandError } from '#terminal/shell/command-error.ts';
import type { ShellCommand } from '#terminal/shell/commands/command.ts';
import { readOptions, unsupported } from '#terminal/shell/commands/options.ts';
import { print, type ExecContext } from '#terminal/shell/exec-context.ts';
import { ExitShell } from '#terminal/shell/control-flow.ts';
import { closeOutputSubstitutions } from '#terminal/shell/redirect.ts';
import { Interrupted, type Task } from '#terminal/shell/task.ts';
import { quoteWord } from '#base/text/shell-quote.ts';

const NUMBERS: Readonly<Record<string, string>> = {
  '0': 'EXIT',
  '1': 'HUP',
  '2': 'INT',
  '3': 'QUIT',
  '4': 'ILL',
  '5': 'TRAP',
  '6': 'ABRT',
  '7': 'BUS',
  '8': 'FPE',
  '9': 'KILL',
  '10': 'USR1',
  '11': 'SEGV',
  '12': 'USR2',
  '13': 'PIPE',
  '14': 'ALRM',
  '15': 'TERM',
  '17': 'CHLD',
  '18': 'CONT',
  '19': 'STOP',
  '20': 'TSTP',
  '28': 'WINCH',
};
const KNOWN = new Set([...Object.values(NUMBERS), 'ERR', 'DEBUG', 'RETURN']);

export const signalName = (word: string, tool = 'trap'): string => {
  const name = NUMBERS[word] ?? word.toUpperCase().replace(/^SIG/, '');
  if (!KNOWN.has(name)) throw new CommandError(`${tool}: ${word}: invalid signal specification`);
  return name;
};

/** Returns the exit code of a process killed by a signal. */
export const signalCode = (name: string): number =>
  128 + Number(Object.keys(NUMBERS).find((number) => NUMBERS[number] === name) ?? 0);

/** Programs support only three signals. Any other is delivered as TERM. */
export const deliveredAs = (name: string): 'INT' | 'KILL' | 'TERM' =>
  name === 'INT' || name === 'KILL' ? name : 'TERM';

/** Implements `kill $$`. Returns whether the script was still running. */
export function signalScript<W>({ state }: ExecContext<W>, name: string): boolean {
  const { script } = state;
  if (script === undefined)
    throw unsupported('kill', "a signal to the terminal's shell", 'use exit, or timeout');
  if (script.hasEnded) return false;
  if (name === 'KILL') script.state.traps.clear();
  if (script.state.traps.has(name)) script.pending.add(name);
  else if (script.state === state) throw new ExitShell(signalCode(name));
  else {
    script.hasEnded = true;
    if (state.group === script.state.group) script.pending.add(name);
    else state.shared.scheduler.signal(script.state.group, 'TERM', signalCode(name));
  }
  return true;
}

/** Handles signals that a script sent to itself. Called between commands. */
export function* handlePendingSignals<W>(frame: ExecContext<W>): Task<void, W> {
  const { script, traps } = frame.state;
  if (script?.state !== frame.state) return;
  for (const name of script.pending) {
    script.pending.delete(name);
    const text = traps.get(name);
    if (text === undefined) throw new ExitShell(signalCode(name));
    yield* frame.command(['eval', text], frame);
  }
}

export const trap: ShellCommand = function* (frame, args) {
  const { traps } = frame.state;
  const { flags, rest: words } = readOptions('trap', args, '+p');
  if (words.length === 0 || flags.has('p')) {
    for (const [name, text] of traps)
      if (words.length === 0 || words.some((word) => signalName(word) === name))
        yield* print(frame, `trap -- ${quoteWord(text)} ${name}\n`);
    return 0;
  }
  const [text = '', ...names] = words;
  // `trap INT` is equivalent to `trap - INT`.
  if (names.length === 0) traps.delete(signalName(text));
  for (const name of names.map((word) => signalName(word))) {
    if (text === '-') traps.delete(name);
    else if (name === 'DEBUG')
      throw new CommandError('trap: DEBUG is not supported here: `set -x` shows each command');
    else traps.set(name, text);
  }
  return 0;
};

/**
 * Runs a shell or subshell to completion, then its signal trap (if interrupted) and its EXIT trap.
 * @param frame Must have its own state.
 */
export function* withTraps<W>(frame: ExecContext<W>, run: () => Task<number, W>): Task<number, W> {
  const { state } = frame;
  let code = 0;
  let interrupted: Interrupted | undefined;
  try {
    code = yield* run();
  } catch (error) {
    if (error instanceof Interrupted) interrupted = error;
    else if (!(error instanceof ExitShell)) throw error;
    ({ code } = error);
  }
  const names =
    interrupted === undefined
      ? ['EXIT']
      : code === signalCode('KILL')
        ? []
        : [NUMBERS[code - 128] ?? 'TERM', 'EXIT'];
  for (const name of names) {
    const text = state.traps.get(name);
    state.traps.delete(name);
    if (text === undefined) continue;
    // Nothing can run in the interrupted group.
    if (interrupted !== undefined) state.group = state.shared.scheduler.newGroup('trap');
    state.status = code;
    try {
      yield* frame.script(text, frame, 'trap');
    } catch (error) {
      if (!(error instanceof ExitShell)) throw error;
      ({ code } = error);
    }
  }
  if (interrupted === undefined) return code;
  throw code === interrupted.code ? interrupted : new Interrupted(code);
}

/**
 * Runs a script in its own shell, which `$$` refers to.
 * @param frame Must have a fresh state.
 */
export function* runScript<W>(frame: ExecContext<W>, text: string, title: string): Task<number, W> {
  const { state } = frame;
  const { group } = state;
  const script = { state, pending: new Set<string>(), hasEnded: false };
  state.script = script;
  try {
    const code = yield* withTraps(frame, () => frame.script(text, frame, title));
    yield* closeExecRedirects(frame);
    return code;
  } catch (error) {
    if (!(error instanceof Interrupted && script.hasEnded)) throw error;
    group.interrupted = undefined; // killed by one of its own jobs, so the caller continues
    return error.code;
  } finally {
    script.hasEnded = true;
  }
}

/** Ends the process substitutions started by `exec > >(…)` when the script exits. */
function* closeExecRedirects<W>(frame: ExecContext<W>): Task<void, W> {
  for (const streams of frame.state.lasting.values())
    yield* closeOutputSubstitutions(streams, frame);
}
