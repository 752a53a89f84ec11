/** Runs the command that follows `--` in `etcd-playground --headless`. */

import type { ChildProcess } from 'node:child_process';

// Node's own spawn cannot start the .cmd shims, such as npm, that Windows uses.
import spawn from 'cross-spawn';

const NOT_FOUND = 127;
const SIGNAL_BASE = 128;
/** Delay between SIGTERM and SIGKILL. */
const KILL_AFTER_MILLIS = 10_000;
/** The signals that stop a headless cluster, with their numbers. */
export const SIGNALS = { SIGINT: 2, SIGTERM: 15, SIGHUP: 1 } as const;

export interface ChildCommand {
  /** Resolves to the exit code, as a POSIX shell would report it. */
  readonly done: Promise<number>;
  end(): void;
}

function terminate(child: ChildProcess): void {
  if (child.pid === undefined || child.exitCode !== null || child.signalCode !== null) return;
  if (process.platform === 'win32') {
    // A shim runs inside cmd.exe, and killing only that would leave the real program running.
    spawn('taskkill', ['/pid', String(child.pid), '/t', '/f'], { stdio: 'ignore' })
      .on('error', () => child.kill())
      .on('exit', () => child.kill());
  } else {
    child.kill('SIGTERM');
    setTimeout(() => child.kill('SIGKILL'), KILL_AFTER_MILLIS).unref();
  }
}

/** Starts a command with the cluster's endpoints in its environment. */
export function runCommand([program = '', ...args]: readonly string[], endpoints: readonly string[]): ChildCommand {
  const env = { ...process.env, ETCDCTL_API: '3', ETCDCTL_ENDPOINTS: endpoints.join(',') };
  const child = spawn(program, args, { stdio: 'inherit', env });
  return {
    done: new Promise((resolve) => {
      child.on('error', (error) => {
        console.error(`cannot run ${program}: ${error.message}`);
        resolve(NOT_FOUND);
      });
      child.on('exit', (code, signal) =>
        resolve(code ?? SIGNAL_BASE + (Object.entries(SIGNALS).find(([name]) => name === signal)?.[1] ?? 9)),
      );
    }),
    end: () => terminate(child),
  };
}
