/**
 * Output of `play status`: one line per member, the current time, and one line per active fault.
 */

import { activeFaults } from '#sim/faults/registry.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import { leaderSimMember } from '#sim/state/names.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';

/** Formats the status as an aligned table with a header and a trailing newline. */
export function formatClusterStatus(sim: Simulator): string {
  const { slots } = sim.core;
  const nameOf = (id: bigint): string =>
    id === 0n ? '-' : (slots.find((s) => s.status?.id === id)?.name ?? id.toString(16));
  const rows = [
    ['MEMBER', 'STATE', 'TERM', 'VOTE', 'LEAD', 'LAST', 'COMMIT', 'APPLIED'],
    ...slots.map((slot) => rowOf(slot, nameOf)),
  ];
  const widths =
    rows[0]?.map((_, column) => Math.max(...rows.map((row) => row[column]?.length ?? 0))) ?? [];
  const table = rows.map((row) =>
    row
      .map((cell, column) => cell.padEnd(widths[column] ?? 0))
      .join('  ')
      .trimEnd(),
  );
  const leader = leaderSimMember(sim.core)?.name ?? 'none';
  const faults = activeFaults(sim.core).map(({ who, what }) => `fault ${who} ${what}\n`);
  const retries = [...sim.core.clients.values()].flatMap(({ name, retry }) =>
    retry === 'none' ? [] : [`client ${name} retry ${retry}\n`],
  );
  return `${table.join('\n')}\ntime ${(sim.now / 1000).toFixed(3)} ms, leader ${leader}\n${faults.join('')}${retries.join('')}`;
}

function rowOf(slot: SimMember, nameOf: (id: bigint) => string): readonly string[] {
  const { status } = slot;
  if (status === undefined) return [slot.name, slot.life, '-', '-', '-', '-', '-', '-'];
  const state = slot.life === 'up' ? status.role : slot.life;
  return [
    slot.name,
    state,
    `${status.term}`,
    nameOf(status.vote),
    nameOf(status.lead),
    `${status.lastIndex}`,
    `${status.commit}`,
    `${status.applied}`,
  ];
}
