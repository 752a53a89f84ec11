/** More guided fault plans, for rules that random faults rarely exercise. See guided-faults.ts. */

import { MICROS_PER_SECOND } from '#base/brand.ts';
import { endpointOf } from '#base/text/member-urls.ts';
import {
  between,
  healUntilLeader,
  pause,
  until,
  type GuidedStep,
} from '#analysis/chaos/fault-plans/guided-faults.ts';
import type { Prng } from '#base/prng.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import { leaderSimMember } from '#sim/state/names.ts';
import type { TimedCommand } from '#sim/commands/spec.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';

type Command = TimedCommand['command'];

const alone = (slot: SimMember, slots: readonly SimMember[]): Command => ({
  type: 'partition',
  sides: [[slot.name], slots.filter((s) => s !== slot).map((s) => s.name)],
});
const isAnswering = (sim: Simulator, from: SimMember, to: SimMember): boolean =>
  sim.core.agenda
    .entries()
    .some(
      ({ item }) =>
        item.type === 'peer' &&
        item.flight.kind === 'MsgAppResp' &&
        item.flight.from === from.actor &&
        item.flight.to === to.actor,
    );
const draw = (random: Prng, slots: readonly SimMember[]): SimMember | undefined =>
  slots[random.nextBelow(Math.max(1, slots.length))];

/**
 * Isolates a follower for several election timeouts, then heals the partition, with no other
 * faults. Its return must not depose the leader.
 */
export function* returningMember(sim: Simulator, random: Prng): Generator<GuidedStep, void, void> {
  for (;;) {
    yield healUntilLeader(sim);
    yield pause(between(random, 3 * MICROS_PER_SECOND, 4 * MICROS_PER_SECOND));
    const leader = leaderSimMember(sim.core);
    const away = draw(
      random,
      sim.core.slots.filter((s) => s !== leader),
    );
    if (leader === undefined || away === undefined) continue;
    yield pause(
      between(random, 3 * MICROS_PER_SECOND, 6 * MICROS_PER_SECOND),
      alone(away, sim.core.slots),
    );
    yield pause(2 * MICROS_PER_SECOND, { type: 'heal' });
  }
}

/** Isolates the leader from its peers while clients can still reach it. */
export function* isolatedLeader(sim: Simulator, random: Prng): Generator<GuidedStep, void, void> {
  for (;;) {
    yield healUntilLeader(sim);
    yield pause(between(random, MICROS_PER_SECOND, 3 * MICROS_PER_SECOND));
    const leader = leaderSimMember(sim.core);
    if (leader !== undefined)
      yield pause(
        between(random, 12 * MICROS_PER_SECOND, 14 * MICROS_PER_SECOND),
        alone(leader, sim.core.slots),
      );
  }
}

const operator = (leader: SimMember, name: string, ...words: readonly string[]): Command => ({
  type: 'start',
  process: name,
  client: name,
  argv: ['etcdctl', '--endpoints', endpointOf(leader.config.clientUrls[0] ?? ''), ...words],
  env: {},
  stdin: undefined,
  columns: 0,
});

/**
 * Removes two members at once and isolates the leader as soon as it has applied both removals. A
 * correct cluster allows one change at a time, so the second waits for the first.
 */
export function* twoRemovals(sim: Simulator, random: Prng): Generator<GuidedStep, void, void> {
  yield healUntilLeader(sim);
  // etcd accepts membership changes only after all members have been connected for five seconds.
  yield pause(between(random, 6 * MICROS_PER_SECOND, 8 * MICROS_PER_SECOND));
  const leader = leaderSimMember(sim.core);
  if (leader === undefined) return;
  const others = sim.core.slots.filter((s) => s !== leader);
  const toRemove = others.slice(0, 2);
  const voters = (): number => leader.status?.voters.length ?? 0;
  const before = voters();
  yield until(
    () => voters() <= before - 2,
    MICROS_PER_SECOND,
    ...toRemove.map((slot, i) =>
      operator(leader, `remover${i}`, 'member', 'remove', slot.status?.id.toString(16) ?? ''),
    ),
  );
  yield pause(
    between(random, 5 * MICROS_PER_SECOND, 10 * MICROS_PER_SECOND),
    alone(leader, sim.core.slots),
  );
  yield pause(MICROS_PER_SECOND, { type: 'heal' });
}

/**
 * Makes a follower lag until it needs a snapshot, then delays the snapshot. Meanwhile a client's
 * watch moves to that follower and waits for revisions that neither the member nor the snapshot
 * has. The watch must not receive older revisions when the snapshot arrives. Requires three
 * members.
 */
