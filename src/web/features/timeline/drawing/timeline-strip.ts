/**
 * Layout of the bookmarks and other branches on the timeline's axis. A bookmark is a flag, and a
 * branch is a line that leaves the timeline at its fork point.
 */

import { pairs } from 'd3';
import type { BookmarkView, BranchView } from '#protocol/controller.ts';
import { round } from '#web/shared/drawing/point.ts';
import {
  timelineScale,
  type Extent,
  type TimelineView,
} from '#web/features/timeline/drawing/timeline-scene.ts';

export interface StripFlag {
  readonly bookmark: BookmarkView;
  readonly x: number;
  /** Whether the name fits. */
  readonly named: boolean;
}

export interface StripBranch {
  readonly branch: BranchView;
  /** Position of the fork point, or the left edge. */
  readonly x: number;
  /** Whether the name fits. */
  readonly named: boolean;
  /**
   * Whether the branch forked from a different branch than the current one, or before the visible
   * range. Such branches are drawn dotted.
   */
  readonly indirect: boolean;
}

export interface TimelineStrip {
  readonly width: number;
  readonly flags: readonly StripFlag[];
  readonly branches: readonly StripBranch[];
  /** The parts of the axis that they occupy. */
  readonly taken: readonly Extent[];
}

/** Height of the strip, and the width of an item with and without its name, in px. */
export const STRIP = { height: 16, named: 104, unnamed: 16 } as const;

/** @param namedUntil the time of the last flag that may show its caption, in virtual µs */
export function timelineStrip(
  branches: readonly BranchView[],
  bookmarks: readonly BookmarkView[],
  view: TimelineView,
  namedUntil = Infinity,
): TimelineStrip {
  const { width } = view;
  const scale = timelineScale(view);
  const current = branches.find((branch) => branch.current);
  const flags = bookmarks
    .map((bookmark) => ({ bookmark, x: round(scale(bookmark.at)) }))
    .filter(({ bookmark, x }) => bookmark.here && x >= 0 && x <= width);
  const forks = branches
    .filter((branch) => branch !== current)
    .map((branch) => {
      // The parent branch continues from the point where the current branch forked.
      const isAncestor = current?.parent === branch.id;
      const x = scale(isAncestor ? current.forkedAt : branch.forkedAt);
      const indirect = (!isAncestor && branch.parent !== current?.id) || x < 0;
      return { branch, x: round(Math.max(0, Math.min(width, x))), indirect };
    });
  // Items at the same position move right, so that each one can be clicked.
  const items = [...flags, ...forks].sort((a, b) => a.x - b.x);
  for (const [before, item] of pairs(items)) item.x = Math.max(item.x, before.x + STRIP.unnamed);
  const isNamed = ({ x }: { readonly x: number }): boolean =>
    x + STRIP.named <= (items.find((next) => next.x > x)?.x ?? width + 12);
  const place = <T extends { readonly x: number }>(list: readonly T[]) =>
    list.filter(({ x }) => x <= width).map((item) => ({ ...item, named: isNamed(item) }));
  return {
    width,
    flags: place(flags).map((flag) =>
      flag.bookmark.at > namedUntil ? { ...flag, named: false } : flag,
    ),
    branches: place(forks),
    taken: place(items).map(({ x, named }) => [x, x + (named ? STRIP.named : STRIP.unnamed)]),
  };
}
