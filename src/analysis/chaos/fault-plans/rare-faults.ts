/**
 * Cases that random faults rarely produce, combined with other faults:
 * - Members that lag until they need a snapshot, then crash while installing it.
 * - Learners that are added, started and promoted, and reuse of removed members' machines.
 * - Crashes during a membership change.
 */

import {
  between,
  pause,
  until,
  type GuidedStep,
} from '#analysis/chaos/fault-plans/guided-faults.ts';
import {
  clientFault,
  clock,
  maintenance,
  messageFault,
  slowness,
  timers,
} from '#analysis/chaos/fault-plans/machines.ts';
import { changeMembership, startAdded } from '#analysis/chaos/fault-plans/membership.ts';
import { MICROS_PER_SECOND } from '#base/brand.ts';
import {
  CRASH_POINTS,
  CRASH_POINT_NAMES,
  type CrashPoint,
} from '#etcd/server/contract/crash-points.ts';
import type { Prng } from '#base/prng.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import { leaderSimMember } from '#sim/state/names.ts';
import type { TimedCommand } from '#sim/commands/spec.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';
import { pick } from '#analysis/chaos/fault-plans/random-choice.ts';

type Command = TimedCommand['command'];
type Steps = Generator<GuidedStep, void, void>;

/** More applied entries than the log retains with this mix's snapshot settings (seed-plan.ts). */
const LEFT_BEHIND_ENTRIES = 80;
/** etcd accepts a membership change only after all members have been connected for five seconds. */
export const CALM_MICROS = 6 * MICROS_PER_SECOND;

/** Maximum factor by which clocks run fast or slow. */
export const RARE_CLOCK_RATE_MAX = 1.2;

const pointsOf = (area: (typeof CRASH_POINTS)[keyof typeof CRASH_POINTS]['area']) =>
  CRASH_POINT_NAMES.filter((name) => CRASH_POINTS[name].area === area);
const SNAPSHOT_POINTS = pointsOf('snapshot');
const MEMBERSHIP_POINTS = pointsOf('membership');

/**
 * Returns the members in the leader's view of the cluster. Removed or unrecognized members are left
 * alone.
 */
const cluster = (sim: Simulator): readonly SimMember[] => {
  const ids = new Set(leaderSimMember(sim.core)?.cluster?.members.map(({ id }) => id));
  return sim.core.slots.filter((slot) => ids.has(slot.status?.id.toString(16) ?? ''));
};

/** Heals the network, resets clock rates, and brings dead, frozen and newly added members up. */
export function healCluster(sim: Simulator): readonly Command[] {
  const named = (life: SimMember['life']) =>
    sim.core.slots.filter((slot) => slot.life === life).map(({ name }) => name);
  const dead = named('dead');
  const frozen = named('frozen');
  return [
    { type: 'heal' },
    { type: 'clock', nodes: ['all'], rate: 1 },
    ...(dead.length === 0 ? [] : [{ type: 'restart', nodes: dead } as const]),
    ...(frozen.length === 0 ? [] : [{ type: 'thaw', nodes: frozen } as const]),
    ...startAdded(sim),
  ];
}

/** Picks an unrelated fault so that planned faults do not only occur in a calm cluster. */
export function disturb(sim: Simulator, random: Prng): readonly Command[] {
  switch (random.nextBelow(6)) {
    case 0:
      return messageFault(sim, random);
    case 1:
      return clientFault(sim, random);
    case 2:
      return slowness(sim, random);
    case 3:
      return clock(sim, random, RARE_CLOCK_RATE_MAX);
    case 4:
      return maintenance(sim, random);
    default:
      return timers(random);
  }
}

/**
 * Makes a member miss more entries than the log retains, then crashes it at the chosen (or a
 * random) point of the resulting snapshot.
 */
export function* crashDuringSnapshot(sim: Simulator, random: Prng, chosen?: CrashPoint): Steps {
  const leader = leaderSimMember(sim.core);
  const behind = pick(
    random,
    cluster(sim).filter((slot) => slot !== leader && slot.life === 'up'),
  );
  const at = chosen ?? pick(random, SNAPSHOT_POINTS);
  if (leader === undefined || behind === undefined || at === undefined) return;
  const start = leader.status?.applied ?? 0;
  const others = sim.core.slots.filter((slot) => slot !== behind).map(({ name }) => name);
  const applied = (): number => leaderSimMember(sim.core)?.status?.applied ?? 0;
  yield until(() => applied() > start + LEFT_BEHIND_ENTRIES, 20 * MICROS_PER_SECOND, {
    type: 'partition',
    sides: [[behind.name], others],
  });
  const nodes = [behind.name];
  yield until(
    () => behind.life === 'dead',
    5 * MICROS_PER_SECOND,
    { type: 'kill', nodes, powerLoss: random.nextBelow(2) === 0, at },
    ...disturb(sim, random),
    { type: 'heal' },
  );
}

/** Makes several membership changes in a row. About half of them crash a member midway. */
function* changes(sim: Simulator, random: Prng): Steps {
  yield pause(CALM_MICROS);
  for (let left = 2 + random.nextBelow(3); left > 0; left--) {
    const victim = pick(
      random,
      sim.core.slots.filter((slot) => slot.life === 'up'),
    );
    const at = pick(random, MEMBERSHIP_POINTS);
    const dies = random.nextBelow(2) === 0 && victim !== undefined && at !== undefined;
    const death: readonly Command[] = dies
      ? [{ type: 'kill', nodes: [victim.name], powerLoss: random.nextBelow(2) === 0, at }]
      : [];
    yield pause(
      between(random, MICROS_PER_SECOND, 3 * MICROS_PER_SECOND),
      ...death,
      ...changeMembership(sim, random),
    );
    yield pause(between(random, MICROS_PER_SECOND / 2, MICROS_PER_SECOND), ...healCluster(sim));
  }
}

/** The plan for the `seldom` mix. */
export function* rareFaultsPlan(sim: Simulator, random: Prng): Steps {
  for (;;) {
    yield until(
      () => leaderSimMember(sim.core) !== undefined,
      10 * MICROS_PER_SECOND,
      ...healCluster(sim),
    );
    yield pause(
      between(random, MICROS_PER_SECOND / 2, 2 * MICROS_PER_SECOND),
      ...disturb(sim, random),
    );
    if (random.nextBelow(2) === 0) yield* crashDuringSnapshot(sim, random);
    else yield* changes(sim, random);
    yield pause(between(random, MICROS_PER_SECOND / 2, 2 * MICROS_PER_SECOND), ...healCluster(sim));
  }
}
