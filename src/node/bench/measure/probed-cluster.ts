/** Runs a headless cluster in a child process that reports its memory. */

import { fork } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';

import type { MemoryReading, ProbeRequest } from '#node/bench/measure/memory-probe.ts';
import { GrpcClient, type Reply } from '#node/server/testing/grpc-client.ts';

const PROGRAM = new URL('../../cli/etcd-playground.ts', import.meta.url);
const PROBE = new URL('./memory-probe.ts', import.meta.url);

export const MEBIBYTE = 1024 * 1024;

/** Reads the cluster's memory. Wait for each reading before requesting the next. */
export type ReadMemory = (request: ProbeRequest) => Promise<MemoryReading>;

/** @throws Error if the call failed */
export async function answer<Response>(reply: Promise<Reply<Response>>): Promise<Response> {
  const { status, text, messages } = await reply;
  if (status !== 0 || messages[0] === undefined)
    throw new Error(`a request failed with status ${status}: ${text}`);
  return messages[0];
}

async function firstEndpoint(output: Readable | null): Promise<string> {
  for await (const line of output === null ? [] : createInterface(output)) {
    const endpoint = /--endpoints=([^,\s]+)/.exec(line)?.[1];
    if (endpoint !== undefined) return endpoint;
  }
  throw new Error('the cluster opened no client ports');
}

/** Starts a cluster, connects a client to its first member, and stops both after `measure`. */
export async function withProbedCluster<T>(
  flags: readonly string[],
  measure: (client: GrpcClient, readMemory: ReadMemory) => Promise<T>,
): Promise<T> {
  const cluster = fork(PROGRAM, ['--headless', '--seed', '7', '--client-port', '0', ...flags], {
    execArgv: ['--expose-gc', '--import', PROBE.href],
    stdio: ['ignore', 'pipe', 'inherit', 'ipc'],
  });
  const exited = once(cluster, 'exit');
  const readMemory: ReadMemory = async (request) => {
    cluster.send(request);
    const [reading] = (await once(cluster, 'message')) as [MemoryReading]; // sent by the probe
    return reading;
  };
  let client: GrpcClient | undefined;
  try {
    client = new GrpcClient(await firstEndpoint(cluster.stdout));
    return await measure(client, readMemory);
  } finally {
    client?.close();
    cluster.kill();
    await exited;
  }
}
