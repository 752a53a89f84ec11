/**
 * Runs a real single-member etcd with the same identity as in the recordings, but on different
 * ports. Each sequence gets a fresh server, which is ready in 0.2 s.
 */

import { spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { basename, join, resolve as absolute } from 'node:path';
import { HttpTarget } from '#node/differential/http-target.ts';
import type { RequestOperation } from '#node/differential/operation.ts';
import type { DifferentialTarget } from '#node/differential/target.ts';

const READY_MILLIS = 20_000;
const POLL_MILLIS = 15;
/** Delay between the cluster becoming ready and the start of a recording. */
const BEGIN_MILLIS = 20;

/**
 * Returns the version of an etcd binary, such as `3.4.23`, or undefined if it is unavailable.
 * @param program a path, or a name in PATH
 */
export function versionOfEtcd(program: string): string | undefined {
  const { stdout, error } = spawnSync(program, ['--version'], {
    encoding: 'utf8',
    env: { PATH: process.env['PATH'] ?? '' },
  });
  if (error !== undefined) return undefined;
  return /^etcd Version: (\S+)$/m.exec(stdout)?.[1];
}

/** Finds a currently unused port. */
function freePort(): Promise<number> {
  return new Promise((resolve, reject) => {
    const server = createServer();
    server.on('error', reject);
    server.listen(0, '127.0.0.1', () => {
      const address = server.address();
      const port = typeof address === 'object' && address !== null ? address.port : 0;
      server.close(() => resolve(port));
    });
  });
}

/** Options for starting a real server. */
export interface RealEtcdOptions {
  /** A path, or a name in PATH. */
  readonly program: string;
  /** Additional flags, such as `--enable-v2`. */
  readonly args: readonly string[];
  /** Client port, with the peer port one higher. Use 0 for free ports. */
  readonly port: number;
}

const get = (path: string): RequestOperation => ({
  type: 'request',
  method: 'GET',
  path,
  headers: [],
  body: undefined,
});

/** An etcd process and its data directory. */
class RealEtcd extends HttpTarget {
  readonly #child: ChildProcess;
  readonly #ended: Promise<void>;
  readonly #directory: string;
  readonly #cleanUp = (): void => {
    this.#child.kill('SIGKILL');
    rmSync(this.#directory, { recursive: true, force: true, maxRetries: 5 });
  };

  constructor(port: number, child: ChildProcess, directory: string) {
    super('127.0.0.1', port);
    this.#child = child;
    this.#directory = directory;
    this.#ended = new Promise<void>((done) =>
      child.once('exit', () => done()).once('error', () => done()),
    );
    process.once('exit', this.#cleanUp);
  }

  /**
   * Waits until the server is up, then probes its health once, as the recordings do. In 3.4, the
   * probe adds a Raft entry.
   */
  async ready(): Promise<void> {
    const end = performance.now() + READY_MILLIS;
    while (performance.now() < end && this.#child.exitCode === null) {
      const { body } = await this.attempt(get('/version'));
      if (/"etcdcluster":"\d+\.[1-9]/.test(body)) {
        await this.attempt(get('/health'));
        return this.pass(BEGIN_MILLIS);
      }
      await this.pass(POLL_MILLIS);
    }
    throw new Error(
      this.#child.exitCode === null
        ? 'etcd is not ready'
        : `etcd exited with code ${this.#child.exitCode}`,
    );
  }

  /**
   * Detects the JSON gateway version, which varies between builds of a release. Only version 1
   * includes an `error` field next to the message.
   */
  async gateway(): Promise<string> {
    const { body } = await this.attempt({ ...get('/v3/kv/range'), method: 'POST', body: '{}' });
    return body.includes('"error"') ? '1' : '2';
  }

  /** Returns whether only one election has taken place. The check does not add a log entry. */
  async isInFirstTerm(): Promise<boolean> {
    const { body } = await this.attempt({
      ...get('/v3/maintenance/status'),
      method: 'POST',
      body: '{}',
    });
    return body.includes('"raft_term":"2"');
  }

  override async dispose(): Promise<void> {
    await super.dispose();
    this.#child.kill('SIGKILL');
    await this.#ended;
    process.off('exit', this.#cleanUp);
    this.#cleanUp();
  }
}

/**
 * Attempts to start a server that wins its first election. On a busy machine, it can time out and
 * end up in a later term.
 */
const STARTS_MAX = 5;

/** Starts a temporary server to detect its JSON gateway version. */
export async function gatewayOfEtcd(program: string): Promise<string> {
  const target = await startOnce({ program, args: [], port: 0 });
  try {
    return await target.gateway();
  } finally {
    await target.dispose();
  }
}

/**
 * Starts a server in an empty directory and waits until it is ready, in the same term as the
 * recordings. `dispose` stops it and removes the directory.
 */
export async function startRealEtcd(options: RealEtcdOptions): Promise<DifferentialTarget> {
  for (let start = 1; ; start++) {
    const target = await startOnce(options);
    if (start === STARTS_MAX || (await target.isInFirstTerm())) return target;
    await target.dispose();
  }
}

async function startOnce({ program, args, port }: RealEtcdOptions): Promise<RealEtcd> {
  const clientPort = port === 0 ? await freePort() : port;
  const peerPort = port === 0 ? await freePort() : port + 1;
  const directory = mkdtempSync(join(tmpdir(), 'etcd-differential-'));
  const child = spawn(
    // The process starts in a different working directory.
    basename(program) === program ? program : absolute(program),
    [
      '--data-dir',
      join(directory, 'data'),
      '--listen-client-urls',
      `http://127.0.0.1:${clientPort}`,
      '--advertise-client-urls',
      'http://localhost:2379',
      '--listen-peer-urls',
      `http://127.0.0.1:${peerPort}`,
      '--initial-advertise-peer-urls',
      'http://localhost:2380',
      '--initial-cluster',
      'default=http://localhost:2380',
      ...args,
    ],
    { stdio: 'ignore', cwd: directory, env: { PATH: process.env['PATH'] ?? '' } },
  );
  const target = new RealEtcd(clientPort, child, directory);
  try {
    await target.ready();
  } catch (error) {
    await target.dispose();
    throw error;
  }
  return target;
}
