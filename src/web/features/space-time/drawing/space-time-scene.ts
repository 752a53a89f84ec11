/**
 * Layout of the space-time diagram. Each member and client has a lane, time runs left to right, and
 * messages are lines between lanes.
 */

import type { MessageView } from '#protocol/frame.ts';
import type { SpaceTimeData } from '#protocol/space-time.ts';
import { round } from '#web/shared/drawing/point.ts';
import {
  bundleFlights,
  flightLineOf,
  type FlightBundle,
  type FlightFilter,
  type FlightLine,
} from '#web/features/space-time/drawing/space-time-flights.ts';
import { laneOf, type SpaceTimeLane } from '#web/features/space-time/drawing/space-time-lanes.ts';
import {
  mergeTimeRanges,
  spaceTimeScale,
  timeAxis,
  type IdleGap,
  type SpaceTimeScale,
  type AxisTimeRange,
  type TimeAxis,
} from '#web/features/space-time/drawing/space-time-scale.ts';

/** A term, starting when its leader was elected. */
export interface TermBand {
  readonly term: number;
  readonly leader: string;
  readonly x: number;
  readonly width: number;
}

export interface SpaceTimeScene {
  readonly width: number;
  readonly height: number;
  readonly left: number;
  readonly lanes: readonly SpaceTimeLane[];
  readonly gaps: readonly IdleGap[];
  readonly terms: readonly TermBand[];
  /**
   * Whether term labels fit below the last lane. If not, the lane labels carry the same
   * information.
   */
  readonly hasTermWords: boolean;
  readonly flights: readonly FlightLine[];
  readonly bundles: readonly FlightBundle[];
  readonly ticks: readonly { readonly x: number; readonly at: number }[];
  /** X coordinate of the current time, or undefined if it is out of view. */
  readonly now: number | undefined;
  /** Where the history begins, if that is in view and later than the start of the run. */
  readonly start: { readonly x: number; readonly at: number } | undefined;
  readonly domain: AxisTimeRange;
  readonly scale: SpaceTimeScale;
}

export interface SpaceTimeView {
  /** Displayed time, in µs. */
  readonly now: number;
  /** Visible axis time, in µs. */
  readonly span: number;
  /** Axis time at the right edge, or undefined to follow the current time. */
  readonly end: number | undefined;
  readonly filter: FlightFilter;
  readonly width: number;
  readonly height: number;
}

export const SPACE_TIME_LEFT = 92;
export const SPACE_TIME_RIGHT = 22;
const TOP = 26;
const BOTTOM = 30;
/** Minimum lane spacing (px) at which the bands and labels of neighbors stay apart. */
const MIN_PITCH = 24;
/** Further lanes add no height, or many clients would push the members far out of view. */
const MAX_SPACED_LANES = 20;
/** Minimum lane spacing (px) at which term labels clear the last lane. */
const TERM_WORDS_PITCH = 42;
/** Minimum distance between axis labels, in px. */
const TICK_ROOM = 74;
const isQuiet = (kind: MessageView['kind']): boolean =>
  kind === 'heartbeat' || kind === 'heartbeat-ack';

/** Returns the active periods to draw to scale. Heartbeats do not count as activity. */
function activePeriods(history: SpaceTimeData, now: number): readonly AxisTimeRange[] {
  return [
    ...history.flights
      .filter(({ kind }) => !isQuiet(kind))
      .map((flight) => ({ from: flight.sentAt, to: Math.min(now, flight.endedAt ?? now) })),
    ...history.roles.map(({ at }) => ({ from: at, to: at })),
    ...history.lives.map(({ at }) => ({ from: at, to: at })),
    { from: now, to: now },
  ].filter(({ from, to }) => from <= now && to >= from);
}

/** Builds the time axis for the history up to `now`. */
export function axisOf(history: SpaceTimeData, now: number): TimeAxis {
  return timeAxis(
    mergeTimeRanges(activePeriods(history, now)).map(({ from, to }) => ({
      from: history.since <= to ? Math.max(from, history.since) : from,
      to: Math.min(to, Math.max(now, from)),
    })),
  );
}

