/** `trap`: what a script does when it ends or is interrupted. */

import { CommandProblem } from '#ctl/shell/command-problem.ts';
import type { ShellCommand } from '#ctl/shell/commands/command.ts';
import { print, type Frame } from '#ctl/shell/frame.ts';
import { ExitShell } from '#ctl/shell/leave.ts';
import { endFed } from '#ctl/shell/redirect.ts';
import { Interrupted, type Task } from '#ctl/shell/task.ts';
import { quoteWord } from '#kernel/text/shell-quote.ts';

const NUMBERS: Readonly<Record<string, string>> = {
  '0': 'EXIT',
  '1': 'HUP',
  '2': 'INT',
  '3': 'QUIT',
  '6': 'ABRT',
  '9': 'KILL',
  '13': 'PIPE',
  '14': 'ALRM',
  '15': 'TERM',
};
const KNOWN = new Set([...Object.values(NUMBERS), 'ERR', 'DEBUG', 'RETURN', 'USR1', 'USR2', 'CHLD']);

const nameOf = (word: string): string => {
  const name = NUMBERS[word] ?? word.toUpperCase().replace(/^SIG/, '');
  if (!KNOWN.has(name)) throw new CommandProblem(`trap: ${word}: invalid signal specification`);
  return name;
};

export const trap: ShellCommand = function* (frame, args) {
  const { traps } = frame.state;
  const words = args[0] === '--' || args[0] === '-p' ? args.slice(1) : args;
  if (words.length === 0 || args[0] === '-p') {
    for (const [name, text] of traps) yield* print(frame, `trap -- ${quoteWord(text)} ${name}\n`);
    return 0;
  }
  const [text = '', ...names] = words;
  // `trap INT` and `trap - INT` are the same.
  if (names.length === 0) traps.delete(nameOf(text));
  for (const name of names.map(nameOf)) {
    if (text === '-') traps.delete(name);
    else if (name === 'DEBUG') throw new CommandProblem('trap: DEBUG is not supported here: `set -x` shows each command');
    else traps.set(name, text);
  }
  return 0;
};

/**
 * Runs a script to its end, and then what it trapped: a signal, and its exit in any case.
 * @param frame with the script's own state
 */
export function* withTraps<W>(frame: Frame<W>, run: () => Task<number, W>): Task<number, W> {
  const { state } = frame;
  let code = 0;
  let interrupted: Interrupted | undefined;
  try {
    code = yield* run();
  } catch (error) {
    if (error instanceof ExitShell) ({ code } = error);
    else if (error instanceof Interrupted) interrupted = error;
    else throw error;
  }
  if (state.traps.size === 0) {
    if (interrupted !== undefined) throw interrupted;
    yield* endLasting(frame);
    return code;
  }
  if (interrupted !== undefined) {
    ({ code } = interrupted);
    state.group = state.shared.scheduler.newGroup('trap'); // nothing runs in the group that the signal ended
  }
  const names = interrupted === undefined ? ['EXIT'] : [code === 130 ? 'INT' : 'TERM', 'EXIT'];
  for (const name of names) {
    const text = state.traps.get(name);
    state.traps.delete(name);
    if (text === undefined) continue;
    state.status = code;
    try {
      yield* frame.script(text, frame, 'trap');
    } catch (error) {
      if (!(error instanceof ExitShell)) throw error;
      ({ code } = error);
    }
  }
  if (interrupted !== undefined) throw interrupted;
  yield* endLasting(frame);
  return code;
}

/** What `exec > >(…)` has begun ends with the script. */
function* endLasting<W>(frame: Frame<W>): Task<void, W> {
  for (const streams of frame.state.lasting.values()) yield* endFed(streams, frame);
}
