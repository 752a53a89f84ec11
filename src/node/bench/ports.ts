/**
 * Measures how fast a headless cluster and one in the built page serve real clients. Each client
 * has its own gRPC connection and sends one 256-byte put at a time. Set
 * `ENDPOINTS=http://127.0.0.1:2379,…` to measure a different cluster, such as real etcd.
 */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';

import { chromium } from '@playwright/test';

import { PutRequest } from '#etcd/api/gen/rpc.ts';
import { KVService } from '#etcd/api/rpc.ts';
import { CHROMIUM } from '#node/bench/measure/bench-harness.ts';
import { rowOf, type Row } from '#node/bench/measure/bench-row.ts';
import { EMPTY_BYTES, utf8 } from '#base/bytes.ts';
import { GrpcClient } from '#node/server/testing/grpc-client.ts';

const REPETITIONS = 7;
const MILLIS = 2000;
const CLIENTS = [1, 100];

const PROGRAM = fileURLToPath(new URL('../cli/etcd-playground.ts', import.meta.url));
const PRINT_ENDPOINTS_SCRIPT = 'console.log(process.env.ETCDCTL_ENDPOINTS);setInterval(()=>{},1e9)';

interface Cluster {
  readonly endpoints: readonly string[];
  end(): Promise<unknown>;
}

/** Starts a headless cluster in a separate process, as a user would. */
async function startHeadless(): Promise<Cluster> {
  const beside = ['--', process.execPath, '-e', PRINT_ENDPOINTS_SCRIPT];
  const child = spawn(
    process.execPath,
    ['--import', 'tsx', PROGRAM, '--headless', '--client-port', '0', ...beside],
    {
      stdio: ['ignore', 'pipe', 'ignore'],
    },
  );
  const [said] = (await once(child.stdout, 'data')) as [Buffer]; // The `data` event emits a Buffer.
  const exited = once(child, 'exit');
  return {
    endpoints: said.toString().trim().split(','),
    end: () => {
      child.kill();
      return exited;
    },
  };
}

/** Starts a cluster in a Chromium page, which renders it during the benchmark. */
async function startInPage(): Promise<Cluster> {
  const browser = await chromium.launch(CHROMIUM);
  const child = spawn(
    process.execPath,
    ['--import', 'tsx', PROGRAM, '--no-open', '--port', '0', '--client-port', '0'],
    {
      stdio: ['ignore', 'pipe', 'inherit'],
    },
  );
  const end = async (): Promise<void> => {
    child.kill();
    await browser.close();
  };
  const page = await browser.newPage();
  for await (const line of createInterface(child.stdout)) {
    if (line.startsWith('http:')) await page.goto(line);
    const endpoints = /--endpoints=(\S+)/.exec(line)?.[1]?.split(',') ?? [];
    if (endpoints.length === 3)
      return { endpoints: endpoints.map((endpoint) => `http://${endpoint}`), end };
  }
  await end();
  throw new Error('the page opened no client ports');
}

/**
 * Sends puts for `MILLIS`.
 * @returns the sorted latencies in ms
 */
async function load(endpoints: readonly string[], clients: number): Promise<readonly number[]> {
  const took: number[] = [];
  const end = performance.now() + MILLIS;
  const one = async (_: unknown, number: number): Promise<void> => {
    const client = new GrpcClient(endpoints[number % endpoints.length] ?? '');
    const put = {
      ...PutRequest.decode(EMPTY_BYTES),
      key: utf8(`bench/${number}`),
      value: new Uint8Array(256),
    };
    while (performance.now() < end) {
      const began = performance.now();
      const { status, text } = await client.ask(KVService.Put, put);
      if (status !== 0) throw new Error(text);
      took.push(performance.now() - began);
    }
    client.close();
  };
  await Promise.all(Array.from({ length: clients }, one));
  return took.sort((a, b) => a - b);
}

async function measure(name: string, endpoints: readonly string[]): Promise<readonly Row[]> {
  const all: Row[] = [];
  for (const clients of CLIENTS) {
    await load(endpoints, clients); // Warm up the JIT.
    const runs: (readonly number[])[] = [];
    for (let i = 0; i < REPETITIONS; i++) runs.push(await load(endpoints, clients));
    const who = clients === 1 ? `${name}: one client` : `${name}: ${clients} clients`;
    all.push(
      rowOf(
        who,
        'puts/s',
        runs.map((took) => (took.length * 1000) / MILLIS),
      ),
      rowOf(
        `${who}, a put`,
        'ms',
        runs.map((took) => took[Math.floor(took.length / 2)] ?? NaN),
      ),
    );
  }
  return all;
}

/** Rows for `npm run bench`. */
export async function rows(): Promise<readonly Row[]> {
  const given = process.env['ENDPOINTS'];
  if (given !== undefined) return measure('ports', given.split(','));
  const all: Row[] = [];
  for (const [name, begin] of [
    ['ports', startHeadless],
    ['ports of the page', startInPage],
  ] as const) {
    const cluster = await begin();
    try {
      all.push(...(await measure(name, cluster.endpoints)));
    } finally {
      await cluster.end();
    }
  }
  return all;
}
