/**
 * Random disk, process, link, clock and client faults for chaos runs. Faults that would leave the
 * cluster without a quorum of intact disks are skipped, since it could never recover.
 */

import { operatorCommands } from '#analysis/chaos/fault-plans/membership.ts';
import type { Prng } from '#base/prng.ts';
import { isRunning } from '#base/process-status.ts';
import { CRASH_POINT_NAMES } from '#etcd/server/contract/crash-points.ts';
import type { ClientActor } from '#sim/state/client.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import { leaderSimMember } from '#sim/state/names.ts';
import type { TimedCommand } from '#sim/commands/spec.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';
import { pick } from '#analysis/chaos/fault-plans/random-choice.ts';

type Command = TimedCommand['command'];

const running = ({ core }: Simulator): readonly SimMember[] => core.slots.filter(isRunning);

/** Arms a random crash point on a random member. */
export function crashPoint(sim: Simulator, random: Prng): readonly Command[] {
  const slot = pick(random, running(sim));
  const at = pick(random, CRASH_POINT_NAMES);
  return slot === undefined || at === undefined
    ? []
    : [{ type: 'kill', nodes: [slot.name], powerLoss: random.nextBelow(2) === 0, at }];
}

/** Makes a disk full, or makes its fsync fail, until it is healed. */
export function failDisk(
  sim: Simulator,
  random: Prng,
  what: 'full' | 'failFsync',
): readonly Command[] {
  const slot = pick(random, running(sim));
  return slot === undefined
    ? []
    : [{ type: 'disk', nodes: [slot.name], settings: { [what]: true } }];
}

/** Heals all failing disks. */
export function healDisks({ core, options }: Simulator): readonly Command[] {
  const failing = core.slots
    .filter(({ disk }) => disk.full || disk.failFsync)
    .map(({ name }) => name);
  const settings = {
    walLatency: options.walLatency,
    backendLatency: options.backendLatency,
    full: false,
    failFsync: false,
  };
  return failing.length === 0 ? [] : [{ type: 'disk', nodes: failing, settings }];
}

/** Cuts a machine's power in the middle of a write. */
export function tear(sim: Simulator, random: Prng): readonly Command[] {
  const slot = pick(random, running(sim));
  if (slot === undefined) return [];
  const nodes = [slot.name];
  return [
    { type: 'disk', nodes, settings: { tear: random.nextBelow(600) } },
    { type: 'kill', nodes, powerLoss: true },
  ];
}

/**
 * Flips a bit in a follower's log. At most one log is corrupted at a time, and only if the other
 * members form a quorum.
 */
export function flipBit(sim: Simulator, random: Prng): readonly Command[] {
  const { slots } = sim.core;
  const leader = leaderSimMember(sim.core);
  const voters = leader?.status?.voters.length ?? 0;
  if (voters < 3 || slots.some(({ disk }) => disk.isCorrupt)) return [];
  const slot = pick(
    random,
    slots.filter((one) => one !== leader && one.life === 'up'),
  );
  return slot === undefined
    ? []
    : [{ type: 'disk', nodes: [slot.name], settings: { corrupt: 'random' } }];
}

/** Returns whether any current member has a corrupted log. */
export function hasCorruptedMember({ core }: Simulator): boolean {
  const ids = new Set(leaderSimMember(core)?.cluster?.members.map(({ id }) => id));
  return core.slots.some(
    ({ disk, status }) => disk.isCorrupt && ids.has(status?.id.toString(16) ?? ''),
  );
}

/**
 * Removes a member that crashed on a corrupted log, so that it can be re-added with an empty disk.
 */
export function removeCorruptedMember(sim: Simulator): readonly Command[] {
  const leader = leaderSimMember(sim.core);
  const ids = new Set(leader?.cluster?.members.map(({ id }) => id));
  const damaged = sim.core.slots.find(
    ({ disk, life, status }) =>
      disk.isCorrupt && life === 'crashed' && ids.has(status?.id.toString(16) ?? ''),
  );
  return leader === undefined || damaged === undefined
    ? []
    : operatorCommands(sim, leader, 'member', 'remove', damaged.status?.id.toString(16) ?? '');
}

