/** Runs the command that follows `--` in `etcd-playground --headless`. */

import type { ChildProcess } from 'node:child_process';
import { constants } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';

// Node's own spawn cannot start the .cmd shims, such as npm, that Windows uses.
import { spawn, spawnSync } from 'cross-spawn';

import { errorMessage } from '#base/error-message.ts';
import { endTree, newTreeMarker } from '#node/cli/playground/process-tree.ts';

const NOT_FOUND = 127;
const SIGNAL_BASE = 128;
/** Delay between SIGTERM and SIGKILL. */
const GRACE_MILLIS = 10_000;

export interface ChildCommand {
  /** Resolves to the exit code, as a POSIX shell would report it. */
  readonly done: Promise<number>;
  /** False if the program could not be run, for example because it does not exist. */
  hasStarted(): boolean;
  /** Ends the command and every process that it started. Resolves when they are gone. */
  end(): Promise<void>;
}

/** Returns the exit code that a shell reports for a process that a signal ended. */
export const signalExitCode = (signal: NodeJS.Signals): number =>
  SIGNAL_BASE + constants.signals[signal];

/** Starts a command with the cluster's endpoints in its environment. */
export function runCommand(
  [program = '', ...args]: readonly string[],
  endpoints: readonly string[],
  graceMillis = GRACE_MILLIS,
  variables: Readonly<Record<string, string>> = {},
): ChildCommand {
  const marker = newTreeMarker();
  const env = {
    ...process.env,
    ETCDCTL_API: '3',
    ETCDCTL_ENDPOINTS: endpoints.join(','),
    ...variables,
    [marker]: '1',
  };
  let hasStarted = true;
  const fail = (error: unknown): number => {
    console.error(`cannot run ${program}: ${errorMessage(error)}`);
    hasStarted = false;
    return NOT_FOUND;
  };
  let child: ChildProcess;
  try {
    child = spawn(program, args, { stdio: 'inherit', env });
  } catch (error) {
    // An invalid name is thrown, whereas a missing program is an event.
    return {
      done: Promise.resolve(fail(error)),
      hasStarted: () => false,
      end: () => Promise.resolve(),
    };
  }
  const done = new Promise<number>((resolve) => {
    child.on('error', (error) => resolve(fail(error)));
    child.on('exit', (code, signal) => resolve(code ?? signalExitCode(signal ?? 'SIGKILL')));
  });
  function* terminate(): Generator<number, void> {
    const pid = child.exitCode === null && child.signalCode === null ? child.pid : undefined;
    if (process.platform !== 'win32') yield* endTree(marker, pid, graceMillis);
    else if (pid !== undefined)
      spawnSync('taskkill', ['/pid', String(pid), '/t', '/f'], { stdio: 'ignore' });
    // In case the system could not list its processes.
    if (pid !== undefined) child.kill('SIGKILL');
  }
  // After an uncaught exception, only synchronous code still runs.
  const onExit = (): void => {
    for (const millis of terminate())
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, millis);
  };
  process.once('exit', onExit);
  return {
    done,
    hasStarted: () => hasStarted,
    end: async () => {
      for (const millis of terminate()) await sleep(millis);
      process.off('exit', onExit);
      await done;
    },
  };
}
