/** Measures the time to elect a leader while a member that cannot win keeps timing out first. */

import type { Benchmark } from '#analysis/build-raft/suite/efficiency/bench.ts';
import { callsIn } from '#analysis/build-raft/suite/efficiency/traffic.ts';
import { extraOf, leavesOf } from '#analysis/build-raft/rules/causes/own-fields.ts';
import { fact } from '#analysis/build-raft/rules/fact.ts';
import { startsElection } from '#analysis/build-raft/suite/progress/stalled-election.ts';
import { isLeader } from '#analysis/build-raft/suite/public-state.ts';
import { elementAt } from '#base/assert.ts';
import { amount, TIME_LIMIT_MS } from '#protocol/build-raft/efficiency.ts';
import type { HandlerRan } from '#protocol/build-raft/run.ts';
import type { Fact } from '#protocol/build-raft/verdict.ts';

const CLOCK_RATE = 3;

function numericChanges({ before, after }: HandlerRan): [field: string, change: number][] {
  const old = new Map(leavesOf(extraOf(before)));
  return leavesOf(extraOf(after)).flatMap(([field, value]): [string, number][] => {
    const from = old.get(field);
    return typeof value === 'number' && typeof from === 'number' && value !== from
      ? [[field, value - from]]
      : [];
  });
}

/** Returns a test for a call that winds back a number with which a follower counts its ticks. */
function restartsCount(
  calls: readonly HandlerRan[],
  member: string,
): (call: HandlerRan) => boolean {
  const tick = calls.findLast(
    (call) =>
      call.member === member &&
      call.event.type === 'timer' &&
      call.before.volatile.role === 'follower' &&
      call.effects.every(({ type }) => type !== 'send'),
  );
  const steps = new Map(tick === undefined ? [] : numericChanges(tick));
  return (call) => numericChanges(call).some(([field, by]) => by * (steps.get(field) ?? 0) < 0);
}

/** @param member the only member that can win */
function obstacles(calls: readonly HandlerRan[], member: string, outdated: string): Fact[] {
  const campaigns = calls.filter(startsElection);
  const own = campaigns.filter((call) => call.member === member).length;
  const values = { member, outdated, own, count: campaigns.length - own };
  const facts: Fact[] = campaigns.slice(0, 1).map((call) => fact('futile-campaigns', call, values));
  // Timer names mean nothing to the harness, so the election timer is known only by its effect.
  const timers = new Set(
    campaigns.flatMap(({ event }) => (event.type === 'timer' ? event.name : [])),
  );
  const restarts = restartsCount(calls, member);
  const resets = calls.filter(
    (call) =>
      call.member === member &&
      call.event.type === 'message' &&
      call.before.volatile.role === 'follower' &&
      call.after.persistent.votedFor !== outdated &&
      (call.effects.some((effect) => effect.type === 'setTimer' && timers.has(effect.name)) ||
        restarts(call)),
  );
  const [reset] = resets;
  if (resets.length > own && reset?.event.type === 'message')
    facts.push(
      fact('postponed-by', reset, { member, outdated, type: reset.event.message.type }),
      fact('reset-without-vote', reset, { member, outdated, count: amount(resets.length) }),
    );
  return facts;
}

export const starvation: Benchmark = (bench) => {
  const { simulation, cluster } = bench;
  const leader = bench.stableLeader();
  if (leader === undefined) return undefined;
  const [outdated, other] = [elementAt(leader.peers, 0), elementAt(leader.peers, 1)];
  simulation.perform({ type: 'crash', member: outdated });
  bench.put(['1'], leader);
  // If the other member took over during the put, there would be no election to wait for.
  const [crashed, member] = isLeader(cluster.member(other))
    ? [other, leader.id]
    : [leader.id, other];
  simulation.perform({ type: 'crash', member: crashed });
  simulation.network.keepOnly(() => false);
  simulation.setClockRate(outdated, CLOCK_RATE);
  simulation.perform({ type: 'start', member: outdated });

  const start = simulation.now;
  const hasLeader = (): boolean => cluster.members.some(isLeader);
  const events = bench.record(() => simulation.run(TIME_LIMIT_MS, hasLeader));
  return {
    value: simulation.now - start,
    explain: (result) => [
      fact('starved', bench.lastEvent, { ...result, member, outdated }),
      ...obstacles(callsIn(events), member, outdated),
    ],
  };
};
