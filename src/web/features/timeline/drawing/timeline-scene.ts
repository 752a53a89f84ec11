/**
 * Timeline layout. Virtual time runs left to right, with terms as bands and events as markers.
 * The layout changes only in steps, so that just the playhead is rendered in every frame.
 */

import { ticks as roundTicks } from 'd3';
import { MICROS_PER_SECOND } from '#base/brand.ts';
import type { TimelineItem } from '#protocol/feed.ts';
import type { RelatedTime, RelatedSide } from '#protocol/explain/why.ts';
import { round } from '#web/shared/drawing/point.ts';
import { leaderBands, type Mark, type Term } from '#web/features/timeline/drawing/leader-bands.ts';

export interface TimelineBand {
  readonly term: number;
  readonly leader: string | undefined;
  /** The term's other leaders, if it has several. */
  readonly others?: readonly string[];
  readonly x: number;
  readonly width: number;
  /** Where the term's leader was elected. The band is hatched before this point. */
  readonly leaderX: number | undefined;
  /**
   * Where leadership ended and the band is hatched again, or undefined if it lasted to the end of
   * the band.
   */
  readonly leaderEnd: number | undefined;
}

export interface TimelineMark {
  readonly mark: Mark;
  readonly x: number;
  /** Whether there is space for its label. */
  readonly labeled: boolean;
  /** Whether this is an election that started no band: a failed pre-vote or a lone candidate's. */
  readonly minor: boolean;
}

export interface TimelineScene {
  readonly width: number;
  readonly bands: readonly TimelineBand[];
  readonly marks: readonly TimelineMark[];
  readonly commands: readonly { readonly x: number; readonly label: string }[];
  readonly ticks: readonly { readonly x: number; readonly label: string }[];
  /** Maps virtual time (µs) to px. */
  readonly scale: TimeScale;
  /**
   * Position of the earliest seekable time, or undefined if it is out of view or no history was
   * discarded.
   */
  readonly since: number | undefined;
}

/** A horizontal range, in px. */
export type Extent = readonly [left: number, right: number];

/** The visible time range grows through these lengths, and then moves by `PAGE` at a time. */
const SPAN_MAX = 60 * MICROS_PER_SECOND;
const SPANS = [0.5, 1, 2, 5, 10, 15, 20, 30, 40].map((seconds) => seconds * MICROS_PER_SECOND);
const USUAL_SPAN = 5 * MICROS_PER_SECOND;
const PAGE = 15 * MICROS_PER_SECOND;
/** The layout is recomputed this many times while the playhead crosses the timeline. */
const STEPS = 20;
/** Widths of a marker's label and of half a tick's label, in px. */
const [LABEL_ROOM, TICK_ROOM] = [62, 20];
/** Markers of one kind that are closer than this many px are drawn as one. */
const MARK_GAP = 6;
/** Right padding for the last tick label, in px. */
export const TIMELINE_EDGE = 16;

/** Returns the shortest range to show. Several quick elections are unreadable in the usual one. */
export const leastSpanOf = (timeline: readonly TimelineItem[]): number =>
  timeline.filter((item) => item.type === 'term' && item.leader !== undefined).length > 1
    ? 0
    : USUAL_SPAN;

const spanOf = (head: number, leastSpan = USUAL_SPAN): number =>
  SPANS.find((span) => span >= leastSpan && head <= span - span / STEPS) ?? SPAN_MAX;

/** The inputs of the time axis. Times are in µs. */
export interface TimelineView {
  readonly head: number;
  readonly now: number;
  readonly width: number;
  readonly leastSpan?: number;
}

/**
 * Returns the visible time range: the whole run at first, then the latest minute, or the minute
 * around `now` if that is earlier.
 * @param head end of the run, in µs
 * @param now displayed time, at most `head`
 */
export function timelineDomain(
  head: number,
  now = head,
  leastSpan?: number,
): readonly [number, number] {
  const span = spanOf(head, leastSpan);
  if (span < SPAN_MAX) return [0, span];
  const newest = Math.max(0, Math.ceil((head + span / STEPS) / PAGE) * PAGE - span);
  const from = now >= newest ? newest : Math.max(0, Math.floor(now / PAGE) * PAGE - span / 2);
  return [from, from + span];
}

/** Rounds both times so that they change rarely but still select the same visible range. */
export function coarseTimes(
  head: number,
  now: number,
  leastSpan?: number,
): readonly [head: number, now: number] {
  const step = spanOf(head, leastSpan) / STEPS;
  return [Math.ceil(head / step) * step, Math.floor(now / PAGE) * PAGE];
}

/** Returns the playhead's speed at the end of a run, in px per virtual µs. */
export const playheadSpeed = (head: number, width: number, leastSpan?: number): number =>
  width / spanOf(head, leastSpan);

/** Maps virtual time (µs) to px. */
interface TimeScale {
  (at: number): number;
  readonly invert: (x: number) => number;
  readonly ticks: (count: number) => readonly number[];
}

