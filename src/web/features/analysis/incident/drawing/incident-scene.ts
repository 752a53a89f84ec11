/** Layout of an incident as lanes, showing each term's leader and each member's events. */

import type { EventKind, Incident, IncidentEvent, RoleSpan } from '#analysis/incident/incident.ts';
import {
  incidentAxis,
  type IncidentGap,
} from '#web/features/analysis/incident/drawing/incident-axis.ts';
import { round } from '#web/shared/drawing/point.ts';

export const INCIDENT = { terms: 22, lane: 46, mark: 18, ticks: 24, right: 36 } as const;

export interface IncidentSpan {
  readonly x: number;
  readonly width: number;
  readonly role: RoleSpan['role'];
  readonly term: number;
  readonly isSuggested: boolean;
}

/** `event` is an index into the incident's events. */
export interface IncidentMark {
  readonly x: number;
  readonly what: EventKind;
  readonly isSuggested: boolean;
  readonly event: number;
}

export interface IncidentLane {
  readonly member: string;
  readonly hasLog: boolean;
  readonly y: number;
  readonly spans: readonly IncidentSpan[];
  readonly marks: readonly IncidentMark[];
  /** Uncertainty ranges for events whose time the logs or clocks do not pin down. */
  readonly ranges: readonly {
    readonly x: number;
    readonly width: number;
    readonly event: number;
  }[];
  /** Periods during which the member's disk was slow. */
  readonly slow: readonly {
    readonly x: number;
    readonly width: number;
    readonly isSuggested: boolean;
  }[];
}

export interface IncidentScene {
  readonly width: number;
  readonly height: number;
  readonly left: number;
  readonly terms: readonly {
    readonly term: number;
    readonly leader: string;
    readonly x: number;
    readonly width: number;
  }[];
  readonly lanes: readonly IncidentLane[];
  readonly gaps: readonly IncidentGap[];
  readonly ticks: readonly { readonly x: number; readonly at: number }[];
  /** X position of the selected event. */
  readonly chosen: number | undefined;
}

/** Minimum pixels between time labels. */
const TICK_ROOM = 84;

/** Leadership is already drawn as a band, so it needs no mark. */
const isMarked = ({ what }: IncidentEvent): boolean => what !== 'leader';

/** Lays out a lane's marks without overlap. */
function marksOf(
  member: string,
  events: readonly IncidentEvent[],
  x: (at: number) => number,
): readonly IncidentMark[] {
  let least = -Infinity;
  return events.flatMap((event, at) => {
    if (event.member !== member || !isMarked(event)) return [];
    const place = Math.max(x(event.at), least);
    least = place + INCIDENT.mark;
    return [{ x: place, what: event.what, isSuggested: event.isSuggested, event: at }];
  });
}

/**
 * Computes uncertainty ranges from the most accurate clock that reported each event. Ranges
 * narrower than the mark are omitted.
 */
function rangesOf(
  member: string,
  { events, clocks }: Incident,
  x: (at: number) => number,
): IncidentLane['ranges'] {
  return events.flatMap((event, at) => {
    if (event.member !== member || !isMarked(event)) return [];
    const doubts = clocks.flatMap((clock) =>
      event.toldBy.includes(clock.member) ? (clock.doubt ?? []) : [],
    );
    const doubt = doubts.length === 0 ? 0 : Math.min(...doubts);
    // We know when a member was reachable again, however much earlier the network healed.
    const [from, to] = [
      x((event.what === 'heal' ? event.at : event.from) - doubt),
      x(event.to + doubt),
    ];
    return to - from > INCIDENT.mark ? [{ x: from, width: round(to - from), event: at }] : [];
  });
}

/**
 * @param left Pixels reserved for names.
 * @param width Available width in pixels.
 * @param chosen Index of the selected event.
 */
export function incidentScene(
  incident: Incident,
  left: number,
  width: number,
  chosen?: number,
): IncidentScene {
  const { events, lanes, elections, from, to } = incident;
  const instants = [
    from,
    to,
    ...events.flatMap(({ at, until }) => [at, until ?? at]),
    ...elections.map((one) => one.from),
  ];
  const known = instants.filter((at) => at >= from && at <= to);
  const axis = incidentAxis(known, left, width - INCIDENT.right);
  const { x } = axis;
  const leaders = events.filter(({ what }) => what === 'leader');
  const end = x(to);
  const ticks: { x: number; at: number }[] = [];
  for (const at of known.toSorted((a, b) => a - b))
    if (x(at) - (ticks.at(-1)?.x ?? -Infinity) >= TICK_ROOM) ticks.push({ x: x(at), at });
  const event = chosen === undefined ? undefined : events[chosen];
  return {
    width: axis.width + INCIDENT.right,
    height: INCIDENT.terms + lanes.length * INCIDENT.lane + INCIDENT.ticks,
    left,
    terms: leaders.map(({ at, term = 0, member }, index) => ({
      term,
      leader: member,
      x: x(at),
      width: (leaders[index + 1] === undefined ? end : x(leaders[index + 1]?.at ?? to)) - x(at),
    })),
    lanes: lanes.map(({ member, hasLog, spans }, index) => ({
      member,
      hasLog,
      y: INCIDENT.terms + (index + 0.5) * INCIDENT.lane,
      spans: spans.map((span) => ({
        x: x(span.from),
        width: Math.max(1, x(span.to) - x(span.from)),
        role: span.role,
        term: span.term,
        isSuggested: span.isSuggested,
      })),
      marks: marksOf(member, events, x),
      ranges: rangesOf(member, incident, x),
      slow: events
        .filter((one) => one.what === 'disk-slow' && one.member === member)
        .map(({ at, until = at, isSuggested }) => ({
          x: x(at),
          width: Math.max(3, x(Math.min(until, to)) - x(at)),
          isSuggested,
        })),
    })),
    gaps: axis.gaps,
    ticks,
    chosen: event === undefined ? undefined : x(event.at),
  };
}
