/** Launches a real etcd for tests, benchmarks and differential runs. */

import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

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
  /** Kills the process and deletes its data. */
  readonly stop: () => Promise<void>;
}

export const loopbackUrl = (port: number, scheme = 'http'): string =>
  `${scheme}://127.0.0.1:${port}`;

/** Starts etcd on loopback with an empty data directory, without waiting for it to serve. */
export function spawnEtcd(launch: EtcdLaunch): EtcdProcess {
  const folder = mkdtempSync(join(tmpdir(), 'real-etcd-'));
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
  const kill = (): void => {
    if (child.pid !== undefined) child.kill('SIGKILL');
  };
  const cleanUp = (): void => {
    kill();
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  };
  process.once('exit', cleanUp);
  return {
    pid: child.pid,
    exitCode: () => child.exitCode,
    stop: async () => {
      kill();
      await exited;
      process.off('exit', cleanUp);
      cleanUp();
    },
  };
}
