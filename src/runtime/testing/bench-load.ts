/**
 * Throughput benchmark: closed-loop clients run against a cluster at full speed with no rendering.
 * Every put is durable on a quorum before it is acknowledged, every get is linearizable, and the
 * whole trace is hashed.
 */

import { MICROS_PER_SECOND } from '#base/brand.ts';
import { endpointOf } from '#base/text/member-urls.ts';
import { LOAD_PROGRAMS } from '#sim/traffic/programs.ts';
import type { MemberHost } from '#sim/state/member-host.ts';
import { leaderName } from '#sim/conditions/evaluate-on-sim.ts';
import { defaultRunOptions, type RunOptions } from '#sim/run/options.ts';
import { newRunSpec } from '#sim/commands/spec.ts';
import { Simulator } from '#sim/simulator/simulator.ts';

export interface LoadBenchOptions {
  readonly nodes: number;
  readonly clients: number;
  readonly valueBytes: number;
  /** If true, each client reads its own key instead of writing. */
  readonly gets?: boolean;
  /**
   * Fixed latency for all network links and WAL fsyncs, in µs. Defaults to the run's usual ranges.
   */
  readonly latencyMicros: number | undefined;
  /** Measurement duration in wall ms. A warm-up of one tenth of this comes first. */
  readonly wallMillis: number;
}

export interface LoadBench {
  readonly answered: number;
  readonly wallMillis: number;
  readonly perSecond: number;
  readonly instants: number;
  readonly virtualMicros: number;
  readonly traceBytes: number;
  readonly hash: string;
  /** Fraction of wall time spent waiting for members. */
  readonly membersShare: number;
}

const BOOT_MICROS_MAX = 20_000_000;

/** Mutable counters for one measurement. */
interface Meter {
  instants: number;
  waited: number;
}

/** @param now returns the wall time in µs */
export async function benchLoad(
  options: LoadBenchOptions,
  newHost: () => Promise<MemberHost>,
  now: () => number,
): Promise<LoadBench> {
  const host = await newHost();
  const sim = Simulator.begin({
    spec: newRunSpec(1, runOptions(options)),
    programs: LOAD_PROGRAMS,
  });
  const meter: Meter = { instants: 0, waited: 0 };
  try {
    while (leaderName(sim) === undefined || sim.now < 3_000_000) {
      if (sim.now > BOOT_MICROS_MAX) throw new Error('no leader within 20 s of virtual time');
      await playOne(sim, host, meter, now);
    }
    if (options.gets === true) {
      startClients(sim, { ...options, gets: false }, 'before', options.clients);
      while (acknowledgedCount(sim, 'before') < options.clients)
        await playOne(sim, host, meter, now);
    }
    startClients(sim, options, 'load', 0);
    await playFor(options.wallMillis / 10, sim, host, meter, now);
    meter.instants = 0;
    meter.waited = 0;
    const before = acknowledgedCount(sim, 'load');
    const began = { wall: now(), virtual: sim.now, bytes: sim.traceHash().bytes };
    await playFor(options.wallMillis, sim, host, meter, now);
    const wallMicros = now() - began.wall;
    const answered = acknowledgedCount(sim, 'load') - before;
    const { hash, bytes } = sim.traceHash();
    return {
      answered,
      wallMillis: wallMicros / 1000,
      perSecond: (answered / wallMicros) * MICROS_PER_SECOND,
      instants: meter.instants,
      virtualMicros: sim.now - began.virtual,
      traceBytes: bytes - began.bytes,
      hash,
      membersShare: meter.waited / wallMicros,
    };
  } finally {
    await host.dispose();
  }
}

function runOptions({ nodes, latencyMicros }: LoadBenchOptions): RunOptions {
  const defaults = { ...defaultRunOptions(), nodes };
  if (latencyMicros === undefined) return defaults;
  const fixed = { minMicros: latencyMicros, maxMicros: latencyMicros };
  return { ...defaults, peerLatency: fixed, clientLatency: fixed, walLatency: fixed };
}

/** Returns a load generator's number of acknowledged requests, or Infinity once it has exited. */
function acknowledgedCount(sim: Simulator, load: string): number {
  for (const client of sim.core.clients.values()) {
    const state = client.processes.get(load)?.state;
    if (typeof state === 'object' && state !== null && 'acked' in state) return Number(state.acked);
  }
  return Infinity;
}

/**
 * Starts clients that all connect to the leader, as in etcd's benchmark.
 * @param count total number of requests, or 0 for no limit
 */
function startClients(
  sim: Simulator,
  options: LoadBenchOptions,
  load: string,
  count: number,
): void {
  const leader = sim.core.slots.find((s) => s.name === leaderName(sim));
  const endpoint = endpointOf(leader?.config.clientUrls[0] ?? '');
  const argv = [
    'writer',
    '--endpoints',
    endpoint,
    '--lanes',
    String(options.clients),
    '--bytes',
    String(options.valueBytes),
    '--pause-ms',
    '0',
    '--count',
    String(count),
    ...(options.gets === true ? ['--get'] : []),
  ];
  const result = sim.submit({
    type: 'start',
    process: load,
    client: 'load',
    argv,
    env: {},
    stdin: undefined,
    columns: 0,
  });
  if (result.type === 'error') throw new Error(result.message);
}

async function playFor(
  wallMillis: number,
  sim: Simulator,
  host: MemberHost,
  meter: Meter,
  now: () => number,
): Promise<void> {
  const end = now() + wallMillis * 1000;
  while (now() < end) await playOne(sim, host, meter, now);
}

async function playOne(
  sim: Simulator,
  host: MemberHost,
  meter: Meter,
  now: () => number,
): Promise<void> {
  const { work } = sim.collect();
  const asked = now();
  const [first] = work;
  const results =
    first !== undefined && work.length === 1
      ? [await host.perform(first)]
      : await Promise.all(work.map((w) => host.perform(w)));
  meter.waited += now() - asked;
  meter.instants++;
  sim.complete(results);
}
