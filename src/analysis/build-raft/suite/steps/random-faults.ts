/** Random faults in a cluster whose clocks all run, with clients that retry on their own. */

import type { LinkSettings } from '#analysis/build-raft/simulator/network.ts';
import type { Simulation } from '#analysis/build-raft/simulator/simulation.ts';
import { Clients } from '#analysis/build-raft/suite/clients.ts';
import { Dice } from '#analysis/build-raft/suite/dice.ts';
import { isLeader, lastIndexOf } from '#analysis/build-raft/suite/public-state.ts';
import { majorityOf } from '#base/majority.ts';
import type { Prng } from '#base/prng.ts';
import type { Operation } from '#protocol/build-raft/handler.ts';

const PHASES = 8;
const CLIENTS = ['c1', 'c2', 'c3'];
/** These limits keep a run cheap, and its logs short enough for the slowest repair. */
const MESSAGES_PER_PHASE = 120;
const ENTRIES_MAX = 24;
const FIRST_ELECTION_MS = 4000;

function setLinks(simulation: Simulation, dice: Dice, electionMs: number): void {
  const { cluster, network } = simulation;
  const leaders = cluster.members.filter(isLeader).map(({ id }) => id);
  const side = dice.pick([[], leaders, leaders, dice.some(cluster.ids)]);
  if (side.length > 0 && dice.chance(0.3)) side.push(dice.pick(cluster.ids));
  const isOneWay = dice.chance(0.25);
  const across = dice.pick(['cut', 'held'] as const);
  const quality: Partial<LinkSettings> = {
    loss: dice.pick([0, 0.1, 0.3]),
    duplication: dice.pick([0, 0.2]),
    maxDelayMs: Math.max(10, electionMs * dice.pick([0, 0.1, 0.3, 1])),
  };
  for (const from of cluster.ids) {
    for (const to of cluster.ids) {
      const isAcross = side.includes(from) !== side.includes(to);
      const isBroken = isAcross && !(isOneWay && side.includes(from));
      network.setLink(from, to, { ...quality, mode: isBroken ? across : 'open' });
    }
    for (const client of CLIENTS) {
      network.setLink(from, client, quality);
      network.setLink(client, from, quality);
    }
  }
}

function setDisks(simulation: Simulation, dice: Dice, electionMs: number): void {
  for (const id of simulation.cluster.ids) {
    const maxDelayMs = dice.pick([10, 10, 10, electionMs / 4, electionMs, Infinity]);
    simulation.setDiskSpeed(id, { instantChance: 0, maxDelayMs });
  }
}

function crashAndRestart(simulation: Simulation, dice: Dice): void {
  for (const { id: member } of simulation.cluster.members) {
    if (dice.chance(0.2)) simulation.perform({ type: 'crash', member });
    if (dice.chance(0.7)) simulation.perform({ type: 'start', member });
  }
}

function randomOperation(simulation: Simulation, dice: Dice): Operation {
  const { step, events } = simulation.cluster;
  const key = dice.pick(['x', 'x', 'y']);
  const type = step < 5 ? 'put' : dice.pick(['put', 'append', 'append', 'get', 'get'] as const);
  return type === 'get' ? { type, key } : { type, key, value: `${events.length};` };
}

/** Brings the logs close to `maxLog`, since few writes succeed once the faults begin. */
function fillLogs(simulation: Simulation, clients: Clients, dice: Dice): void {
  for (let left = simulation.cluster.maxLog ?? 0; left > 0; left--) {
    clients.submit('c1', { type: 'append', key: dice.pick(['x', 'y']), value: `${left},` });
    clients.run(FIRST_ELECTION_MS, () => !clients.isBusy('c1'));
  }
}

export function randomFaults(simulation: Simulation, random: Prng): readonly string[] {
  const dice = new Dice(random);
  const { cluster, network } = simulation;
  const clients = new Clients(simulation);
  const isLogFull = (): boolean => cluster.members.some((one) => lastIndexOf(one) >= ENTRIES_MAX);
  // All durations are relative to this solution's own election timeout.
  simulation.run(FIRST_ELECTION_MS, () => cluster.members.some(isLeader));
  const electionMs = Math.max(50, simulation.now);
  fillLogs(simulation, clients, dice);

  for (let phase = 0; phase < PHASES && !cluster.hasEnded && !isLogFull(); phase++) {
    setLinks(simulation, dice, electionMs);
    for (const id of cluster.ids) simulation.setClockRate(id, dice.pick([0, 0.5, 1, 1, 1, 1, 2]));
    if (cluster.manualDisk) setDisks(simulation, dice, electionMs);
    if (cluster.step >= 4) crashAndRestart(simulation, dice);
    if (dice.chance(0.5)) simulation.release(() => dice.chance(0.3));
    network.held = network.held.slice(-MESSAGES_PER_PHASE / 4);
    const limit = network.sent + MESSAGES_PER_PHASE;
    for (let turn = 0; turn < 2; turn++) {
      const client = dice.pick(CLIENTS);
      if (cluster.step >= 2 && !clients.isBusy(client)) {
        const leaders = cluster.members.filter(isLeader);
        const first = dice.pick(leaders.length > 0 ? leaders : cluster.members).id;
        clients.submit(client, randomOperation(simulation, dice), first);
      }
      const ms = electionMs * dice.pick([0.1, 0.5, 1, 1.5]);
      clients.run(ms, () => network.sent > limit || isLogFull());
    }
  }
  return dice.some(cluster.ids, majorityOf(cluster.ids.length));
}
