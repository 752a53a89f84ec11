/** Measures the bytes that members exchange to replicate large values. */

import {
  DELAY_MS,
  type Bench,
  type Benchmark,
  type Measurement,
} from '#analysis/build-raft/suite/efficiency/bench.ts';
import {
  bytesOf,
  largestGroup,
  sentIn,
  triggerOf,
  type Sent,
} from '#analysis/build-raft/suite/efficiency/traffic.ts';
import { WRITES } from '#analysis/build-raft/suite/efficiency/write-time.ts';
import { fact } from '#analysis/build-raft/rules/fact.ts';
import { lastIndexOf } from '#analysis/build-raft/suite/public-state.ts';
import { elementAt } from '#base/assert.ts';
import { amount } from '#protocol/build-raft/efficiency.ts';
import type { Fact } from '#protocol/build-raft/verdict.ts';

const BURST_CLIENTS = 40;
/** The time for a follower that was not needed for the quorum to receive the entries. */
const CATCH_UP_MS = 1000;
/** Fewer copies of each value cannot exceed a budget. */
const WASTEFUL_COPIES = 3;

/** No value contains another one, so its copies can be found in messages of any format. */
const valuesOf = (count: number, length: number): string[] =>
  Array.from({ length: count }, (_, index) => `${index + 1}`.padEnd(length, '.'));

function heaviestType(sent: readonly Sent[]): Fact {
  const group = largestGroup(sent, ({ message }) => message.type, bytesOf);
  const { call, message } = elementAt(group, 0);
  const values = { type: message.type, count: amount(group.length), bytes: amount(bytesOf(group)) };
  return fact('bytes-by-type', call, values);
}

/** Finds a leader that answers a success by going back to entries that it had already sent. */
function stepBack({ call, to: receiver, message }: Sent): Fact[] {
  const { event, member, before } = call;
  if (event.type !== 'message' || event.from !== receiver || event.message['success'] !== true)
    return [];
  const [from, previous] = [before.volatile.nextIndex[receiver], message['prevLogIndex']];
  if (typeof from !== 'number' || typeof previous !== 'number' || previous + 1 >= from) return [];
  return [fact('resent-after-success', call, { member, receiver, from, to: previous + 1 })];
}

/** Names the reason for most of the copies that a leader sent to one follower. */
function reasonToResend(copies: readonly Sent[]): Fact {
  const { call: first, to: receiver } = elementAt(copies, 0);
  const names = { member: first.member, receiver };
  const stepsBack = copies.flatMap(stepBack);
  if (2 * stepsBack.length >= copies.length) return elementAt(stepsBack, 0);
  const late = copies.filter(({ call }) => Math.round(call.at - first.at) > 2 * DELAY_MS);
  if (2 * late.length >= copies.length)
    return fact('resent-late', elementAt(late, 0).call, { ...names, count: late.length });
  const early = largestGroup(copies.slice(1, copies.length - late.length), triggerOf);
  const { call } = elementAt(early, 0);
  const values = { ...names, count: early.length };
  if (call.event.type === 'timer')
    return fact('resent-on-timer', call, { ...values, name: call.event.name });
  return call.event.type === 'message'
    ? fact('resent-on-reply', call, { ...values, type: call.event.message.type })
    : fact('resent-in-flight', call, values);
}

/** Follows the value that crossed one link most often. It has no influence on the verdict. */
function repeatedValue(sent: readonly Sent[], values: readonly string[]): Fact[] {
  const texts = sent.map(({ message }) => JSON.stringify(message));
  const [copies = []] = values
    .map((value) => sent.filter((_, index) => elementAt(texts, index).includes(`"${value}"`)))
    .filter((all) => all.length > 0)
    .map((all) => largestGroup(all, ({ call, to }) => `${call.member} ${to}`))
    .toSorted((a, b) => b.length - a.length);
  if (copies.length < WASTEFUL_COPIES) return [];
  const { call: first, to: receiver } = elementAt(copies, 0);
  const { member } = first;
  const repeated = fact('value-repeated', first, { member, receiver, count: copies.length });
  return first.after.volatile.role === 'leader' ? [repeated, reasonToResend(copies)] : [repeated];
}

/** @param rounds the values to put. Those of one round are put at once. */
function measureBytes(
  bench: Bench,
  kind: 'heavy-puts' | 'heavy-burst',
  rounds: readonly (readonly string[])[],
): Measurement | undefined {
  const leader = bench.stableLeader();
  if (leader === undefined) return undefined;
  const events = bench.record(() => {
    for (const values of rounds) bench.put(values, leader);
    const last = lastIndexOf(leader);
    bench.simulation.run(CATCH_UP_MS, () =>
      bench.cluster.members.every((member) => lastIndexOf(member) >= last),
    );
  });
  const sent = sentIn(events);
  return {
    value: bytesOf(sent),
    explain: (result) => [
      fact(kind, bench.lastEvent, result),
      heaviestType(sent),
      ...repeatedValue(sent, rounds.flat()),
    ],
  };
}

export const writeBytes: Benchmark = (bench) =>
  measureBytes(
    bench,
    'heavy-puts',
    valuesOf(WRITES, 5000).map((value) => [value]),
  );

export const burstBytes: Benchmark = (bench) =>
  measureBytes(bench, 'heavy-burst', [valuesOf(BURST_CLIENTS, 1000)]);
