/**
 * Random fault selection for chaos runs, based on the simulator's current state. All choices come
 * from one seeded PRNG stream.
 */

import {
  isolatedLeader,
  laggingMember,
  learnerWithLeader,
  returningMember,
  slowReader,
  twoRemovals,
} from '#analysis/chaos/fault-plans/guided-breaks.ts';
import {
  doubleVote,
  figureEight,
  type GuidedPlan,
} from '#analysis/chaos/fault-plans/guided-faults.ts';
import { lateMessages } from '#analysis/chaos/fault-plans/late-messages.ts';
import {
  clientFault,
  clock,
  crashPoint,
  failDisk,
  flipBit,
  removeCorruptedMember,
  hasCorruptedMember,
  maintenance,
  healDisks,
  messageFault,
  slowness as slow,
  tear,
  timers,
} from '#analysis/chaos/fault-plans/machines.ts';
import { changeMembership, operatorCommands } from '#analysis/chaos/fault-plans/membership.ts';
import { crashPointsPlan } from '#analysis/chaos/fault-plans/points-plan.ts';
import { rareFaultsPlan, RARE_CLOCK_RATE_MAX } from '#analysis/chaos/fault-plans/rare-faults.ts';
import type { Prng } from '#base/prng.ts';
import { leaderSimMember } from '#sim/state/names.ts';
import type { TimedCommand } from '#sim/commands/spec.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';
import { pick } from '#analysis/chaos/fault-plans/random-choice.ts';

type Command = TimedCommand['command'];

/**
 * Relative weights of each fault, and the quiet time between faults (ms). Mixes other than
 * `default` are biased toward exposing one kind of bug.
 */
export interface FaultMix {
  readonly name: string;
  readonly quietMs: readonly [number, number];
  readonly kill: number;
  readonly powerLoss: number;
  /** All members lose power at once. */
  readonly blackout: number;
  readonly restart: number;
  readonly freeze: number;
  readonly thaw: number;
  readonly partition: number;
  readonly oneWayCut: number;
  readonly heal: number;
  readonly lossy: number;
  readonly timeout: number;
  /** A member is killed and restarts immediately, possibly just after voting or campaigning. */
  readonly blink: number;
  readonly slowDisk: number;
  /** Leadership transfer with `etcdctl move-leader`. */
  readonly transfer: number;
  /** A member, possibly the leader, is added, started, promoted or removed (membership.ts). */
  readonly reconfigure: number;
  /** Machine, link, clock and client faults (machines.ts). */
  readonly crashPoint: number;
  readonly full: number;
  readonly failFsync: number;
  readonly healDisks: number;
  readonly tear: number;
  readonly flipBit: number;
  readonly slowness: number;
  readonly oneMessage: number;
  readonly clock: number;
  readonly timers: number;
  readonly client: number;
  readonly maintenance: number;
  /** Maximum factor by which clocks run fast or slow. */
  readonly clockRateMax: number;
  /** Size of the writers' values, in bytes. */
  readonly valueBytes: number;
  /** A writer's delay between puts. */
  readonly pauseMs: number;
  /** Whether each member has a client that only reads from it, and never fails over. */
  readonly hasReaders: boolean;
  /** A guided plan that replaces random fault selection. */
  readonly plan: GuidedPlan | undefined;
  /** Whether a returning member is the only thing that can disrupt the leader (see liveness.ts). */
  readonly disruption: boolean;
}

const NONE: FaultMix = {
  name: 'none',
  quietMs: [300, 1500],
  kill: 0,
  powerLoss: 0,
  blackout: 0,
  restart: 0,
  freeze: 0,
  thaw: 0,
  partition: 0,
  oneWayCut: 0,
  heal: 0,
  lossy: 0,
  timeout: 0,
  blink: 0,
  slowDisk: 0,
  transfer: 0,
  reconfigure: 0,
  crashPoint: 0,
  full: 0,
  failFsync: 0,
  healDisks: 0,
  tear: 0,
  flipBit: 0,
  slowness: 0,
  oneMessage: 0,
  clock: 0,
  timers: 0,
  client: 0,
  maintenance: 0,
  clockRateMax: 1,
  valueBytes: 32,
  pauseMs: 100,
  hasReaders: false,
  plan: undefined,
  disruption: false,
};

export const DEFAULT_MIX: FaultMix = {
  ...NONE,
  name: 'default',
  kill: 3,
  powerLoss: 3,
  blackout: 0.3,
  restart: 8,
  freeze: 2,
  thaw: 4,
  partition: 3,
  oneWayCut: 2,
  heal: 5,
  lossy: 1,
  timeout: 1,
  blink: 1,
  slowDisk: 1,
  transfer: 2,
  reconfigure: 2,
};

