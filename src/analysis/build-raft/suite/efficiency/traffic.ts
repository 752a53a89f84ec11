/** Counts the messages and the time in a part of a run. */

import { assertDefined, elementAt } from '#base/assert.ts';
import { utf8 } from '#base/bytes.ts';
import type { RaftMessage } from '#protocol/build-raft/handler.ts';
import type { HandlerRan, RunEvent } from '#protocol/build-raft/run.ts';

export interface Sent {
  readonly call: HandlerRan;
  readonly to: string;
  readonly message: RaftMessage;
}

export const callsIn = (events: readonly RunEvent[]): HandlerRan[] =>
  events.filter((event) => event.type === 'handler');

export const sentIn = (events: readonly RunEvent[]): Sent[] =>
  callsIn(events).flatMap((call) =>
    call.effects.flatMap((effect) =>
      effect.type === 'send' ? { call, to: effect.to, message: effect.message } : [],
    ),
  );

export function triggerOf({ call: { event } }: Sent): string {
  if (event.type === 'timer') return `timer ${event.name}`;
  return event.type === 'message' ? `message ${event.message.type}` : event.type;
}

export const bytesOf = (sent: readonly Sent[]): number =>
  sent.reduce((sum, { message }) => sum + utf8(JSON.stringify(message)).length, 0);

/** Groups the messages, of which there must be at least one, and returns the heaviest group. */
export function largestGroup(
  sent: readonly Sent[],
  keyOf: (one: Sent) => string,
  weigh: (group: readonly Sent[]) => number = ({ length }) => length,
): Sent[] {
  const groups = [...new Set(sent.map(keyOf))].map((key) =>
    sent.filter((one) => keyOf(one) === key),
  );
  const weights = groups.map(weigh);
  return elementAt(groups, weights.indexOf(Math.max(...weights)));
}

export const durationOf = (events: readonly RunEvent[]): number =>
  assertDefined(events.at(-1), 'last event').at - elementAt(events, 0).at;

/** Returns the part with the median duration: the shorter one if two are in the middle. */
export const medianPart = (parts: readonly (readonly RunEvent[])[]): readonly RunEvent[] =>
  elementAt(
    parts.toSorted((a, b) => durationOf(a) - durationOf(b)),
    Math.floor((parts.length - 1) / 2),
  );
