/**
 * Workloads for etcdctl, whose Go client pings during large responses and resizes its flow-control
 * windows.
 */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { connect, createServer, type AddressInfo } from 'node:net';
import { pipeline } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';

import { KVService } from '#etcd/api/rpc.ts';
import {
  MEGABYTE,
  put,
  rangeOf,
  type Target,
  type Workload,
} from '#node/server/testing/soak/workload.ts';

const HOST = '127.0.0.1';
const TIMEOUTS = ['--dial-timeout=10m', '--command-timeout=10m', '--keepalive-timeout=10m'];

async function* slowly(source: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  for await (const chunk of source) {
    await sleep(10);
    yield chunk;
  }
}

/**
 * Forwards connections to an endpoint and slows down the responses. It counts connections to reveal
 * reconnects.
 */
async function startProxy(endpoint: string, isSlow: boolean) {
  let connections = 0;
  const server = createServer((client) => {
    connections++;
    const member = connect(Number(new URL(endpoint).port), HOST);
    const close = (): void => [client, member].forEach((socket) => socket.destroy());
    pipeline(client, member, close);
    if (isSlow) pipeline(member, slowly, client, close);
    else pipeline(member, client, close);
  });
  await once(server.listen(0, HOST), 'listening');
  const { port } = server.address() as AddressInfo; // a TCP server
  return {
    address: `${HOST}:${port}`,
    connections: () => connections,
    close: () => server.close(),
  };
}

/** Counts the bytes of values in the output, until there are enough or the output ends. */
async function countValueBytes(output: AsyncIterable<Buffer>, wanted: number): Promise<number> {
  let count = 0;
  for await (const chunk of output) {
    for (const byte of chunk) if (byte === 120) count++;
    if (count >= wanted) break;
  }
  return count;
}

/** Reads large values with `etcdctl get`, and then as events with `etcdctl watch`. */
async function readLargeValues(
  program: string,
  { endpoint, dial, scale }: Target,
  isSlow: boolean,
): Promise<unknown> {
  const client = dial();
  const prefix = isSlow ? 'go-slow/' : 'go-fast/';
  const count = 2 * scale;
  for (let index = 0; index < count; index++) await put(client, `${prefix}${index}`, MEGABYTE);
  const revision = (await client.ask(KVService.Range, rangeOf(`${prefix}0`))).messages[0]?.kvs[0]
    ?.modRevision;

  const read = async (command: readonly string[]): Promise<unknown> => {
    const proxy = await startProxy(endpoint, isSlow);
    const child = spawn(
      program,
      [`--endpoints=${proxy.address}`, ...TIMEOUTS, ...command, '--prefix', prefix],
      {
        env: { ETCDCTL_API: '3' },
        stdio: ['ignore', 'pipe', 'ignore'],
      },
    );
    try {
      const missing =
        count * MEGABYTE -
        (await countValueBytes(isSlow ? slowly(child.stdout) : child.stdout, count * MEGABYTE));
      return { missing, connections: proxy.connections() };
    } finally {
      child.kill('SIGKILL');
      proxy.close();
    }
  };
  return { get: await read(['get']), watch: await read(['watch', `--rev=${revision}`]) };
}

export const etcdctlWorkloads = (program: string): readonly Workload[] =>
  [false, true].map((isSlow) => ({
    name: `etcdctl reading large responses and events${isSlow ? ' slowly' : ''}`,
    run: (target) => readLargeValues(program, target, isSlow),
    expected: { get: { missing: 0, connections: 1 }, watch: { missing: 0, connections: 1 } },
  }));
