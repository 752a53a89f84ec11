/** Bounds the size of a reported run. A run that makes no progress has many thousands of events. */

import type { HandlerRan, RunEvent } from '#protocol/build-raft/run.ts';
import type { Violation } from '#protocol/build-raft/verdict.ts';

const HEAD_EVENTS = 400;
const TAIL_EVENTS = 200;
/** Seeing something twice shows that it repeats. */
const REPETITIONS = 2;
/** Enough for an election with five candidates. Some exchanges never end. */
const EXCHANGE_EVENTS = 50;

function progressOf({ persistent, volatile }: HandlerRan['after']): readonly number[] {
  return [
    persistent.currentTerm,
    persistent.log.length,
    volatile.commitIndex,
    volatile.lastApplied,
  ];
}

const isStartOrCrash = (event: RunEvent): boolean =>
  event.type === 'crash' || (event.type === 'handler' && event.event.type === 'start');

/** Describes what happened, regardless of the member, the term and the index. */
export function patternOf(event: RunEvent): string {
  if (event.type === 'response') return `response ${event.reply.ok}`;
  if (event.type !== 'handler') return event.type;
  const { event: input, before, after, effects } = event;
  const old = progressOf(before);
  return JSON.stringify([
    input.type === 'message' ? input.message.type : input.type,
    before.volatile.role,
    after.volatile.role,
    progressOf(after).map((value, index) => value === old[index]),
    [...new Set(effects.flatMap((effect) => (effect.type === 'send' ? effect.message.type : [])))],
  ]);
}

/** Splits the events at the moments when no message, reply or disk write is in flight. */
function exchangesOf(events: readonly RunEvent[]): RunEvent[][] {
  const lastDelivery = new Map<number | undefined, number>();
  for (const [index, event] of events.entries()) {
    const isDelivery =
      event.type === 'response' ||
      (event.type === 'handler' && ['message', 'persisted'].includes(event.event.type));
    if (isDelivery) lastDelivery.set(event.cause, index);
  }
  const exchanges: RunEvent[][] = [];
  let [start, end] = [0, 0];
  for (const [index, { id }] of events.entries()) {
    end = Math.max(end, lastDelivery.get(id) ?? index);
    if (index < end && index + 1 - start < EXCHANGE_EVENTS) continue;
    exchanges.push(events.slice(start, index + 1));
    start = index + 1;
  }
  return exchanges;
}

/** Leaves out the exchanges that only repeat earlier ones, such as heartbeats and retries. */
function withoutRepetition(
  events: readonly RunEvent[],
  cited: ReadonlySet<number | undefined>,
): RunEvent[] {
  // Each member's last call holds its final state.
  const calls = events.filter((event) => event.type === 'handler');
  const finals = new Set(new Map(calls.map(({ member, id }) => [member, id])).values());
  const counts = new Map<string, number>();
  const kept = new Set<number | undefined>([events.at(-1)?.id]);
  for (const exchange of exchangesOf(events)) {
    let isKept = exchange.some(
      (event) => cited.has(event.id) || finals.has(event.id) || isStartOrCrash(event),
    );
    for (const pattern of new Set(exchange.map(patternOf))) {
      const count = counts.get(pattern) ?? 0;
      counts.set(pattern, count + 1);
      isKept ||= count < REPETITIONS;
    }
    for (const event of isKept ? exchange : []) {
      kept.add(event.id);
      if (event.type === 'handler' && event.event.type === 'request') kept.add(event.cause);
    }
  }
  return events.filter(({ id }) => kept.has(id));
}

/**
 * Returns the beginning, the end, and the events that the violation cites.
 * @param stalledFrom the number of events before a healthy group failed to make progress
 */
export function excerpt(
  all: readonly RunEvent[],
  { facts }: Violation,
  stalledFrom = all.length,
): RunEvent[] {
  const cited = new Set(facts.map(({ event }) => event));
  const events = [
    ...all.slice(0, stalledFrom),
    ...withoutRepetition(all.slice(stalledFrom), cited),
  ];
  return events.filter(
    ({ id }, index) => index < HEAD_EVENTS || index >= events.length - TAIL_EVENTS || cited.has(id),
  );
}

/** Returns the IDs of the excerpt's events that are followed by a part that it leaves out. */
export function gapsIn(kept: readonly RunEvent[], events: readonly RunEvent[]): number[] {
  const ids = new Set(kept.map(({ id }) => id));
  return events.flatMap(({ id }, index) => {
    const next = events[index + 1];
    return next !== undefined && ids.has(id) && !ids.has(next.id) ? id : [];
  });
}
