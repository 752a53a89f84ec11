/** Measures the time from a client's put to its reply. */

import { DELAY_MS, type Benchmark } from '#analysis/build-raft/suite/efficiency/bench.ts';
import { callsIn, durationOf, medianPart } from '#analysis/build-raft/suite/efficiency/traffic.ts';
import { fact } from '#analysis/build-raft/rules/fact.ts';
import { indexOfRequest } from '#analysis/build-raft/suite/progress/healthy-group.ts';
import { amount } from '#protocol/build-raft/efficiency.ts';
import type { HandlerRan, RunEvent } from '#protocol/build-raft/run.ts';
import type { Fact } from '#protocol/build-raft/verdict.ts';

export const WRITES = 20;

/** Splits the time of one put into its stages, and points to the one with the longest wait. */
function stagesOf(events: readonly RunEvent[]): Fact[] {
  const response = events.at(-1);
  if (response?.type !== 'response') return [];
  const { member, request } = response;
  const calls = callsIn(events);
  const own = calls.filter((call) => call.member === member);
  const indexIn = ({ after }: HandlerRan): number => indexOfRequest(after.persistent.log, request);
  const arrival = own.find(({ event }) => event.type === 'request');
  const copy = calls.find((call) => call.member !== member && indexIn(call) > 0);
  const send = own.find(({ id }) => id === copy?.cause);
  const commit = own.find(
    (call) => indexIn(call) > 0 && call.after.volatile.commitIndex >= indexIn(call),
  );
  const reply = own.find(({ id }) => id === response.cause);
  if (!arrival || !send || !commit || !reply) return [];

  const [toSend, toCommit, toReply] = [
    send.at - arrival.at,
    commit.at - send.at,
    reply.at - commit.at,
  ];
  const stages = fact('put-stages', arrival, {
    member,
    toSend: amount(toSend),
    toCommit: amount(toCommit),
    toReply: amount(toReply),
  });
  const longest = Math.max(toSend, toCommit, toReply);
  if (longest === toReply) return [stages, fact('slow-reply', reply, { member })];
  if (longest !== toSend) return [stages, fact('slow-commit', commit, { ms: 2 * DELAY_MS })];
  return send.event.type === 'timer'
    ? [stages, fact('entry-waited-for-timer', send, { member, name: send.event.name })]
    : [stages, fact('entry-waited', send, { member })];
}

export const writeMs: Benchmark = (bench) => {
  const leader = bench.stableLeader();
  const puts = Array.from({ length: WRITES }, (_, index) =>
    bench.record(() => bench.put([`${index + 1}`], leader)),
  );
  if (bench.cluster.hasEnded) return undefined;
  const median = medianPart(puts);
  return {
    value: durationOf(median),
    explain: (result) => [fact('slow-puts', bench.lastEvent, result), ...stagesOf(median)],
  };
};