/**
 * The main mix, with every kind of fault. The other mixes stay unchanged so that the broken-rule
 * recipes keep their seeds.
 */
export const EVERY_FAULT: FaultMix = {
  ...DEFAULT_MIX,
  name: 'every',
  quietMs: [200, 1200],
  kill: 2,
  powerLoss: 2,
  restart: 12,
  thaw: 5,
  heal: 6,
  crashPoint: 6,
  full: 0.5,
  failFsync: 0.5,
  healDisks: 3,
  tear: 1,
  flipBit: 0.5,
  slowness: 2,
  oneMessage: 2,
  clock: 1.5,
  timers: 1,
  client: 3,
  maintenance: 1,
  clockRateMax: 1.5,
};

/** Cases that random faults rarely produce: crashes during snapshots and membership changes. */
export const RARE_FAULTS: FaultMix = {
  ...NONE,
  name: 'seldom',
  pauseMs: 50,
  clockRateMax: RARE_CLOCK_RATE_MAX,
  plan: rareFaultsPlan,
};

/** Cycles through every crash point and every rare fault. */
export const POINTS_MIX: FaultMix = {
  ...NONE,
  name: 'points',
  pauseMs: 50,
  clockRateMax: RARE_CLOCK_RATE_MAX,
  plan: crashPointsPlan,
};

/** Long one-way delays, retried reads, and leaders that are replaced without noticing. */
export const LATE_MESSAGES: FaultMix = {
  ...NONE,
  name: 'late',
  hasReaders: true,
  plan: lateMessages,
};

export const FAULT_MIXES: Readonly<Record<string, FaultMix>> = {
  default: DEFAULT_MIX,
  every: EVERY_FAULT,
  seldom: RARE_FAULTS,
  points: POINTS_MIX,
  late: LATE_MESSAGES,
  /** Constant elections, with members restarting right after they vote. */
  votes: {
    ...NONE,
    name: 'votes',
    quietMs: [5, 120],
    timeout: 10,
    blink: 10,
    oneWayCut: 1,
    heal: 2,
    restart: 4,
  },
  /** Slow disks and power losses. */
  power: {
    ...NONE,
    name: 'power',
    quietMs: [50, 900],
    powerLoss: 4,
    blackout: 3,
    restart: 14,
    slowDisk: 4,
    partition: 1,
    heal: 3,
    timeout: 2,
  },
  /**
   * Calm enough for the cluster to accept membership changes, with faults while they are in
   * progress.
   */
  membership: {
    ...NONE,
    name: 'membership',
    quietMs: [500, 6000],
    reconfigure: 8,
    transfer: 3,
    kill: 1,
    powerLoss: 1,
    restart: 6,
    partition: 1,
    heal: 5,
  },
  /** Figure 8 of the paper. Values are large enough that each message carries one entry. */
  'figure-8': { ...NONE, name: 'figure-8', valueBytes: 1_100_000, pauseMs: 700, plan: figureEight },
  'double-vote': { ...NONE, name: 'double-vote', plan: doubleVote },
  'returning-member': {
    ...NONE,
    name: 'returning-member',
    plan: returningMember,
    disruption: true,
  },
  'isolated-leader': { ...NONE, name: 'isolated-leader', plan: isolatedLeader },
  'two-removals': { ...NONE, name: 'two-removals', plan: twoRemovals },
  'learning-member': { ...NONE, name: 'learning-member', plan: learnerWithLeader },
  'lagging-member': { ...NONE, name: 'lagging-member', plan: laggingMember },
  'slow-reader': { ...NONE, name: 'slow-reader', plan: slowReader },
  /** Frequent restarts, which exercise recovery from disk. */
  restarts: { ...NONE, name: 'restarts', quietMs: [200, 2500], kill: 4, powerLoss: 3, restart: 12 },
};

/** Returns the delay before the next fault, in µs. */
export function quietMicros(mix: FaultMix, random: Prng): number {
  const [low, high] = mix.quietMs;
  return 1000 * (low + random.nextBelow(high - low + 1));
}