/** d3's scales would add its color and number formatting to the initial download. */
export const timeScale = ([from, to]: readonly [number, number], width: number): TimeScale =>
  Object.assign((at: number) => ((at - from) / (to - from)) * width, {
    invert: (x: number) => from + (x / width) * (to - from),
    ticks: (count: number) => roundTicks(from, to, count),
  });

export const timelineScale = ({ head, now, width, leastSpan }: TimelineView): TimeScale =>
  timeScale(timelineDomain(head, now, leastSpan), Math.max(1, width - TIMELINE_EDGE));

function bandsOf(
  terms: readonly Term[],
  end: number,
  x: (at: number) => number,
): readonly TimelineBand[] {
  return terms.flatMap((item) => {
    const from = x(item.from);
    const to = x(item.to ?? end);
    const left = Math.max(0, from);
    if (to <= left) return [];
    const leaderX = item.leaderFrom === undefined ? undefined : Math.max(left, x(item.leaderFrom));
    return [
      {
        term: item.term,
        leader: item.leader,
        ...(item.others && { others: item.others }),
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

/** A band that starts within this time (µs) of an election timeout is attributed to it. */
const ELECTION_MAX = 100_000;

const isMinor = ({ kind, at }: Mark, terms: readonly Pick<Term, 'from'>[]): boolean =>
  kind === 'election' && !terms.some(({ from }) => from >= at && from <= at + ELECTION_MAX);

/** The bands already show elections, so their markers need no label. */
const needsLabel = ({ kind }: Mark): boolean => kind !== 'election' && kind !== 'leader';

/** Returns the time labels. If other labels hide most of them, finer ones fill the gaps. */
function ticksOf(
  scale: TimelineScene['scale'],
  width: number,
  isFree: (left: number, right: number) => boolean,
): TimelineScene['ticks'] {
  const freeTicks = (spacing: number): TimelineScene['ticks'] =>
    scale
      .ticks(Math.max(2, Math.floor(width / spacing)))
      .map((at) => ({ x: round(scale(at)), label: `${at / MICROS_PER_SECOND} s` }))
      .filter(({ x }) => isFree(x - TICK_ROOM, x + TICK_ROOM));
  const ticks = [...freeTicks(130)];
  if (ticks.length >= 3) return ticks;
  for (const tick of freeTicks(2 * TICK_ROOM))
    if (ticks.every(({ x }) => Math.abs(x - tick.x) >= 4 * TICK_ROOM)) ticks.push(tick);
  return ticks.sort((a, b) => a.x - b.x);
}

/**
 * Lays out the timeline, `width` px wide.
 * @param now displayed time (µs)
 * @param head end of the run (µs), if an earlier time is displayed
 * @param since earliest seekable time (µs)
 * @param taken parts of the axis that bookmarks and branches occupy
 * @param scale the visible time range, if it does not follow the run as it grows
 */
export function timelineScene(
  timeline: readonly TimelineItem[],
  now: number,
  width: number,
  head = now,
  since = 0,
  taken: readonly Extent[] = [],
  scale = timelineScale({ head, now, width, leastSpan: leastSpanOf(timeline) }),
): TimelineScene {
  const events = timeline.filter((item) => item.type === 'mark').sort((a, b) => a.at - b.at);
  const everyTerm = timeline.filter((item) => item.type === 'term').sort((a, b) => a.from - b.from);
  const terms = leaderBands(everyTerm, events);
  // While the old leader is up, the winner's band starts well after its election did.
  const notable = [...terms, ...everyTerm.filter(({ leader }) => leader !== undefined)];
  const marks: TimelineMark[] = [];
  const commands: { x: number; label: string }[] = [];
  const labels = [...taken];
  const isFree = (left: number, right: number): boolean =>
    labels.every(([from, to]) => right <= from || left >= to);
  const lastX = new Map<string, number>();
  for (const mark of events) {
    const x = round(scale(mark.at));
    if (x < 0 || x > width || mark.at > head) continue;
    const minor = isMinor(mark, notable);
    const kind = minor ? 'minor' : mark.kind;
    if (x - (lastX.get(kind) ?? -Infinity) < MARK_GAP) continue;
    lastX.set(kind, x);
    if (mark.kind === 'command') {
      commands.push({ x, label: mark.label });
      continue;
    }
    const labeled = needsLabel(mark) && x + LABEL_ROOM <= width && isFree(x, x + LABEL_ROOM);
    if (labeled) labels.push([x, x + LABEL_ROOM]);
    marks.push({ mark, x, labeled, minor });
  }
  return {
    width,
    bands: bandsOf(terms, head, (at) => Math.min(width, scale(at))),
    marks,
    commands,
    ticks: ticksOf(scale, width, isFree),
    scale,
    since: since > 0 && scale(since) > 0 ? round(scale(since)) : undefined,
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
  { scale, width }: Pick<TimelineScene, 'scale' | 'width'>,
): readonly TimelineHighlight[] {
  const lit = new Map<string, TimelineHighlight>();
  for (const { at, side } of instants) {
    const x = Math.round(scale(at) * 2) / 2;
    if (x >= 0 && x <= width) lit.set(`${side} ${x}`, { x, side });
  }
  return [...lit.values()];
}
