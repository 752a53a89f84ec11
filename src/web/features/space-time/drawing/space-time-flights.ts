/** Message lines in the space-time diagram. Lines too close to distinguish are bundled. */

import type { FlightRecord } from '#protocol/space-time.ts';
import {
  messageForm,
  type MessageForm,
} from '#web/features/cluster/drawing/flight/message-place.ts';
import { round, type Point } from '#web/shared/drawing/point.ts';
import type { AxisTimeRange } from '#web/features/space-time/drawing/space-time-scale.ts';

export interface FlightLine {
  readonly flight: FlightRecord;
  readonly form: MessageForm;
  readonly from: Point;
  readonly to: Point;
  /** Whether the message has arrived. If not, its line ends at the current time. */
  readonly arrived: boolean;
  /** Whether the message matches the filter. */
  readonly selected: boolean;
}

/** Messages with the same form and route that are too close to distinguish, drawn as one line. */
export interface FlightBundle {
  readonly key: string;
  /** The kind of its first message. */
  readonly kind: FlightRecord['kind'];
  readonly form: MessageForm;
  readonly from: Point;
  readonly to: Point;
  readonly count: number;
}

/** Message groups offered by the filter. */
export const FLIGHT_GROUPS = ['all', 'append', 'vote', 'client', 'heartbeat', 'lost'] as const;
export type FlightGroup = (typeof FLIGHT_GROUPS)[number];

/** Filter for highlighted messages. All others are dimmed. */
export interface FlightFilter {
  /** Matches messages from or to this member or client. */
  readonly only: string | undefined;
  readonly group: FlightGroup;
  /** Matches messages whose label contains this text, such as a key. */
  readonly text: string;
}

/**
 * Maximum number of individually drawn messages. Above it, lines within {@link BUNDLE_ROOM} px of
 * each other are bundled.
 */
const FLIGHTS_MAX = 260;
const BUNDLE_ROOM = 14;

const GROUP_FORMS: Readonly<Record<Exclude<FlightGroup, 'all' | 'lost'>, readonly MessageForm[]>> =
  {
    append: ['append', 'ack', 'nack', 'snapshot'],
    vote: ['vote', 'vote-yes', 'vote-no'],
    client: ['client', 'client-answer'],
    heartbeat: ['heartbeat'],
  };

export function matchesFlightFilter(
  flight: FlightRecord,
  { only, group, text }: FlightFilter,
): boolean {
  if (only !== undefined && flight.from !== only && flight.to !== only) return false;
  if (
    group === 'lost'
      ? !flight.lost
      : group !== 'all' && !GROUP_FORMS[group].includes(messageForm(flight.kind))
  )
    return false;
  return text === '' || flight.label.toLowerCase().includes(text.toLowerCase());
}

/**
 * Returns a message's line up to `now`, or undefined if it is out of view.
 * @param yOf y coordinate of each lane
 */
export function flightLineOf(
  flight: FlightRecord,
  { now, filter }: { readonly now: number; readonly filter: FlightFilter },
  domain: AxisTimeRange,
  x: (at: number) => number,
  yOf: ReadonlyMap<string, number>,
): FlightLine | undefined {
  const [y1, y2] = [yOf.get(flight.from), yOf.get(flight.to)];
  if (
    y1 === undefined ||
    y2 === undefined ||
    flight.sentAt > Math.min(now, domain.to) ||
    flight.sentAt < domain.from
  )
    return undefined;
  const arrived = flight.endedAt !== undefined && flight.endedAt <= now;
  const end = arrived ? (flight.endedAt ?? now) : now;
  const from = { x: x(flight.sentAt), y: y1 };
  // An undelivered message ends just short of its receiver, and so never on a lane in between.
  const lanes = [...yOf.values()].filter((y) => (y - y1) * (y - y2) < 0).length + 1;
  const shortfall = arrived ? (flight.lost ? 0.4 : 0) : 0.3;
  const share = 1 - shortfall / lanes;
  const to = { x: x(end), y: round(y1 + (y2 - y1) * share) };
  return {
    flight,
    form: messageForm(flight.kind),
    from,
    to,
    arrived,
    selected: matchesFlightFilter(flight, filter),
  };
}

interface DrawnFlights {
  readonly flights: readonly FlightLine[];
  readonly bundles: readonly FlightBundle[];
}

/** Under load, merges indistinguishable lines into bundles with a count. */
export function bundleFlights(lines: readonly FlightLine[]): DrawnFlights {
  if (lines.length <= FLIGHTS_MAX) return { flights: lines, bundles: [] };
  const bundles = new Map<
    string,
    { form: MessageForm; from: Point; to: Point; count: number; line: FlightLine }
  >();
  const flights: FlightLine[] = [];
  for (const line of lines) {
    const { flight, form, from, to } = line;
    if (flight.lost || !line.selected) continue;
    const key = `${flight.from}>${flight.to}:${form}:${Math.floor(from.x / BUNDLE_ROOM)}`;
    const bundle = bundles.get(key);
    if (bundle === undefined) bundles.set(key, { form, from, to, count: 1, line });
    else {
      bundle.count++;
      bundle.to = to;
    }
  }
  flights.push(
    ...lines.filter(({ flight, selected }) => flight.lost && selected).slice(-FLIGHTS_MAX),
  );
  const several: FlightBundle[] = [];
  for (const [key, { form, from, to, count, line }] of bundles) {
    if (count === 1) flights.push(line);
    else several.push({ key, kind: line.flight.kind, form, from, to, count });
  }
  return { flights, bundles: several };
}
