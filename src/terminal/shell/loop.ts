/**
 * Iteration for `for`, `while`, `until` and `select`, including `break`, `continue` and the
 * iteration budget.
 */

import { printError, print, type ExecContext } from '#terminal/shell/exec-context.ts';
import { BreakLoop } from '#terminal/shell/control-flow.ts';
import { setVariable, variable } from '#terminal/shell/state.ts';
import { readLine } from '#terminal/shell/streams.ts';
import { Interrupted, type Task } from '#terminal/shell/task.ts';

/**
 * Runs a loop.
 * @param next Returns whether to run another iteration.
 */
export function* loop<W>(
  frame: ExecContext<W>,
  body: () => Task<number, W>,
  next: () => Task<boolean, W>,
): Task<number, W> {
  frame.state.loops++;
  try {
    let code = 0;
    while (yield* next()) {
      yield* chargeIteration(frame);
      try {
        code = yield* body();
      } catch (error) {
        if (!(error instanceof BreakLoop)) throw error;
        if (error.levels > 1) throw new BreakLoop(error.levels - 1, error.goesOn);
        code = 0;
        if (!error.goesOn) break;
      }
    }
    return code;
  } finally {
    frame.state.loops--;
  }
}

/** Runs the body once per menu choice. An empty reply shows the menu again. */
export function* select<W>(
  frame: ExecContext<W>,
  name: string,
  words: readonly string[],
  body: () => Task<number, W>,
): Task<number, W> {
  const menu = words.map((word, i) => `${i + 1}) ${word}\n`).join('');
  let answer: string | undefined = '';
  if (words.length === 0) return 0;
  const code = yield* loop(frame, body, function* () {
    do {
      yield* printError(
        frame,
        (answer === '' ? menu : '') + (variable(frame.state, 'PS3') ?? '#? '),
      );
      answer = (yield* readLine(frame.streams.stdin))?.text;
    } while (answer === '');
    if (answer === undefined) return false;
    setVariable(frame.state, 'REPLY', answer);
    setVariable(frame.state, name, words[Number(answer) - 1] ?? '');
    return true;
  });
  if (answer !== undefined) return code;
  yield* print(frame, '\n');
  return 1;
}

/**
 * Iterations allowed before the shell sleeps for a millisecond, so that an infinite loop cannot
 * block virtual time or Ctrl-C.
 */
const ROUNDS_MAX = 100;
const ROUND_MICROS = 1000;

/** Charges one iteration of a potentially infinite operation against the budget. */
export function* chargeIteration<W>(frame: ExecContext<W>): Task<void, W> {
  const { shared, group } = frame.state;
  if (group.interrupted !== undefined) throw new Interrupted(group.interrupted);
  const now = shared.host.now();
  if (shared.budget.at !== now) shared.budget = { at: now, used: 0 };
  if (++shared.budget.used < ROUNDS_MAX) return;
  shared.budget = { at: now, used: 0 };
  yield* shared.host.sleep(ROUND_MICROS);
}
