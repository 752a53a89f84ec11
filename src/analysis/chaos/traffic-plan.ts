/**
 * The number and behavior of a chaos run's clients, other than its writers. Derived from the seed
 * and varied as in etcd's robustness tests.
 */

import { createPrng } from '#base/prng.ts';
import type { TimedCommand } from '#sim/commands/spec.ts';

type Command = TimedCommand['command'];

export interface TrafficPlan {
  /** A key of `TRAFFIC_MIXES`. */
  readonly mix: string;
  /** Number of clients, each with one request in flight at a time. */
  readonly clients: number;
  /** Number of watch clients. */
  readonly watchers: number;
  /** Delay before a broken watch is reopened, in ms. */
  readonly watchPauseMs: number;
  /** Number of hot keys. */
  readonly keys: number;
  /** A client's delay between requests, in ms. */
  readonly pauseMs: number;
  /** Request timeout, in ms. */
  readonly timeoutMs: number;
  /** Delay between compactions in ms, or 0 to disable them. */
  readonly compactMs: number;
  /** Number of v2 API clients, if the API is enabled. */
  readonly v2: number;
  /** Whether watches are canceled when there is no leader (clientv3's WithRequireLeader). */
  readonly requireLeader: boolean;
  /** Whether compactions go all the way to the latest known revision. */
  readonly compactsNewest: boolean;
}

const MIXES = ['put-delete-lease', 'put', 'kubernetes', 'put-delete-lease', 'delete'];

/** One seed in this many enables the v2 API and adds a v2 client. */
export const V2_EVERY = 6;

/**
 * Returns a seed's traffic. Most seeds compact, and time out early enough that some outcomes are
 * unknown.
 */
export const trafficOf = (seed: number): TrafficPlan => ({
  mix: MIXES[seed % MIXES.length] ?? 'put',
  clients: 2,
  watchers: 1,
  watchPauseMs: 100,
  keys: 10,
  pauseMs: 120,
  timeoutMs: seed % 2 === 0 ? 200 : 1000,
  compactMs: seed % 7 === 0 ? 0 : 500,
  v2: seed % V2_EVERY === 0 ? 1 : 0,
  requireLeader: false,
  compactsNewest: false,
});

/**
 * Returns traffic for the all-faults mix, varied as in etcd's robustness tests: few or many hot
 * keys, compactions every 200 ms or rarely (sometimes up to the latest revision), and one to three
 * watchers. Totals about 20 requests per second.
 */
export function variedTraffic(seed: number): TrafficPlan {
  const random = createPrng(seed, 'chaos/traffic');
  const clients = 1 + random.nextBelow(3);
  return {
    ...trafficOf(seed),
    mix: MIXES[random.nextBelow(MIXES.length)] ?? 'put',
    clients,
    watchers: 1 + random.nextBelow(3),
    keys: [3, 10, 10, 40][random.nextBelow(4)] ?? 10,
    pauseMs: 100 * clients,
    timeoutMs: [200, 200, 1000][random.nextBelow(3)] ?? 200,
    compactMs: [200, 200, 1000, 0][random.nextBelow(4)] ?? 200,
    compactsNewest: random.nextBelow(4) === 0,
  };
}

const startClient = (
  name: string,
  program: string,
  endpoints: string,
  flags: readonly string[],
): Command => ({
  type: 'start',
  process: name,
  client: name,
  argv: [program, '--name', name, '--endpoints', endpoints, ...flags],
  env: {},
  stdin: undefined,
  columns: 0,
});

/**
 * Returns the commands that start a patient reader on each member. The other clients leave a member
 * as soon as it is slow, so their reads are seldom retried.
 */
export const readerCommands = (endpoints: readonly string[], seed: number): readonly Command[] =>
  endpoints.map((endpoint, i) =>
    startClient(`reader${i}`, 'traffic', endpoint, [
      '--seed',
      `${seed}`,
      '--mix',
      'read',
      '--pause-ms',
      '300',
      '--timeout-ms',
      '7000',
    ]),
  );

/**
 * Returns the commands that start the clients.
 * @param endpoints the endpoints of all members
 */
export function trafficCommands(
  plan: TrafficPlan,
  endpoints: readonly string[],
  seed: number,
): readonly Command[] {
  const rotated = (by: number): string =>
    [...endpoints.slice(by % endpoints.length), ...endpoints.slice(0, by % endpoints.length)].join(
      ',',
    );
  const start = (name: string, program: string, by: number, ...flags: readonly string[]): Command =>
    startClient(name, program, rotated(by), flags);
  const traffic = (mix: string, pauseMs: number): readonly string[] => [
    '--seed',
    `${seed}`,
    '--mix',
    mix,
    '--keys',
    `${plan.keys}`,
    '--pause-ms',
    `${pauseMs}`,
    '--timeout-ms',
    `${plan.timeoutMs}`,
  ];
  return [
    ...Array.from({ length: plan.watchers }, (_, i) =>
      start(
        `watcher${i}`,
        'watcher',
        i,
        '--pause-ms',
        `${plan.watchPauseMs}`,
        ...(plan.requireLeader ? ['--require-leader', 'yes'] : []),
      ),
    ),
    ...Array.from({ length: plan.clients }, (_, i) =>
      start(`traffic${i}`, 'traffic', i, ...traffic(plan.mix, plan.pauseMs)),
    ),
    ...Array.from({ length: plan.v2 }, (_, i) =>
      start(`v2-${i}`, 'v2-traffic', i, '--seed', `${seed}`, '--pause-ms', `${plan.pauseMs}`),
    ),
    ...(plan.compactMs === 0
      ? []
      : [
          start(
            'compactor',
            'traffic',
            0,
            ...traffic(plan.compactsNewest ? 'compact-newest' : 'compact', plan.compactMs),
          ),
        ]),
  ];
}
