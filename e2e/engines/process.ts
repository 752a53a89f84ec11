/** A helper process, with a function that kills it and its descendants. */
import { spawn, type ChildProcess, type StdioOptions } from 'node:child_process';

export interface SpawnedProcess {
  readonly child: ChildProcess;
  readonly end: () => Promise<void>;
}

/** Starts a program in its own process group. */
export function startProcess(
  command: string,
  args: readonly string[],
  options: { readonly env?: NodeJS.ProcessEnv; readonly stdio?: StdioOptions } = {},
): SpawnedProcess {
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
      // The process group has already exited.
    }
  };
  // A test that times out is abandoned before it can clean up.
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
