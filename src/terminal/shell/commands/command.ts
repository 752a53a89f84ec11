/** A command that is part of the shell. */

import type { ExecContext } from '#terminal/shell/exec-context.ts';
import type { Task } from '#terminal/shell/task.ts';

/** Gives the exit code. @param name the word that it was called by */
export type ShellCommand = <W>(
  frame: ExecContext<W>,
  args: readonly string[],
  name: string,
) => Task<number, W>;
