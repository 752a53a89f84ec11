/** Sends puts to a cluster and measures throughput, latency and CPU time. */

import { existsSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

import { StatusRequest } from '#etcd/api/gen/rpc.ts';
import { MaintenanceService } from '#etcd/api/rpc.ts';
import { assertDefined } from '#base/assert.ts';
import { EMPTY_BYTES } from '#base/bytes.ts';
import { PutClient } from '#node/bench/ports/put-client.ts';
import { GrpcClient } from '#node/server/testing/grpc-client.ts';

/** Linux reports CPU time in hundredths of a second. */
const TICK_MICROS = 10_000;
const RETRY_MILLIS = 5;
const START_MILLIS_MAX = 60_000;

export interface Target {
  readonly endpoints: readonly string[];
  /** The processes whose CPU time is measured. */
  readonly pids: readonly number[];
}

export interface LoadResult {
  readonly puts: number;
  readonly perSecond: number;
  readonly medianMillis: number;
  /** CPU time of the target's processes per put. NaN on systems without `/proc`. */
  readonly serverMicros: number;
  /** CPU time of this process, as a percentage of one core. */
  readonly generatorPercent: number;
}

/** Returns the user and system time of all threads of a process. */
function cpuMicrosOf(pid: number): number {
  const file = `/proc/${pid}/stat`;
  if (!existsSync(file)) return NaN;
  const stat = readFileSync(file, 'utf8');
  const [user, system] = stat.slice(stat.lastIndexOf(')')).split(' ').slice(12);
  return (Number(user) + Number(system)) * TICK_MICROS;
}

export const serverMicrosOf = ({ pids }: Target): number =>
  pids.reduce((sum, pid) => sum + cpuMicrosOf(pid), 0);

async function isLeader(endpoint: string): Promise<boolean> {
  const client = new GrpcClient(endpoint);
  const { messages } = await client.ask(
    MaintenanceService.Status,
    StatusRequest.decode(EMPTY_BYTES),
  );
  client.close();
  return messages.some(({ header, leader }) => header?.memberId === leader);
}

export async function leaderFirst(endpoints: readonly string[]): Promise<readonly string[]> {
  const at = Math.max(0, (await Promise.all(endpoints.map(isLeader))).indexOf(true));
  return [...endpoints.slice(at), ...endpoints.slice(0, at)];
}

/**
 * Sends puts from clients that are spread over the endpoints.
 * @param answered receives a put's end and duration in ms, and returns whether to send another
 * @throws Error if a put fails
 */
async function sendPuts(
  endpoints: readonly string[],
  clients: number,
  answered: (now: number, millis: number) => boolean,
): Promise<void> {
  const runClient = (_: unknown, number: number): Promise<void> =>
    new Promise((resolve, reject) => {
      const endpoint = assertDefined(endpoints[number % endpoints.length], 'endpoint');
      let sentAt = performance.now();
      const client = new PutClient(endpoint, `bench/${number}`, (error) => {
        const now = performance.now();
        const continues = error === undefined && answered(now, now - sentAt);
        sentAt = now;
        if (continues) return client.put();
        client.close();
        if (error === undefined) resolve();
        else reject(error);
      });
      client.put();
    });
  await Promise.all(Array.from({ length: clients }, runClient));
}

/** Sends puts for a while. The first client talks to the leader. */
export async function load(target: Target, clients: number, millis: number): Promise<LoadResult> {
  const endpoints = await leaderFirst(target.endpoints);
  const took: number[] = [];
  const [serverBefore, ownBefore, start] = [
    serverMicrosOf(target),
    process.cpuUsage(),
    performance.now(),
  ];
  await sendPuts(endpoints, clients, (now, putMillis) => {
    took.push(putMillis);
    return now < start + millis;
  });
  const seconds = (performance.now() - start) / 1000;
  const { user, system } = process.cpuUsage(ownBefore);
  return {
    puts: took.length,
    perSecond: took.length / seconds,
    serverMicros: (serverMicrosOf(target) - serverBefore) / took.length,
    medianMillis: assertDefined(took.toSorted((a, b) => a - b)[took.length >> 1], 'median'),
    generatorPercent: (user + system) / seconds / 10_000,
  };
}

export interface SustainedResult {
  /** Puts per second in each round. */
  readonly rates: readonly number[];
  readonly slowestPutMillis: number;
}

/**
 * Sends at least `puts` puts, and counts the answers in each round. There is no pause between
 * rounds, because a stall could hide in it.
 */
export async function sustain(
  target: Target,
  clients: number,
  puts: number,
  roundMillis: number,
): Promise<SustainedResult> {
  const endpoints = await leaderFirst(target.endpoints);
  const counts: (number | undefined)[] = [];
  let [answered, rounds, slowestPutMillis] = [0, Infinity, 0];
  const start = performance.now();
  await sendPuts(endpoints, clients, (now, putMillis) => {
    const round = Math.floor((now - start) / roundMillis);
    counts[round] = (counts[round] ?? 0) + 1;
    slowestPutMillis = Math.max(slowestPutMillis, putMillis);
    if (++answered === puts) rounds = round + 1;
    return round < rounds;
  });
  const rates = Array.from({ length: rounds }, (_, i) => ((counts[i] ?? 0) * 1000) / roundMillis);
  return { rates, slowestPutMillis };
}

/** Returns the slowest put of one client while an operation runs, in ms. */
export async function slowestPutDuring(
  endpoint: string,
  operation: Promise<unknown>,
): Promise<number> {
  let [isOver, slowest] = [false, 0];
  const puts = sendPuts([endpoint], 1, (_, millis) => {
    slowest = Math.max(slowest, millis);
    return !isOver;
  });
  await Promise.all([puts, operation.finally(() => (isOver = true))]);
  return slowest;
}

const tryPut = (endpoint: string): Promise<Error | undefined> =>
  new Promise((resolve) => {
    const client = new PutClient(endpoint, 'bench/first', (error) => {
      client.close();
      resolve(error);
    });
    client.put();
  });

/** Retries a put on the first member until it succeeds. */
export async function firstPut({ endpoints }: Target): Promise<void> {
  const deadline = performance.now() + START_MILLIS_MAX;
  for (;;) {
    const error = await tryPut(assertDefined(endpoints[0], 'endpoint'));
    if (error === undefined) return;
    if (performance.now() > deadline) throw error;
    await sleep(RETRY_MILLIS);
  }
}
