/**
 * Runs a real single-member etcd with the same identity as in the recordings, but on different
 * ports. Each sequence gets a fresh server, which is ready in 0.2 s.
 */

import { spawnSync } from 'node:child_process';
import { HttpTarget } from '#node/differential/http-target.ts';
import type { RequestOperation } from '#node/differential/operation.ts';
import type { DifferentialTarget } from '#node/differential/target.ts';
import { freeClientPort } from '#node/server/ports/free-ports.ts';
import { spawnEtcd, type EtcdProcess } from '#node/server/testing/etcd-process.ts';

/** The recordings contain these URLs, and IDs that are derived from them. */
const RECORDED_IDENTITY = [
  '--advertise-client-urls=http://localhost:2379',
  '--initial-advertise-peer-urls=http://localhost:2380',
  '--initial-cluster=default=http://localhost:2380',
];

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

class RealEtcd extends HttpTarget {
  readonly #process: EtcdProcess;

  constructor(port: number, etcd: EtcdProcess) {
    super('127.0.0.1', port);
    this.#process = etcd;
  }

  /**
   * Waits until the server is up, then probes its health once, as the recordings do. In 3.4, the
   * probe adds a Raft entry.
   */
  async ready(): Promise<void> {
    const end = performance.now() + READY_MILLIS;
    while (performance.now() < end && this.#process.exitCode() === null) {
      const { body } = await this.attempt(get('/version'));
      if (/"etcdcluster":"\d+\.[1-9]/.test(body)) {
        await this.attempt(get('/health'));
        return this.pass(BEGIN_MILLIS);
      }
      await this.pass(POLL_MILLIS);
    }
    throw new Error(
      this.#process.exitCode() === null
        ? 'etcd is not ready'
        : `etcd exited with code ${this.#process.exitCode()}`,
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
    await this.#process.stop();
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
  const clientPort = port === 0 ? await freeClientPort(1) : port;
  const peerPort = port === 0 ? await freeClientPort(1) : port + 1;
  const flags = [...RECORDED_IDENTITY, ...args];
  const target = new RealEtcd(clientPort, spawnEtcd({ program, clientPort, peerPort, flags }));
  try {
    await target.ready();
  } catch (error) {
    await target.dispose();
    throw error;
  }
  return target;
}