/** Returns the height that keeps the lanes apart, in px. */
export const minDiagramHeight = ({ clients, members }: SpaceTimeData): number =>
  TOP + MIN_PITCH * Math.min(clients.length + members.length, MAX_SPACED_LANES) + BOTTOM;

/** Lays out the history up to the displayed time. */
export function spaceTimeScene(
  history: SpaceTimeData,
  view: SpaceTimeView,
  axis = axisOf(history, view.now),
): SpaceTimeScene {
  const { now, width, height } = view;
  const { since } = history;
  const end = Math.min(view.end ?? axis.length, axis.length);
  const scale = spaceTimeScale(
    axis,
    view.span,
    end,
    SPACE_TIME_LEFT,
    Math.max(SPACE_TIME_LEFT + 50, width - SPACE_TIME_RIGHT),
  );
  const { x, gaps, domain } = scale;
  const names = [
    ...history.clients.map((name) => ({ name, isClient: true })),
    ...history.members.map((name) => ({ name, isClient: false })),
  ];
  const pitch = (height - TOP - BOTTOM) / Math.max(1, names.length);
  const yOf = new Map(names.map(({ name }, i) => [name, round(TOP + pitch * (i + 0.5))]));
  const lanes = names.map(({ name, isClient }) =>
    laneOf({ name, isClient, y: yOf.get(name) ?? 0 }, history, now, scale),
  );
  const lines = history.flights.flatMap(
    (flight) => flightLineOf(flight, view, domain, x, yOf) ?? [],
  );
  return {
    width,
    height,
    left: SPACE_TIME_LEFT,
    lanes,
    gaps,
    terms: termsOf(history, x, domain),
    hasTermWords: pitch >= TERM_WORDS_PITCH,
    ...bundleFlights(lines),
    ticks: ticksOf(axis, scale, width),
    now: now <= domain.to + 1 ? x(now) : undefined,
    start:
      since > 0 && since >= domain.from && since <= domain.to
        ? { x: x(since), at: since }
        : undefined,
    domain,
    scale,
  };
}

function termsOf(
  history: SpaceTimeData,
  x: (at: number) => number,
  domain: AxisTimeRange,
): readonly TermBand[] {
  const leaderships = history.roles
    .filter(({ role, at }) => role === 'leader' && at <= domain.to)
    .toSorted((a, b) => a.at - b.at);
  const newest = leaderships.filter(({ term }, at) =>
    leaderships.slice(0, at).every((earlier) => earlier.term < term),
  );
  return newest.flatMap(({ lane, at, term }, i) => {
    const [from, to] = [
      Math.max(at, domain.from),
      Math.min(newest[i + 1]?.at ?? Infinity, domain.to),
    ];
    return to <= from ? [] : [{ term, leader: lane, x: x(from), width: round(x(to) - x(from)) }];
  });
}

function ticksOf(
  axis: TimeAxis,
  scale: SpaceTimeScale,
  width: number,
): readonly { readonly x: number; readonly at: number }[] {
  const ticks: { x: number; at: number }[] = [];
  const starts = [scale.domain.from, ...axis.gaps.map(({ to }) => to)].filter(
    (at) => at >= scale.domain.from && at <= scale.domain.to,
  );
  for (const at of starts) {
    const x = scale.x(at);
    if (
      x >= SPACE_TIME_LEFT - 1 &&
      x <= width - 40 &&
      x - (ticks.at(-1)?.x ?? -Infinity) >= TICK_ROOM
    )
      ticks.push({ x, at });
  }
  // Add evenly spaced ticks to a long period without gaps.
  const last = ticks.at(-1);
  for (
    let x = (last?.x ?? SPACE_TIME_LEFT) + 2 * TICK_ROOM;
    x < width - TICK_ROOM;
    x += 2 * TICK_ROOM
  ) {
    const at = scale.instant(x);
    // The axis has already ended because there is little or no history.
    if (at <= (ticks.at(-1)?.at ?? -1)) break;
    ticks.push({ x: round(x), at });
  }
  return ticks;
}
