/**
 * Measures virtual seconds per wall-clock second with members in this thread, both idle and under
 * load.
 */

import { rowOf, type Row } from '#node/bench/measure/bench-row.ts';
import { simTime, MICROS_PER_SECOND } from '#base/brand.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { advanceTo, advanceUntil } from '#sim/hosts/player.ts';
import { leaderName } from '#sim/conditions/evaluate-on-sim.ts';
import { LOAD_PROGRAMS } from '#sim/traffic/programs.ts';
import { defaultRunOptions } from '#sim/run/options.ts';
import { newRunSpec } from '#sim/commands/spec.ts';
import { Simulator } from '#sim/simulator/simulator.ts';

const REPETITIONS = 5;
const IDLE_SECONDS = 200;
const LOAD_SECONDS = 2;
const LANES = 100;

const wall = (): number => Number(process.hrtime.bigint()) / 1e9;

/** Starts a cluster and waits for a leader. */
function cluster(
  nodes: number,
  seed: number,
): { readonly sim: Simulator; readonly host: ReturnType<typeof createEtcdHost> } {
  const sim = Simulator.begin({
    spec: newRunSpec(seed, { ...defaultRunOptions(), nodes }),
    programs: LOAD_PROGRAMS,
  });
  const host = createEtcdHost();
  if (!advanceUntil(sim, host, () => leaderName(sim) !== undefined, simTime(30_000_000)))
    throw new Error('no leader within 30 virtual seconds');
  return { sim, host };
}

function idle(seed: number): number {
  const { sim, host } = cluster(5, seed);
  const began = wall();
  advanceTo(sim, host, simTime(sim.now + IDLE_SECONDS * MICROS_PER_SECOND));
  return IDLE_SECONDS / (wall() - began);
}

function loaded(seed: number): { readonly virtual: number; readonly puts: number } {
  const { sim, host } = cluster(3, seed);
  const before = sim.core.slots[0]?.status?.revision ?? 0;
  const endpoints = sim.core.slots.flatMap((s) => s.config.clientUrls).join(',');
  sim.submit({
    type: 'start',
    process: 'load',
    client: 'load',
    argv: ['writer', '--endpoints', endpoints, '--lanes', `${LANES}`, '--pause-ms', '0'],
    env: {},
    stdin: undefined,
    columns: 0,
  });
  const began = wall();
  advanceTo(sim, host, simTime(sim.now + LOAD_SECONDS * MICROS_PER_SECOND));
  const seconds = wall() - began;
  const puts = Math.max(...sim.core.slots.map((s) => s.status?.revision ?? 0)) - before;
  return { virtual: LOAD_SECONDS / seconds, puts: puts / seconds };
}

/** Rows for `npm run bench`. */
export function rows(): readonly Row[] {
  const idles: number[] = [];
  const loads: { readonly virtual: number; readonly puts: number }[] = [];
  for (let i = 0; i < REPETITIONS; i++) {
    idles.push(idle(i + 1));
    loads.push(loaded(i + 1));
  }
  return [
    rowOf('world: idle, 5 members', 'virtual s/s', idles),
    rowOf(
      `world: ${LANES} writers of 256 bytes, 3 members`,
      'virtual s/s',
      loads.map((l) => l.virtual),
    ),
    rowOf(
      `world: ${LANES} writers of 256 bytes, 3 members`,
      'puts/s',
      loads.map((l) => l.puts),
      'members, clients and trace hash in one thread',
    ),
  ];
}
