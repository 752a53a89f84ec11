/** Converts command failures into error messages and exit codes. */

import { CommandError } from '#terminal/shell/command-error.ts';
import { withTraps } from '#terminal/shell/commands/traps.ts';
import { printError, type ExecContext } from '#terminal/shell/exec-context.ts';
import { BreakLoop, ExitShell, ReturnFunction } from '#terminal/shell/control-flow.ts';
import { WriteFailed } from '#terminal/shell/streams.ts';
import type { Task } from '#terminal/shell/task.ts';

/** Runs a subshell, keeping `exit`, `return` and `break` from propagating to the parent. */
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

/** Runs a subshell, followed by its EXIT trap. */
export const subshellWithTrap = <W>(
  frame: ExecContext<W>,
  run: (frame: ExecContext<W>) => Task<number, W>,
): Task<number, W> => subshell(frame, () => withTraps(frame, () => subshell(frame, run)));

/** Runs a subshell, printing any error and converting it to an exit code. */
export function* runGuarded<W>(
  frame: ExecContext<W>,
  run: (frame: ExecContext<W>) => Task<number, W>,
): Task<number, W> {
  try {
    return yield* subshell(frame, run);
  } catch (error) {
    return yield* reportCommandError(error, frame);
  }
}

/** Prints a command or write error and returns its exit code. Rethrows other errors. */
export function* reportCommandError<W>(error: unknown, frame: ExecContext<W>): Task<number, W> {
  if (error instanceof WriteFailed) {
    yield* printError(frame, `sh: ${error.message}\n`);
    return 1;
  }
  if (!(error instanceof CommandError)) throw error;
  yield* printError(frame, `sh: ${error.message}\n`);
  return error.code;
}
