/** A program that a journey needs, and the end of it with all that it started. */
import { spawn, type ChildProcess, type StdioOptions } from 'node:child_process';

export interface Started {
  readonly child: ChildProcess;
  readonly end: () => Promise<void>;
}

/** Starts a program in a group of its own. */
export function start(
  command: string,
  args: readonly string[],
  options: { readonly env?: NodeJS.ProcessEnv; readonly stdio?: StdioOptions } = {},
): Started {
  const child = spawn(command, args, {
    detached: true,
    stdio: 'ignore',
    ...options,
    env: { ...process.env, ...options.env },
  });
  const kill = (): void => {
    try {
      if (child.pid !== undefined) process.kill(-child.pid, 'SIGKILL');
    } catch {
      // All of it has ended.
    }
  };
  // A test that takes too long is left before it has ended what it started.
  process.once('exit', kill);
  const ended = new Promise<void>((resolve) => {
    child.once('exit', () => resolve());
    child.once('error', () => resolve());
  });
  return {
    child,
    end: async () => {
      process.off('exit', kill);
      kill();
      await ended;
    },
  };
}