export function* laggingMember(sim: Simulator, random: Prng): Generator<GuidedStep, void, void> {
  const { slots } = sim.core;
  for (;;) {
    yield healUntilLeader(sim);
    yield pause(between(random, MICROS_PER_SECOND, 2 * MICROS_PER_SECOND));
    const at = slots.findIndex((s) => s === leaderSimMember(sim.core));
    // Clients fail over to the next endpoint, so those of `left` move to `behind`.
    const [leader, left, behind] = [
      slots[at],
      slots[(at + 1) % slots.length],
      slots[(at + 2) % slots.length],
    ];
    if (leader === undefined || left === undefined || behind === undefined) continue;
    const start = leader.status?.applied ?? 0;
    yield until(
      () => (leader.status?.applied ?? 0) > start + 100,
      20 * MICROS_PER_SECOND,
      alone(behind, slots),
    );
    // Its first response reveals how far behind it is, so the next message is the snapshot.
    yield until(() => isAnswering(sim, behind, leader), 5 * MICROS_PER_SECOND, { type: 'heal' });
    const slow = { minMicros: 3 * MICROS_PER_SECOND, maxMicros: 3 * MICROS_PER_SECOND };
    yield pause(between(random, MICROS_PER_SECOND, 2 * MICROS_PER_SECOND), {
      type: 'link',
      from: leader.name,
      to: behind.name,
      both: false,
      settings: { latency: slow },
    });
    yield until(() => (behind.status?.firstIndex ?? 0) > start, 10 * MICROS_PER_SECOND, {
      type: 'kill',
      nodes: [left.name],
      powerLoss: false,
    });
    yield pause(4 * MICROS_PER_SECOND, { type: 'heal' }, { type: 'restart', nodes: [left.name] });
  }
}

/**
 * Limits the bandwidth to watch clients so that their streams fill up and compactions overtake the
 * blocked watchers.
 */
export function* slowReader(sim: Simulator, random: Prng): Generator<GuidedStep, void, void> {
  const readers = [...sim.core.clients.values()]
    .map(({ name }) => name)
    .filter((name) => name.startsWith('watcher'));
  for (;;) {
    yield healUntilLeader(sim);
    yield pause(between(random, MICROS_PER_SECOND, 2 * MICROS_PER_SECOND));
    const bandwidth = 2 ** (15 + random.nextBelow(3));
    const narrow = readers.flatMap((to) =>
      sim.core.slots.map(({ name }): Command => ({
        type: 'link',
        from: name,
        to,
        both: false,
        settings: { bandwidth },
      })),
    );
    yield pause(between(random, 15 * MICROS_PER_SECOND, 25 * MICROS_PER_SECOND), ...narrow);
  }
}

/**
 * Adds a learner, lets it catch up, then partitions it with the leader. Its acknowledgments must
 * not substitute for those of the voters on the other side, which elect their own leader.
 */
export function* learnerWithLeader(
  sim: Simulator,
  random: Prng,
): Generator<GuidedStep, void, void> {
  yield healUntilLeader(sim);
  yield pause(between(random, 6 * MICROS_PER_SECOND, 8 * MICROS_PER_SECOND));
  const first = leaderSimMember(sim.core);
  if (first === undefined) return;
  const number = sim.core.slots.length + 1;
  const name = `etcd-${number}`;
  const url = `http://127.0.0.1:${2280 + 100 * number}`;
  yield pause(
    MICROS_PER_SECOND,
    operator(first, 'adder', 'member', 'add', name, '--learner', '--peer-urls', url),
  );
  const learner = (): SimMember | undefined => sim.core.slots.find((s) => s.name === name);
  yield until(
    () => (learner()?.status?.applied ?? 0) >= (first.status?.applied ?? Infinity) - 5,
    10 * MICROS_PER_SECOND,
    {
      type: 'start-member',
      node: name,
      changes: {},
    },
  );
  for (;;) {
    const leader = leaderSimMember(sim.core);
    const others = sim.core.slots.filter((s) => s !== leader && s.name !== name);
    if (leader !== undefined)
      yield pause(between(random, 3 * MICROS_PER_SECOND, 5 * MICROS_PER_SECOND), {
        type: 'partition',
        sides: [[leader.name, name], others.map((s) => s.name)],
      });
    yield healUntilLeader(sim);
    yield pause(between(random, MICROS_PER_SECOND, 2 * MICROS_PER_SECOND));
  }
}
