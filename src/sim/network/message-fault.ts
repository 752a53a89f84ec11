/**
 * Faults and manual decisions for a single in-flight Raft message, identified by its send event.
 */

import type { DecisionName } from '#base/manual-action.ts';
import type { EventId } from '#base/brand.ts';
import type { ScheduledEvent, SimEvent, InFlightMessage } from '#sim/state/event-queue.ts';
import { toGrid } from '#sim/state/links.ts';
import { nowOf, type SimState } from '#sim/state/sim-state.ts';

type PeerItem = Extract<SimEvent, { readonly type: 'peer' }>;

const isMessage = (item: SimEvent, event: number): item is PeerItem =>
  item.type === 'peer' && item.flight.sent === event && item.flight.lost === undefined;

/** Returns the message if it is in flight and not lost. */
export function flightOf(core: SimState, event: number): InFlightMessage | undefined {
  for (const { item } of core.agenda.entries()) if (isMessage(item, event)) return item.flight;
  return undefined;
}

/** Drops, duplicates, immediately delivers or delays a message. */
export function faultMessage(
  core: SimState,
  command: {
    readonly event: number;
    readonly action: 'drop' | 'duplicate' | 'deliver' | 'delay';
    readonly delayMicros: number;
  },
  cause: EventId,
): void {
  let copy: ScheduledEvent | undefined;
  core.agenda.rewrite((entry) => {
    const { item } = entry;
    if (!isMessage(item, command.event)) return entry;
    switch (command.action) {
      case 'drop': {
        const way = item.flight.arrivesAt - item.flight.sentAt;
        const at = way === 0 ? 1 : (core.now - item.flight.sentAt) / way;
        return {
          at: core.now,
          item: withFlight(item, { ...item.flight, lost: { at, reason: 'dropped' } }),
        };
      }
      case 'duplicate':
        copy = entry;
        return entry;
      case 'deliver':
        return { at: core.now, item: withFlight(item, { ...item.flight, arrivesAt: core.now }) };
      case 'delay': {
        const at = toGrid(entry.at + command.delayMicros);
        return { at, item: withFlight(item, { ...item.flight, arrivesAt: at }) };
      }
    }
  });
  if (copy === undefined) return;
  const { item, at } = copy;
  if (item.type !== 'peer') return;
  core.events.emit('message-duplicated', nowOf(core), cause, {
    from: item.flight.from,
    to: item.flight.to,
    sent: item.flight.sent,
  });
  core.agenda.add(toGrid(at + 1), item);
}

const withFlight = (item: PeerItem, flight: InFlightMessage): PeerItem => ({ ...item, flight });

/**
 * Overrides how the receiver handles a message. If it was duplicated, this applies to the first
 * copy.
 */
export function decideMessage(
  core: SimState,
  {
    event,
    does,
    index,
  }: { readonly event: number; readonly does: DecisionName; readonly index?: number },
): void {
  let isDone = false;
  core.agenda.rewrite((entry) => {
    const { item } = entry;
    if (isDone || !isMessage(item, event)) return entry;
    isDone = true;
    return {
      at: entry.at,
      item: { ...item, decision: index === undefined ? { does } : { does, index } },
    };
  });
}
