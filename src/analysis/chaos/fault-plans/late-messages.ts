/**
 * A fault plan in which messages outlive their leader. Some links delay one direction by several
 * election timeouts, so requests are retried while the first attempts are still in flight. The
 * leader is then replaced without learning of it, and resumes while those messages arrive.
 *
 * Bugs such as etcd issue 20418 need these events in this order, which random faults do not
 * produce.
 */

import {
  between,
  healUntilLeader,
  pause,
  until,
  type GuidedStep,
} from '#analysis/chaos/fault-plans/guided-faults.ts';
import { operatorCommands } from '#analysis/chaos/fault-plans/membership.ts';
import { shuffle } from '#analysis/chaos/fault-plans/random-choice.ts';
import { MICROS_PER_SECOND } from '#base/brand.ts';
import type { Prng } from '#base/prng.ts';
import type { TimedCommand } from '#sim/commands/spec.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';
import { leaderSimMember } from '#sim/state/names.ts';
import type { SimMember } from '#sim/state/sim-member.ts';

type Command = TimedCommand['command'];
type LinkSettings = Extract<Command, { readonly type: 'link' }>['settings'];

const oneWay = (from: SimMember, to: SimMember, settings: LinkSettings): Command => ({
  type: 'link',
  from: from.name,
  to: to.name,
  both: false,
  settings,
});

const delayed = (micros: number): LinkSettings => ({
  latency: { minMicros: micros, maxMicros: micros },
});

export function* lateMessages(sim: Simulator, random: Prng): Generator<GuidedStep, void, void> {
  for (;;) {
    yield healUntilLeader(sim);
    yield pause(between(random, MICROS_PER_SECOND / 2, MICROS_PER_SECOND));
    const leader = leaderSimMember(sim.core);
    if (leader === undefined) continue;
    const followers = shuffle(
      sim.core.slots.filter((slot) => slot !== leader),
      random,
    );
    // As many slow followers as the leader can do without.
    const slow = followers.slice(0, Math.floor(followers.length / 2));
    const fast = followers.slice(slow.length);
    // Responses that take over 500 ms make a follower retry its reads.
    const lag = delayed(between(random, 400_000, 900_000));
    yield pause(
      between(random, MICROS_PER_SECOND / 2, MICROS_PER_SECOND),
      ...slow.map((to) => oneWay(leader, to, lag)),
    );
    const delay = between(random, 2 * MICROS_PER_SECOND, 6 * MICROS_PER_SECOND);
    yield pause(
      between(
        random,
        MICROS_PER_SECOND / 2,
        random.nextBelow(4) === 0 ? 2 * delay : MICROS_PER_SECOND,
      ),
      ...slow.map((from) => oneWay(from, leader, delayed(delay))),
    );

    const nodes = [leader.name];
    const term = leader.status?.term ?? 0;
    const isReplaced = (): boolean =>
      followers.some(({ status }) => status?.role === 'leader' && status.term > term);
    const unheard = fast.map((slot) =>
      oneWay(slot, leader, random.nextBelow(2) === 0 ? { cut: true } : delayed(delay)),
    );
    const silenced: readonly Command[] =
      random.nextBelow(4) === 0
        ? followers.map((slot) => oneWay(leader, slot, { cut: true }))
        : [{ type: 'freeze', nodes }];
    yield until(isReplaced, 10 * MICROS_PER_SECOND, ...unheard, ...silenced);
    yield pause(between(random, 50_000, 500_000));
    // The member's own reader may have been waiting since before the election.
    yield pause(100_000, ...operatorCommands(sim, leader, 'get', 'key/', '--prefix'));
    yield pause(between(random, MICROS_PER_SECOND, delay), { type: 'thaw', nodes });
  }
}
