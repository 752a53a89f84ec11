/**
 * Measures seek latency and checkpoint memory for a ten-minute run with five members at 20 requests
 * per second.
 */

import { MICROS_PER_SECOND } from '#base/brand.ts';
import { rowOf, type Row } from '#node/bench/measure/bench-row.ts';
import { ChunkPool } from '#runtime/time-travel/chunk-pool.ts';
import {
  CHECKPOINT_INTERVAL_MICROS,
  CheckpointCache,
} from '#runtime/time-travel/checkpoint-cache.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import { WarmUp } from '#runtime/time-travel/replay/warm-up.ts';
import {
  verifyInterval,
  replayTo,
  type ReplayToOptions,
} from '#runtime/time-travel/replay/replica.ts';
import { createPrng } from '#base/prng.ts';
import { ETCD_KIND } from '#sim/hosts/etcd-members.ts';
import { SHELL } from '#runtime/terminal/shell.ts';
import { LOAD_PROGRAMS } from '#sim/traffic/programs.ts';
import { defaultRunOptions, memberConfigs } from '#sim/run/options.ts';
import { newRunSpec, type TimedCommand } from '#sim/commands/spec.ts';

const MINUTES = 10;
const SEEKS = 30;
const NODES = 5;
const RUN_MICROS = MINUTES * 60_000_000;
/** Virtual time between a tab's checks for warm-up replays at the fastest speed. */
const PIECE_MICROS = 4_000_000;
const MEBIBYTE = 1024 * 1024;

/**
 * Returns the CPU time of all threads in this process, which is not very sensitive to machine load.
 */
const cpuMillis = (): number => {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
};
const wallMicros = (): number => Number(process.hrtime.bigint()) / 1000;

/** Starts 20 clients that each write once per second. */
function writers(endpoints: string): TimedCommand {
  const argv = ['writer', '--endpoints', endpoints, '--lanes', '20', '--pause-ms', '1000'];
  return {
    at: 3_000_000,
    command: {
      type: 'start',
      process: 'load',
      client: 'load',
      argv,
      env: {},
      stdin: undefined,
      columns: 0,
    },
  };
}

/** Rows for `npm run bench`. */
export async function rows(): Promise<readonly Row[]> {
  const seed = 1;
  const options = { ...defaultRunOptions(), nodes: NODES };
  const endpoints = memberConfigs(seed, options)
    .flatMap((config) => config.clientUrls)
    .join(',');
  const pool = new ChunkPool();
  const past = CheckpointCache.begin(pool);
  const environment = {
    now: wallMicros,
    after: (millis: number, run: () => void) => {
      const timer = setTimeout(run, millis);
      return () => clearTimeout(timer);
    },
    programs: LOAD_PROGRAMS,
    shell: () => SHELL,
    memberKind: ETCD_KIND,
  };
  const replay: ReplayToOptions = {
    environment,
    spec: { ...newRunSpec(seed, options), commands: [writers(endpoints)] },
    past,
    known: undefined,
    isStale: () => false,
  };
  // Like a browser tab, replay parts of the run before the user first seeks.
  const warmUp = new WarmUp();
  const warmedUp: number[] = [];
  const began = wallMicros();
  let known: LiveRun | undefined;
  for (let at = 0; at <= RUN_MICROS; at += PIECE_MICROS) {
    known = await replayTo(at, { ...replay, known });
    const from = known === undefined ? undefined : warmUp.next(known, past);
    if (from !== undefined) warmedUp.push(from);
  }
  const whole = (wallMicros() - began) / MICROS_PER_SECOND;
  known = undefined; // In a browser tab, these members run in other threads.
  for (const from of warmedUp) {
    const gap = past.takeUnverified(from);
    if (gap !== undefined) await verifyInterval(gap, replay);
  }
  const draws = createPrng(seed, 'seeks');
  const seeks: number[] = [];
  const cpu: number[] = [];
  for (let i = 0; i < SEEKS; i++) {
    const at = Math.floor(draws.nextFloat() * RUN_MICROS);
    const before = wallMicros();
    const cpuBefore = cpuMillis();
    await replayTo(at, replay);
    seeks.push((wallMicros() - before) / 1000);
    cpu.push(cpuMillis() - cpuBefore);
  }
  const run = `${MINUTES} min, ${NODES} members, 20 puts/s`;
  return [
    rowOf(
      `travel: a seek in ${run}`,
      'ms',
      seeks,
      `checkpoints ${CHECKPOINT_INTERVAL_MICROS / MICROS_PER_SECOND} s apart`,
    ),
    rowOf(`travel: processor time of a seek in ${run}`, 'ms', cpu, 'includes garbage collection'),
    rowOf(`travel: replay of all of ${run}`, 's', [whole], 'with its checkpoints'),
    rowOf(
      `travel: checkpoints of ${run}`,
      'MiB',
      [pool.size / MEBIBYTE],
      `${past.times.length} checkpoints`,
    ),
  ];
}
