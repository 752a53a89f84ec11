/**
 * Guided fault plans, which wait for specific conditions that random faults rarely produce. Each
 * targets a Raft rule: it is harmless to a correct implementation and causes a violation if the
 * rule is broken. Timings are randomized so that each seed runs slightly differently.
 */

import { MICROS_PER_SECOND } from '#base/brand.ts';
import type { Prng } from '#base/prng.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import { leaderSimMember } from '#sim/state/names.ts';
import type { TimedCommand } from '#sim/commands/spec.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';
import { shuffle } from '#analysis/chaos/fault-plans/random-choice.ts';

type Command = TimedCommand['command'];

/**
 * Commands to submit, followed by a wait that ends when `holds` returns true (checked after each
 * step) or after `micros`.
 */
export interface GuidedStep {
  readonly commands: readonly Command[];
  readonly holds: () => boolean;
  readonly micros: number;
}

export type GuidedPlan = (sim: Simulator, random: Prng) => Generator<GuidedStep, void, void>;

const never = (): boolean => false;
export const pause = (micros: number, ...commands: readonly Command[]): GuidedStep => ({
  commands,
  holds: never,
  micros,
});
export const until = (
  holds: () => boolean,
  micros: number,
  ...commands: readonly Command[]
): GuidedStep => ({ commands, holds, micros });
export const healUntilLeader = (sim: Simulator): GuidedStep =>
  until(() => leaderSimMember(sim.core) !== undefined, 10 * MICROS_PER_SECOND, { type: 'heal' });
export const between = (random: Prng, low: number, high: number): number =>
  low + random.nextBelow(high - low + 1);

const apart = (slots: readonly SimMember[]): Command => ({
  type: 'partition',
  sides: slots.map((s) => [s.name]),
});
const together = (slots: readonly SimMember[], chosen: readonly SimMember[]): Command => ({
  type: 'partition',
  sides: [
    chosen.map((s) => s.name),
    ...slots.filter((s) => !chosen.includes(s)).map((s) => [s.name]),
  ],
});
const leads = (slot: SimMember): boolean => slot.status?.role === 'leader';
const termOf = (slot: SimMember): number => slot.status?.term ?? 0;
const commitOf = (slot: SimMember): number => slot.status?.commit ?? 0;

/**
 * Repeats Figure 8 of the Raft paper. A leader appends entries without replicating them. A second
 * leader is elected and does not replicate its first entry either. The old leader returns,
 * replicates its entries, and is isolated as soon as it considers one committed.
 */
export function* figureEight(sim: Simulator, random: Prng): Generator<GuidedStep, void, void> {
  const { slots } = sim.core;
  for (;;) {
    yield healUntilLeader(sim);
    yield pause(between(random, 200_000, 1_500_000));
    const old = leaderSimMember(sim.core);
    if (old === undefined) continue;
    const others = slots.filter((s) => s !== old);
    // Writers connected to the old leader fill its log.
    yield pause(between(random, 100_000, 900_000), together(slots, others));
    yield until(
      () => others.some((s) => leads(s) && termOf(s) > termOf(old)),
      20 * MICROS_PER_SECOND,
    );
    const next = others.find(leads);
    if (next === undefined) continue;
    yield pause(between(random, 1000, 30_000), apart(slots));
    const rest = slots.filter((s) => s !== next);
    yield until(
      () => leads(old) && termOf(old) > termOf(next),
      30 * MICROS_PER_SECOND,
      together(slots, rest),
    );
    const before = commitOf(old);
    yield until(() => commitOf(old) > before, 5 * MICROS_PER_SECOND);
    const voters = rest.filter((s) => s !== old);
    const high = termOf(old);
    yield until(
      () => [next, ...voters].some((s) => leads(s) && termOf(s) > high),
      30 * MICROS_PER_SECOND,
      apart(slots),
      together(slots, [next, ...voters]),
    );
    yield pause(between(random, 50_000, 500_000));
  }
}

/**
 * Creates two candidates in one term that cannot reach each other. A voter crashes after voting for
 * the first and restarts in time to be asked by the second.
 */
export function* doubleVote(sim: Simulator, random: Prng): Generator<GuidedStep, void, void> {
  const { slots } = sim.core;
  const cut = (from: SimMember, to: SimMember, both: boolean): Command => ({
    type: 'link',
    from: from.name,
    to: to.name,
    both,
    settings: { cut: true },
  });
  for (;;) {
    yield healUntilLeader(sim);
    yield pause(between(random, 1_000_000, 2_000_000));
    const leader = leaderSimMember(sim.core);
    const shuffled = shuffle(slots, random);
    // The old leader's log may be ahead. Make it the second candidate so that it can still get the
    // vote.
    const others = shuffled.filter((s) => s !== leader);
    const order = [
      ...others.slice(0, 1),
      ...shuffled.filter((s) => s === leader),
      ...others.slice(1),
    ];
    const [first, second, voter] = order;
    if (first === undefined || second === undefined || voter === undefined) return;
    // Wait until there is no leader, so that no vote is rejected because of a live one.
    yield until(() => slots.every((s) => !leads(s)), 5 * MICROS_PER_SECOND, apart(slots));
    const further = order.slice(3).map((s) => cut(s, second, true));
    yield until(
      () => voter.status?.vote === first.status?.id && termOf(voter) === termOf(first),
      MICROS_PER_SECOND,
      { type: 'heal' },
      cut(first, second, true),
      ...further,
      { type: 'timeout', nodes: [first.name] },
    );
    yield pause(between(random, 1000, 20_000));
    yield pause(
      between(random, 1000, 5000),
      cut(first, voter, true),
      { type: 'kill', nodes: [voter.name], powerLoss: false },
      { type: 'restart', nodes: [voter.name] },
    );
    yield pause(between(random, 50_000, 500_000), { type: 'timeout', nodes: [second.name] });
  }
}
