import type { ExecContext } from '#terminal/shell/exec-context.ts';
import type { Task } from '#terminal/shell/task.ts';

/**
 * A command implemented by the shell. Returns its exit code.
 * @param name The name it was invoked with.
 */
export type ShellCommand = <W>(
  frame: ExecContext<W>,
  args: readonly string[],
  name: string,
) => Task<number, W>;
