/**
 * Timeline layout. Virtual time runs left to right, with terms as bands, events as markers and the
 * current time as the playhead.
 */

import { scaleLinear } from 'd3';
import type { TimelineItem } from '#protocol/feed.ts';
import type { RelatedTime, RelatedSide } from '#protocol/explain/why.ts';
import { round } from '#web/shared/drawing/point.ts';

type Mark = Extract<TimelineItem, { readonly type: 'mark' }>;

export interface TimelineBand {
  readonly term: number;
  readonly leader: string | undefined;
  readonly x: number;
  readonly width: number;
  /** Where the term's leader was elected. The band is pale before this point. */
  readonly leaderX: number | undefined;
  /**
   * Where leadership ended and the band turns pale again, or undefined if it lasted to the end of
   * the band.
   */
  readonly leaderEnd: number | undefined;
}

export interface TimelineMark {
  readonly mark: Mark;
  readonly x: number;
  /** Side of the marker that has space for its label, if any. */
  readonly label: 'left' | 'right' | undefined;
  /** Whether this is an election whose pre-vote failed, so no term started. */
  readonly minor: boolean;
  /** Whether the marker is after the displayed time. */
  readonly later: boolean;
}

export interface TimelineScene {
  readonly width: number;
  readonly bands: readonly TimelineBand[];
  readonly marks: readonly TimelineMark[];
  readonly commands: readonly {
    readonly x: number;
    readonly label: string;
    readonly later: boolean;
  }[];
  readonly ticks: readonly { readonly x: number; readonly label: string }[];
  readonly playhead: number;
  /** Position of the end of the run. It is right of the playhead while viewing the past. */
  readonly head: number;
  /**
   * Position of the earliest seekable time, or undefined if it is out of view or no history was
   * discarded.
   */
  readonly since: number | undefined;
}

/** Minimum and maximum visible time range, in µs. */
const SPAN_MIN = 5_000_000;
const SPAN_MAX = 60_000_000;
const LABEL_ROOM = 62;
/** Right padding for the last tick label, in px. */
export const TIMELINE_EDGE = 26;

/**
 * Returns the visible time range: the whole run at first, then the latest minute, or the minute
 * around `now` if that is earlier.
 * @param head end of the run, in µs
 * @param now displayed time, at most `head`
 */
export function timelineDomain(head: number, now = head): readonly [number, number] {
  const span = Math.min(SPAN_MAX, Math.max(SPAN_MIN, head * 1.12));
  const newest = Math.max(span, head + span * 0.06);
  if (now >= newest - span) return [newest - span, newest];
  const from = Math.max(0, now - span / 2);
  return [from, from + span];
}

/** Returns the time (µs) at `x` px from the timeline's left edge, clamped to the run. */
export function timelineTimeAt(x: number, head: number, now: number, width: number): number {
  const scale = scaleLinear(
    [...timelineDomain(head, now)],
    [0, Math.max(1, width - TIMELINE_EDGE)],
  );
  return Math.round(Math.min(head, Math.max(0, scale.invert(x))));
}

function bandsOf(
  timeline: readonly TimelineItem[],
  now: number,
  x: (at: number) => number,
): readonly TimelineBand[] {
  const terms = timeline.filter((item) => item.type === 'term').sort((a, b) => a.from - b.from);
  return terms.flatMap((item, at) => {
    const from = x(item.from);
    const to = x(terms[at + 1]?.from ?? now);
    if (to <= 0) return [];
    const left = Math.max(0, from);
    const leaderX = item.leaderFrom === undefined ? undefined : Math.max(left, x(item.leaderFrom));
    return [
      {
        term: item.term,
        leader: item.leader,
        x: round(left),
        width: round(Math.max(0, to - left)),
        leaderX: leaderX === undefined ? undefined : round(leaderX),
        leaderEnd:
          item.leaderTo === undefined || x(item.leaderTo) >= to
            ? undefined
            : round(Math.max(left, x(item.leaderTo))),
      },
    ];
  });
}

/**
 * A new term starting within this time (µs) of an election timeout is attributed to that election.
 */
const ELECTION_MAX = 100_000;

function isMinor(mark: Mark, timeline: readonly TimelineItem[]): boolean {
  if (mark.kind !== 'election') return false;
  return !timeline.some(
    (item) => item.type === 'term' && item.from >= mark.at && item.from <= mark.at + ELECTION_MAX,
  );
}

/**
 * Lays out the timeline at `now` (µs), `width` px wide.
 * @param head end of the run (µs), if an earlier time is displayed
 * @param since earliest seekable time (µs)
 */
export function timelineScene(
  timeline: readonly TimelineItem[],
  now: number,
  width: number,
  head = now,
  since = 0,
): TimelineScene {
  const end = Math.max(now, head);
  const domain = timelineDomain(end, now);
  const scale = scaleLinear([...domain], [0, Math.max(1, width - TIMELINE_EDGE)]);
  const marks: TimelineMark[] = [];
  const commands: { x: number; label: string; later: boolean }[] = [];
  let free = -LABEL_ROOM;
  for (const item of timeline.filter((each) => each.type === 'mark').sort((a, b) => a.at - b.at)) {
    const x = scale(item.at);
    if (x < 0 || x > width || item.at > end) continue;
    const later = item.at > now;
    if (item.kind === 'command') {
      commands.push({ x: round(x), label: item.label, later });
      continue;
    }
    if (isMinor(item, timeline)) {
      marks.push({ mark: item, x: round(x), label: undefined, minor: true, later });
      continue;
    }
    const right = x + LABEL_ROOM < Math.min(width, scale(end));
    const label = right
      ? x >= free
        ? 'right'
        : undefined
      : x - LABEL_ROOM >= Math.max(0, free)
        ? 'left'
        : undefined;
    if (label !== undefined) free = right ? x + LABEL_ROOM : x;
    marks.push({ mark: item, x: round(x), label, minor: false, later });
  }
  const ticks = scale
    .ticks(Math.max(2, Math.floor(width / 130)))
    .map((at) => ({ x: round(scale(at)), label: `${Number((at / 1_000_000).toFixed(2))} s` }));
  const begins = since > 0 && scale(since) > 0 ? round(scale(since)) : undefined;
  const [playhead, last] = [round(scale(now)), round(scale(end))];
  return {
    width,
    bands: bandsOf(timeline, end, scale),
    marks,
    commands,
    ticks,
    playhead,
    head: last,
    since: begins,
  };
}

/** A highlighted time, positioned in px. */
export interface TimelineHighlight {
  readonly x: number;
  readonly side: RelatedSide;
}

/**
 * Positions highlighted times on the timeline. Keeps one per half pixel and side, and drops those
 * out of view.
 */
export function timelineHighlights(
  instants: readonly RelatedTime[],
  head: number,
  now: number,
  width: number,
): readonly TimelineHighlight[] {
  const scale = scaleLinear(
    [...timelineDomain(head, now)],
    [0, Math.max(1, width - TIMELINE_EDGE)],
  );
  const lit = new Map<string, TimelineHighlight>();
  for (const { at, side } of instants) {
    const x = Math.round(scale(at) * 2) / 2;
    if (x >= 0 && x <= width) lit.set(`${side} ${x}`, { x, side });
  }
  return [...lit.values()];
}