/** Picks a fault and returns its commands in order, or none if it applies to no member. */
export function pickFault(mix: FaultMix, sim: Simulator, random: Prng): readonly Command[] {
  const { slots } = sim.core;
  const up = slots.filter((s) => s.life === 'up');
  const running = slots.filter((s) => s.life === 'up' || s.life === 'frozen');
  const on = (
    list: readonly SimMember[],
    make: (nodes: readonly string[]) => Command,
  ): readonly Command[] => {
    const slot = pick(random, list);
    return slot === undefined ? [] : [make([slot.name])];
  };
  const faults: readonly (readonly [number, () => readonly Command[]])[] = [
    [mix.kill, () => on(running, (nodes) => ({ type: 'kill', nodes, powerLoss: false }))],
    [mix.powerLoss, () => on(running, (nodes) => ({ type: 'kill', nodes, powerLoss: true }))],
    [
      mix.blackout,
      () =>
        running.length === 0
          ? []
          : [{ type: 'kill', nodes: running.map((s) => s.name), powerLoss: true }],
    ],
    [
      mix.restart,
      () =>
        on(
          slots.filter(
            (s) =>
              s.life === 'dead' ||
              (s.life === 'crashed' && !s.disk.full && !s.disk.failFsync && !s.disk.isCorrupt),
          ),
          (nodes) => ({ type: 'restart', nodes }),
        ),
    ],
    [mix.freeze, () => on(up, (nodes) => ({ type: 'freeze', nodes }))],
    [
      mix.thaw,
      () =>
        on(
          slots.filter((s) => s.life === 'frozen'),
          (nodes) => ({ type: 'thaw', nodes }),
        ),
    ],
    [mix.partition, () => partition(slots, random)],
    [mix.oneWayCut, () => link(slots, random, { cut: true })],
    [mix.heal, () => [{ type: 'heal' }]],
    [mix.lossy, () => link(slots, random, { loss: 0.3, duplicate: 0.2, reorder: 0.3 })],
    [mix.timeout, () => on(up, (nodes) => ({ type: 'timeout', nodes }))],
    [mix.blink, () => blink(up, random)],
    [
      mix.slowDisk,
      () =>
        on(slots, (nodes) => ({ type: 'disk', nodes, settings: { walLatency: slowness(random) } })),
    ],
    [mix.transfer, () => transfer(sim, random)],
    // Replace a corrupted member first. Removing a different one might leave no quorum of healthy
    // members.
    [
      mix.reconfigure,
      () => (hasCorruptedMember(sim) ? removeCorruptedMember(sim) : changeMembership(sim, random)),
    ],
    [mix.crashPoint, () => crashPoint(sim, random)],
    [mix.full, () => failDisk(sim, random, 'full')],
    [mix.failFsync, () => failDisk(sim, random, 'failFsync')],
    [mix.healDisks, () => healDisks(sim)],
    [mix.tear, () => tear(sim, random)],
    [mix.flipBit, () => [...flipBit(sim, random), ...removeCorruptedMember(sim)]],
    [mix.slowness, () => slow(sim, random)],
    [mix.oneMessage, () => messageFault(sim, random)],
    [mix.clock, () => clock(sim, random, mix.clockRateMax)],
    [mix.timers, () => timers(random)],
    [mix.client, () => clientFault(sim, random)],
    [mix.maintenance, () => maintenance(sim, random)],
  ];
  let left = random.nextFloat() * faults.reduce((sum, [weight]) => sum + weight, 0);
  for (const [weight, draw] of faults) {
    left -= weight;
    if (left < 0) return draw();
  }
  return [];
}

const slowness = (random: Prng): { readonly minMicros: number; readonly maxMicros: number } => {
  const maxMicros = [3000, 20_000, 80_000, 300_000][random.nextBelow(4)] ?? 3000;
  return { minMicros: Math.floor(maxMicros / 3), maxMicros };
};

/**
 * Asks the leader to transfer leadership to another member, which may be dead, partitioned or
 * lagging.
 */
function transfer(sim: Simulator, random: Prng): readonly Command[] {
  const leader = leaderSimMember(sim.core);
  const others = sim.core.slots.filter((s) => s !== leader);
  const target = pick(random, others)?.status?.id;
  return leader === undefined || target === undefined
    ? []
    : operatorCommands(sim, leader, 'move-leader', target.toString(16));
}

function partition(slots: readonly SimMember[], random: Prng): readonly Command[] {
  const side = slots.filter(() => random.nextBelow(2) === 0).map((s) => s.name);
  return side.length === 0 || side.length === slots.length
    ? []
    : [{ type: 'partition', sides: [side] }];
}

function link(
  slots: readonly SimMember[],
  random: Prng,
  settings: Extract<Command, { readonly type: 'link' }>['settings'],
): readonly Command[] {
  const from = pick(random, slots);
  const to = pick(random, slots);
  return from === undefined || to === undefined || from === to
    ? []
    : [{ type: 'link', from: from.name, to: to.name, both: false, settings }];
}

/** Kills and immediately restarts a member, which may have just voted. */
function blink(up: readonly SimMember[], random: Prng): readonly Command[] {
  const slot = pick(random, up);
  if (slot === undefined) return [];
  const nodes = [slot.name];
  return [
    { type: 'kill', nodes, powerLoss: random.nextBelow(2) === 0 },
    { type: 'restart', nodes },
  ];
}
