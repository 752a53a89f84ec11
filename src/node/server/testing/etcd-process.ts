/** Launches a real etcd for tests, benchmarks and differential runs. */

import { spawn, type ChildProcess } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { cleanUp } from '#node/files/busy-files.mjs';

interface EtcdLaunch {
  /** A path, or a name in PATH. */
  readonly program: string;
  readonly clientPort: number;
  readonly peerPort: number;
  /** The scheme of the client port. */
  readonly scheme?: 'http' | 'https';
  readonly flags: readonly string[];
}

export interface EtcdProcess {
  readonly pid: number | undefined;
  /** Returns null unless the process has exited on its own or failed to start. */
  readonly exitCode: () => number | null;
  readonly signal: (signal: NodeJS.Signals) => void;
  readonly exited: () => Promise<unknown>;
  /** Waits for the process to exit, then starts it again with its data. */
  readonly restart: () => Promise<void>;
  /** Kills the process and deletes its data. */
  readonly stop: () => Promise<void>;
}

export const loopbackUrl = (port: number, scheme = 'http'): string =>
  `${scheme}://127.0.0.1:${port}`;

function run(
  launch: EtcdLaunch,
  folder: string,
): { child: ChildProcess; exited: Promise<unknown> } {
  const child = spawn(
    launch.program,
    [
      `--data-dir=${join(folder, 'data')}`,
      ...launch.flags,
      `--listen-client-urls=${loopbackUrl(launch.clientPort, launch.scheme)}`,
      `--listen-peer-urls=${loopbackUrl(launch.peerPort)}`,
    ],
    // The user's `ETCD_` variables would change its settings.
    { stdio: 'ignore', env: { PATH: process.env['PATH'] } },
  );
  const exited = new Promise((resolve) => child.once('exit', resolve).once('error', resolve));
  return { child, exited };
}

/** Starts etcd on loopback with an empty data directory, without waiting for it to serve. */
export function spawnEtcd(launch: EtcdLaunch): EtcdProcess {
  const folder = mkdtempSync(join(tmpdir(), 'real-etcd-'));
  let { child, exited } = run(launch, folder);
  const signal = (name: NodeJS.Signals): void => {
    if (child.pid !== undefined) child.kill(name);
  };
  const onExit = (): void => {
    signal('SIGKILL');
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  };
  process.once('exit', onExit);
  return {
    get pid() {
      return child.pid;
    },
    signal,
    exited: () => exited,
    restart: async () => {
      await exited;
      ({ child, exited } = run(launch, folder));
    },
    exitCode: () => child.exitCode,
    stop: async () => {
      signal('SIGKILL');
      await exited;
      process.off('exit', onExit);
      await cleanUp(folder);
    },
  };
}
