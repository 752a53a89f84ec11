/**
 * Fault plans that wait for what they need, where random faults would seldom bring it about: the situations for which
 * two rules of Raft exist. With a sound core nothing comes of them; with the rule broken they end in a violation.
 * Timings are drawn, so that each seed plays them a little differently.
 */

import type { Prng } from '#base/prng.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import { leaderSimMember } from '#sim/state/names.ts';
import type { TimedCommand } from '#sim/run/spec.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';

type Command = TimedCommand['command'];

/** Commands to submit now, then waiting: until `holds`, looked at after each instant, or for `micros`. */
export interface GuidedStep {
  readonly commands: readonly Command[];
  readonly holds: () => boolean;
  readonly micros: number;
}

export type GuidedPlan = (sim: Simulator, random: Prng) => Generator<GuidedStep, void, void>;

export const SECOND = 1_000_000;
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
 * Figure 8 of the paper, over and over: a leader keeps entries to itself, another is elected and keeps its first one to
 * itself, the old one comes back and spreads its entries, and falls at the moment when it takes one of them for
 * committed.
 */
export function* figureEight(sim: Simulator, random: Prng): Generator<GuidedStep, void, void> {
  const { slots } = sim.core;
  for (;;) {
    yield until(() => leaderSimMember(sim.core) !== undefined, 10 * SECOND, { type: 'heal' });
    yield pause(between(random, 200_000, 1_500_000));
    const old = leaderSimMember(sim.core);
    if (old === undefined) continue;
    const others = slots.filter((s) => s !== old);
    // Writers that have it for their endpoint fill its log.
    yield pause(between(random, 100_000, 900_000), together(slots, others));
    yield until(() => others.some((s) => leads(s) && termOf(s) > termOf(old)), 20 * SECOND);
    const next = others.find(leads);
    if (next === undefined) continue;
    yield pause(between(random, 1000, 30_000), apart(slots));
    const rest = slots.filter((s) => s !== next);
    yield until(() => leads(old) && termOf(old) > termOf(next), 30 * SECOND, together(slots, rest));
    const before = commitOf(old);
    yield until(() => commitOf(old) > before, 5 * SECOND);
    const voters = rest.filter((s) => s !== old);
    const high = termOf(old);
    yield until(
      () => [next, ...voters].some((s) => leads(s) && termOf(s) > high),
      30 * SECOND,
      apart(slots),
      together(slots, [next, ...voters]),
    );
    yield pause(between(random, 50_000, 500_000));
  }
}

/**
 * One term, two candidates that do not hear of each other, and a voter that dies after its vote for the first and is
 * back in time for the second.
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
    yield until(() => leaderSimMember(sim.core) !== undefined, 10 * SECOND, { type: 'heal' });
    yield pause(between(random, 1_000_000, 2_000_000));
    const leader = leaderSimMember(sim.core);
    const shuffled = shuffle(slots, random);
    // The old leader's log may be ahead: as the second candidate it is voted for all the same.
    const others = shuffled.filter((s) => s !== leader);
    const order = [
      ...others.slice(0, 1),
      ...shuffled.filter((s) => s === leader),
      ...others.slice(1),
    ];
    const [first, second, voter] = order;
    if (first === undefined || second === undefined || voter === undefined) return;
    // Nobody leads, so no vote is refused for a leader's sake.
    yield until(() => slots.every((s) => !leads(s)), 5 * SECOND, apart(slots));
    const further = order.slice(3).map((s) => cut(s, second, true));
    yield until(
      () => voter.status?.vote === first.status?.id && termOf(voter) === termOf(first),
      SECOND,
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

function shuffle<T>(list: readonly T[], random: Prng): readonly T[] {
  const rest = [...list];
  const out: T[] = [];
  while (rest.length > 0) out.push(...rest.splice(random.nextBelow(rest.length), 1));
  return out;
}