/** Adds latency spikes to WAL fsyncs, backend commits or a link, or limits a link's bandwidth. */
export function slowness(sim: Simulator, random: Prng): readonly Command[] {
  const { slots } = sim.core;
  const slot = pick(random, slots);
  const to = pick(random, slots);
  if (slot === undefined || to === undefined) return [];
  const latency = {
    minMicros: 1000,
    maxMicros: [50_000, 400_000, 1_500_000][random.nextBelow(3)] ?? 50_000,
    spiky: true as const,
  };
  const nodes = [slot.name];
  const dice = random.nextBelow(4);
  if (dice === 0) return [{ type: 'disk', nodes, settings: { walLatency: latency } }];
  if (dice === 1) return [{ type: 'disk', nodes, settings: { backendLatency: latency } }];
  if (slot === to) return [];
  const bandwidth = 2 ** (13 + random.nextBelow(6));
  const settings = dice === 2 ? { latency } : { bandwidth };
  return [
    { type: 'link', from: slot.name, to: to.name, both: random.nextBelow(2) === 0, settings },
  ];
}

/** Drops, duplicates or delays one in-flight Raft message. */
export function messageFault(sim: Simulator, random: Prng): readonly Command[] {
  const flights = sim.core.agenda
    .entries()
    .flatMap(({ item }) =>
      item.type === 'peer' && item.flight.lost === undefined ? [item.flight] : [],
    );
  const flight = pick(random, flights);
  if (flight === undefined) return [];
  const event = flight.sent;
  const dice = random.nextBelow(3);
  if (dice === 0) return [{ type: 'message', event, action: 'drop', delayMicros: 0 }];
  // etcd's streams use TCP. Raft's own messages tolerate duplication, but a duplicated forwarded
  // proposal would be applied twice.
  if (dice === 1 && flight.kind === 'MsgProp') return [];
  if (dice === 1) return [{ type: 'message', event, action: 'duplicate', delayMicros: 0 }];
  return [
    { type: 'message', event, action: 'delay', delayMicros: 1000 * (1 + random.nextBelow(2000)) },
  ];
}

/** Changes a member's clock rate, makes its clock jump, or resets all clock rates. */
export function clock(sim: Simulator, random: Prng, rateMax: number): readonly Command[] {
  const slot = pick(random, sim.core.slots);
  if (slot === undefined) return [];
  const dice = random.nextBelow(4);
  if (dice === 0) return [{ type: 'clock', nodes: ['all'], rate: 1 }];
  if (dice === 1)
    return [
      { type: 'clock', nodes: [slot.name], jumpMicros: 1000 * (random.nextBelow(20_000) - 10_000) },
    ];
  const rates = [1 / rateMax, 0.9, 1.1, rateMax].map((rate) => Math.round(rate * 100) / 100);
  return [{ type: 'clock', nodes: [slot.name], rate: pick(random, rates) ?? 1 }];
}

export const timers = (random: Prng): readonly Command[] => [
  { type: 'timers', nodes: ['all'], mode: random.nextBelow(2) === 0 ? 'align' : 'spread' },
];

/** Load programs, which are restarted when killed. */
const LOAD = new Set(['traffic', 'watcher', 'v2-traffic']);

/** Freezes, thaws, or kills and replaces a client, or cuts its link to a member. */
export function clientFault(sim: Simulator, random: Prng): readonly Command[] {
  const { clients, slots } = sim.core;
  const load = [...clients.values()].filter((client) => loadOf(client) !== undefined);
  const frozen = load.filter((client) => client.frozen);
  if (frozen.length > 0 && random.nextBelow(2) === 0)
    return [{ type: 'thaw', nodes: frozen.map(({ name }) => name) }];
  const client = pick(random, load);
  const slot = pick(random, slots);
  const process = client === undefined ? undefined : loadOf(client);
  if (client === undefined || slot === undefined || process === undefined) return [];
  switch (random.nextBelow(3)) {
    case 0:
      return [{ type: 'freeze', nodes: [client.name] }];
    case 1: {
      // Must be a valid name in scenario syntax.
      const name = `${client.name.replace(/_.*/, '')}_${sim.now}`;
      const argv = process.argv.map((word) => (word === client.name ? name : word));
      return [
        { type: 'kill', nodes: [client.name], powerLoss: false },
        { type: 'start', process: name, client: name, argv, env: {}, stdin: undefined, columns: 0 },
      ];
    }
    default:
      return [
        { type: 'link', from: client.name, to: slot.name, both: true, settings: { cut: true } },
      ];
  }
}

const loadOf = ({ processes }: ClientActor) =>
  [...processes.values()].find(({ argv }) => LOAD.has(argv[0] ?? ''));

/** Defragments a random member, as an operator occasionally would. */
export function maintenance(sim: Simulator, random: Prng): readonly Command[] {
  const slot = pick(
    random,
    sim.core.slots.filter(({ life }) => life === 'up'),
  );
  return slot === undefined ? [] : operatorCommands(sim, slot, 'defrag');
}
