/** The end of a chaos run: healing all faults and checking that the cluster recovers. */

import type { SimMember } from '#sim/state/sim-member.ts';
import { leaderSimMember } from '#sim/state/names.ts';
import type { RunOptions } from '#sim/run/options.ts';
import type { TimedCommand } from '#sim/commands/spec.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';

/** A healed cluster must have a leader and equal stores within this much virtual time, in µs. */
export const RECOVERY_MICROS = 60_000_000;

/** How long a converged cluster settles before its stores are compared, in µs. */
export const SETTLE_MICROS = 500_000;

/**
 * Returns commands that heal the network and disks, stop the clients and restart stopped members.
 */
export const healingCommands = (
  sim: Simulator,
  walLatency: RunOptions['walLatency'],
): readonly TimedCommand['command'][] => [
  { type: 'heal', all: true },
  ...[...sim.core.clients.values()]
    .flatMap((client) => [...client.processes.keys()])
    .map((process) => ({ type: 'signal', process, signal: 'INT' }) as const),
  { type: 'thaw', nodes: ['all'] },
  { type: 'disk', nodes: ['all'], settings: { walLatency, full: false, failFsync: false } },
  { type: 'clock', nodes: ['all'], rate: 1 },
  { type: 'restart', nodes: ['all'] },
];

/**
 * Returns the current members according to the leader, excluding any that were removed or never
 * started.
 */
export function presentMembers({ core }: Simulator): readonly SimMember[] {
  const leader = leaderSimMember(core);
  const ids = new Set(leader?.cluster?.members.map(({ id }) => id));
  return core.slots.filter(
    (slot) =>
      slot === leader || (slot.status !== undefined && ids.has(slot.status.id.toString(16))),
  );
}

/**
 * Returns whether there is a leader and all members have the same applied index, covering
 * everything ever committed.
 */
export function hasConverged(sim: Simulator, commitMax: number): boolean {
  if (leaderSimMember(sim.core) === undefined) return false;
  const slots = presentMembers(sim);
  const applied = new Set(
    slots.map((s) =>
      s.life === 'up' ? `${s.status?.applied ?? 0} ${s.status?.term ?? 0}` : s.name,
    ),
  );
  return applied.size === 1 && (slots[0]?.status?.applied ?? 0) >= commitMax;
}
