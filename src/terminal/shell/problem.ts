/** How a command ends that cannot go on: what is said of it, and its exit code. */

import { CommandError } from '#terminal/shell/command-error.ts';
import { withTraps } from '#terminal/shell/commands/traps.ts';
import { printError, type ExecContext } from '#terminal/shell/exec-context.ts';
import { BreakLoop, ExitShell, ReturnFunction } from '#terminal/shell/leave.ts';
import { WriteFailed } from '#terminal/shell/streams.ts';
import type { Task } from '#terminal/shell/task.ts';

/** What leaves a subshell ends it and no more. */
function* subshell<W>(
  frame: ExecContext<W>,
  run: (frame: ExecContext<W>) => Task<number, W>,
): Task<number, W> {
  try {
    return yield* run(frame);
  } catch (error) {
    if (error instanceof ExitShell || error instanceof ReturnFunction) return error.code;
    if (error instanceof BreakLoop) return 0;
    throw error;
  }
}

/** At its end runs what it has trapped for that. */
export const subshellWithTrap = <W>(
  frame: ExecContext<W>,
  run: (frame: ExecContext<W>) => Task<number, W>,
): Task<number, W> => subshell(frame, () => withTraps(frame, () => subshell(frame, run)));

/** A task of its own: what goes wrong in it is said and becomes its exit code. */
export function* guarded<W>(
  frame: ExecContext<W>,
  run: (frame: ExecContext<W>) => Task<number, W>,
): Task<number, W> {
  try {
    return yield* subshell(frame, run);
  } catch (error) {
    return yield* afterProblem(error, frame);
  }
}

/** What a command that cannot go on says; anything else goes up. */
export function* afterProblem<W>(error: unknown, frame: ExecContext<W>): Task<number, W> {
  if (error instanceof WriteFailed) {
    yield* printError(frame, `sh: ${error.message}\n`);
    return 1;
  }
  if (!(error instanceof CommandError)) throw error;
  yield* printError(frame, `sh: ${error.message}\n`);
  return error.code;
}
