/**
 * Exports the history as a ShiViz log, with a vector clock for each event. The format matches
 * ShiViz's default parser: a line with the event text, then a line with the host and its clock as
 * JSON.
 */

import type { SpaceTimeData } from '#protocol/space-time.ts';
import type { LocaleMessages } from '#i18n/en/page.ts';
import { lifeName } from '#i18n/member-status.ts';

/** An event in one lane. A receive event also merges the clock carried by its message. */
interface LaneEvent {
  readonly at: number;
  readonly lane: string;
  readonly text: string;
  /** For send and receive events, the message's index and which end this is. */
  readonly flight: number | undefined;
  readonly end: 'sent' | 'received' | undefined;
}

/**
 * At equal timestamps, sends sort before receives, so a zero-latency message is still sent first.
 */
const RANK = { sent: 0, none: 1, received: 2 } as const;

const oneLine = (text: string): string => text.replace(/\s+/g, ' ').trim();
/** ShiViz host names cannot contain spaces. */
const host = (lane: string): string => lane.replace(/\s+/g, '_');

function eventsOf(history: SpaceTimeData, messages: LocaleMessages): readonly LaneEvent[] {
  const events: LaneEvent[] = [];
  history.flights.forEach((flight, index) => {
    const kind = messages.kinds[flight.kind];
    const label = flight.label === '' ? '' : `: ${flight.label}`;
    const fate = flight.lost ? ` (${messages.legend.lost})` : '';
    events.push({
      at: flight.sentAt,
      lane: flight.from,
      text: `→ ${flight.to} ${kind}${label}${fate}`,
      flight: index,
      end: 'sent',
    });
    if (flight.endedAt === undefined || flight.lost) return;
    events.push({
      at: flight.endedAt,
      lane: flight.to,
      text: `← ${flight.from} ${kind}${label}`,
      flight: index,
      end: 'received',
    });
  });
  const plain = { flight: undefined, end: undefined };
  for (const { at, lane, role, term } of history.roles)
    events.push({
      at,
      lane,
      text: `${messages.roles[role]}, ${messages.transport.term(term)}`,
      ...plain,
    });
  for (const change of history.lives)
    events.push({ at: change.at, lane: change.lane, text: lifeName(change, messages), ...plain });
  for (const { at, lane, index } of history.applied)
    events.push({ at, lane, text: messages.spaceTime.applied(index), ...plain });
  const order = new Map(events.map((event, index) => [event, index]));
  return events.sort(
    (a, b) =>
      a.at - b.at ||
      RANK[a.end ?? 'none'] - RANK[b.end ?? 'none'] ||
      (order.get(a) ?? 0) - (order.get(b) ?? 0),
  );
}

/**
 * Returns the log, with two lines per event, oldest first.
 *
 * @param history a time range of the history. Messages sent before the range are omitted.
 */
export function formatShiviz(history: SpaceTimeData, messages: LocaleMessages): string {
  const clocks = new Map<string, Map<string, number>>();
  const carried = new Map<number, ReadonlyMap<string, number>>();
  const lines: string[] = [];
  for (const { at, lane, text, flight, end } of eventsOf(history, messages)) {
    const clock = clocks.get(lane) ?? new Map<string, number>();
    clocks.set(lane, clock);
    clock.set(lane, (clock.get(lane) ?? 0) + 1);
    if (flight !== undefined && end === 'received')
      for (const [other, count] of carried.get(flight) ?? [])
        clock.set(other, Math.max(clock.get(other) ?? 0, count));
    if (flight !== undefined && end === 'sent') carried.set(flight, new Map(clock));
    const hostClock = Object.fromEntries([...clock].map(([name, count]) => [host(name), count]));
    lines.push(
      oneLine(`${messages.transport.now(at)} ${text}`),
      `${host(lane)} ${JSON.stringify(hostClock)}`,
    );
  }
  return lines.length === 0 ? '' : `${lines.join('\n')}\n`;
}
