/**
 * Cycles through every crash point and rare fault, reshuffling on each pass. Each script makes sure
 * that its point is reached. Picking a random point and member each time would leave some uncovered
 * for hundreds of seeds.
 */

import {
  between,
  pause,
  until,
  type GuidedStep,
} from '#analysis/chaos/fault-plans/guided-faults.ts';
import {
  flipBit,
  removeCorruptedMember,
  hasCorruptedMember,
} from '#analysis/chaos/fault-plans/machines.ts';
import { changeMembership, operatorCommands } from '#analysis/chaos/fault-plans/membership.ts';
import {
  disturb,
  crashDuringSnapshot,
  healCluster,
  CALM_MICROS,
} from '#analysis/chaos/fault-plans/rare-faults.ts';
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
import { pick, shuffle } from '#analysis/chaos/fault-plans/random-choice.ts';

type Command = TimedCommand['command'];
type Steps = Generator<GuidedStep, void, void>;
type FaultScript = (sim: Simulator, random: Prng) => Steps;

/**
 * etcd cancels streams that require a leader after three leaderless checks, one election timeout
 * apart.
 */
const LEADERLESS_CHECKS = 4;
/** Virtual time within which an armed crash point is reached, in µs. */
const POINT_MICROS = 4 * MICROS_PER_SECOND;

const up = ({ core }: Simulator): readonly SimMember[] =>
  core.slots.filter(({ life }) => life === 'up');
const followers = (sim: Simulator): readonly SimMember[] =>
  up(sim).filter((slot) => slot !== leaderSimMember(sim.core));

const deathOf = (slot: SimMember, at: CrashPoint, random: Prng): Command => ({
  type: 'kill',
  nodes: [slot.name],
  powerLoss: random.nextBelow(2) === 0,
  at,
});

/**
 * Picks a member that will reach the crash point. Some points are specific to leaders or followers.
 */
function memberReaching(sim: Simulator, at: CrashPoint, random: Prng): SimMember | undefined {
  if (at === 'raftBeforeLeaderSend') return leaderSimMember(sim.core);
  return pick(random, at === 'raftBeforeFollowerSend' ? followers(sim) : up(sim));
}

/** Crashes a member at the given point, requesting a defragmentation if the point needs one. */
function* diesAt(sim: Simulator, random: Prng, at: CrashPoint): Steps {
  const slot = memberReaching(sim, at, random);
  if (slot === undefined) return;
  const asked =
    CRASH_POINTS[at].area === 'defragmentation' ? operatorCommands(sim, slot, 'defrag') : [];
  yield until(() => slot.life === 'dead', POINT_MICROS, deathOf(slot, at, random), ...asked);
}

/** Crashes a member while a membership change is being applied. */
function* diesInChange(sim: Simulator, random: Prng, at: CrashPoint): Steps {
  yield pause(CALM_MICROS);
  const slot = pick(random, up(sim));
  if (slot === undefined) return;
  yield until(
    () => slot.life === 'dead',
    POINT_MICROS,
    deathOf(slot, at, random),
    ...changeMembership(sim, random),
  );
}

/** Forces an assertion failure in a member. */
function* failsAssertion(sim: Simulator, random: Prng): Steps {
  const slot = pick(random, up(sim));
  if (slot !== undefined)
    yield pause(between(random, MICROS_PER_SECOND / 2, MICROS_PER_SECOND), {
      type: 'crash',
      nodes: [slot.name],
    });
}

/** Cuts power to all machines at once. */
function* blackout(sim: Simulator): Steps {
  const nodes = up(sim).map(({ name }) => name);
  if (nodes.length > 0)
    yield pause(MICROS_PER_SECOND / 2, { type: 'kill', nodes, powerLoss: true });
}

/**
 * Flips a bit in a follower's log. The follower fails to start and is removed so that it can be
 * re-added.
 */
function* flips(sim: Simulator, random: Prng): Steps {
  const flip = flipBit(sim, random);
  const [nodes] = flip.flatMap((command) => (command.type === 'disk' ? [command.nodes] : []));
  if (nodes === undefined) return;
  yield pause(MICROS_PER_SECOND, ...flip, { type: 'kill', nodes, powerLoss: false });
  yield pause(CALM_MICROS, ...healCluster(sim));
  for (let tries = 3; hasCorruptedMember(sim) && tries > 0; tries--)
    yield pause(2 * MICROS_PER_SECOND, ...removeCorruptedMember(sim));
}

/** Isolates a follower until its clients' watches are canceled for lack of a leader. */
function* withoutLeader(sim: Simulator, random: Prng): Steps {
  const slot = pick(random, followers(sim));
  const micros = LEADERLESS_CHECKS * sim.options.electionMicros + 2 * MICROS_PER_SECOND;
  if (slot !== undefined) yield pause(micros, { type: 'isolate', nodes: [slot.name] });
}

/** Deposes the leader while writes are in flight. */
function* losesLeadership(sim: Simulator, random: Prng): Steps {
  const leader = leaderSimMember(sim.core);
  if (leader === undefined || sim.core.slots.length < 2) return;
  yield pause(3 * sim.options.electionMicros, { type: 'isolate', nodes: [leader.name] });
  yield pause(between(random, MICROS_PER_SECOND, 2 * MICROS_PER_SECOND), { type: 'heal' });
}

const scriptOf = (at: CrashPoint): FaultScript => {
  const { area } = CRASH_POINTS[at];
  if (area === 'snapshot') return (sim, random) => crashDuringSnapshot(sim, random, at);
  return (sim, random) => (area === 'membership' ? diesInChange : diesAt)(sim, random, at);
};
const SCRIPTS: readonly FaultScript[] = [
  ...CRASH_POINT_NAMES.map(scriptOf),
  failsAssertion,
  blackout,
  flips,
  withoutLeader,
  losesLeadership,
];

/** The plan for the `points` mix. */
export function* crashPointsPlan(sim: Simulator, random: Prng): Steps {
  for (;;) {
    for (const tell of shuffle(SCRIPTS, random)) {
      yield until(
        () => leaderSimMember(sim.core) !== undefined,
        10 * MICROS_PER_SECOND,
        ...healCluster(sim),
      );
      if (random.nextBelow(3) === 0)
        yield pause(between(random, 0, MICROS_PER_SECOND / 2), ...disturb(sim, random));
      yield* tell(sim, random);
      yield pause(between(random, MICROS_PER_SECOND / 10, MICROS_PER_SECOND), ...healCluster(sim));
    }
  }
}
