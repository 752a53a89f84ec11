/** Measures the messages of a cluster without clients. */

import type { Benchmark } from '#analysis/build-raft/suite/efficiency/bench.ts';
import {
  largestGroup,
  sentIn,
  triggerOf,
  type Sent,
} from '#analysis/build-raft/suite/efficiency/traffic.ts';
import { fact } from '#analysis/build-raft/rules/fact.ts';
import { elementAt } from '#base/assert.ts';
import { amount } from '#protocol/build-raft/efficiency.ts';
import type { Fact } from '#protocol/build-raft/verdict.ts';

const IDLE_MS = 10_000;
/** Earlier puts reveal timers and exchanges that a request starts and nothing stops. */
const EARLIER_PUTS = 3;
/** A leader may have a heartbeat timer for each of its two followers. */
const MANY_TIMERS = 2;

/** Names the handler that sent the most messages. An answer to a timer's message is expected. */
function busiestHandler(sent: readonly Sent[]): Fact[] {
  const timers = new Set<number | undefined>(
    sent.filter(({ call }) => call.event.type === 'timer').map(({ call }) => call.id),
  );
  const group = largestGroup(
    sent.filter(({ call }) => call.event.type !== 'message' || !timers.has(call.cause)),
    (one) => `${one.call.member} ${triggerOf(one)}`,
  );
  const { call } = elementAt(group, 0);
  const { member, event } = call;
  const values = { member, count: amount(group.length) };
  if (event.type === 'message')
    return [fact('sent-on-reply', call, { ...values, type: event.message.type })];
  if (event.type !== 'timer') return [];
  const timed = sent.filter((one) => one.call.member === member && timers.has(one.call.id));
  if (timed.length > MANY_TIMERS * group.length) {
    const names = new Set(timed.map(triggerOf)).size;
    return [fact('sent-on-many-timers', call, { member, count: amount(timed.length), names })];
  }
  const ms = amount(IDLE_MS / new Set(group.map((one) => one.call)).size);
  return [fact('sent-on-timer', call, { ...values, name: event.name, ms })];
}

export const idleMessages: Benchmark = (bench) => {
  const leader = bench.stableLeader(0);
  for (let put = 1; put <= EARLIER_PUTS; put++) bench.put([`${put}`], leader);
  if (bench.stableLeader() === undefined) return undefined;
  const sent = sentIn(bench.record(() => bench.simulation.run(IDLE_MS)));
  return {
    value: sent.length,
    explain: (result) => [fact('busy-when-idle', bench.lastEvent, result), ...busiestHandler(sent)],
  };
};
