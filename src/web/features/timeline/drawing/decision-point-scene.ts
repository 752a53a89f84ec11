/**
 * Outcome probability over time, as curves over the timeline. The bottom edge means no replays had
 * the outcome, and the top edge means all did.
 */

import type { DecisionPointResult, ReplayVariant } from '#protocol/explain/decision-point.ts';
import { round, pathThrough } from '#web/shared/drawing/point.ts';
import type { LinePoints } from '#web/features/timeline/drawing/band-label.ts';
import {
  timelineDomain,
  timelineScale,
  type TimelineView,
} from '#web/features/timeline/drawing/timeline-scene.ts';

type Decided = Extract<DecisionPointResult, { readonly type: 'decided' }>;

export interface DecisionPointScene {
  readonly lines: readonly {
    readonly line: ReplayVariant;
    readonly path: string;
    readonly points: LinePoints;
  }[];
  /** Decision points, at the top of each steep rise. */
  readonly steps: readonly { readonly at: number; readonly x: number; readonly y: number }[];
}

/** @param rows top and bottom of the timeline's bands, in px */
export function decisionPointScene(
  { curves, steps }: Decided,
  view: TimelineView,
  rows: readonly [top: number, bottom: number],
): DecisionPointScene {
  const scale = timelineScale(view);
  const [from, to] = timelineDomain(view.head, view.now, view.leastSpan);
  const x = (at: number): number => scale(Math.max(from, Math.min(at, to)));
  const y = (share: number): number => rows[1] * (1 - share) + rows[0] * share;
  return {
    lines: curves.map(({ line: name, points }) => {
      // Keep only the nearest offscreen point on each side.
      const seen = points.filter(
        (_, i) => (points[i + 1]?.at ?? Infinity) >= from && (points[i - 1]?.at ?? -Infinity) <= to,
      );
      return {
        line: name,
        path: pathThrough(seen.map(({ at, yes, of }) => ({ x: x(at), y: y(yes / of) }))),
        points: seen.map(({ at, yes, of }) => [x(at), y(yes / of)] as const),
      };
    }),
    steps: steps
      .filter(({ at }) => at >= from && at <= to)
      .map((step) => ({ at: step.at, x: round(x(step.at)), y: round(y(step.to)) })),
  };
}
