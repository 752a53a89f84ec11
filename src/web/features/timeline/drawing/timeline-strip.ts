/**
 * Layout of the strip below the timeline, with bookmarks as flags and other branches as lines from
 * their fork points.
 */

import { scaleLinear } from 'd3';
import type { BookmarkView, BranchView } from '#protocol/controller.ts';
import { round } from '#web/shared/drawing/point.ts';
import { TIMELINE_EDGE, timelineDomain } from '#web/features/timeline/drawing/timeline-scene.ts';

export interface StripFlag {
  readonly bookmark: BookmarkView;
  readonly x: number;
  /** Whether the name fits. */
  readonly named: boolean;
}

export interface StripBranch {
  readonly branch: BranchView;
  /** X range from the fork point (or the left edge) to the branch's head. */
  readonly from: number;
  readonly to: number;
  readonly y: number;
  /**
   * Whether the branch forked from a different branch than the current one, or before the visible
   * range. Such branches are drawn dotted.
   */
  readonly indirect: boolean;
}

export interface TimelineStrip {
  readonly width: number;
  readonly height: number;
  readonly flags: readonly StripFlag[];
  readonly branches: readonly StripBranch[];
  /** Number of branches that did not fit. */
  readonly more: number;
}

/** Row height in px, and maximum number of branch rows. */
export const STRIP = { row: 18, rows: 3 } as const;
const NAME_ROOM = 92;

/**
 * @param head end of the run, in µs
 * @param now displayed time
 */
export function timelineStrip(
  branches: readonly BranchView[],
  bookmarks: readonly BookmarkView[],
  { head, now, width }: { readonly head: number; readonly now: number; readonly width: number },
): TimelineStrip {
  const scale = scaleLinear(
    [...timelineDomain(head, now)],
    [0, Math.max(1, width - TIMELINE_EDGE)],
  );
  const inside = (at: number): number => round(Math.max(0, Math.min(width, scale(at))));
  let free = -Infinity;
  const flags = bookmarks
    .filter(({ here, at }) => here && scale(at) >= 0 && scale(at) <= width)
    .map((bookmark): StripFlag => {
      const x = inside(bookmark.at);
      const named = x >= free && x + NAME_ROOM <= width + 20;
      if (named) free = x + NAME_ROOM;
      return { bookmark, x, named };
    });
  const current = branches.find((branch) => branch.current);
  const others = branches.filter((branch) => branch !== current).toSorted((a, b) => b.id - a.id);
  const top = flags.length === 0 ? 0 : STRIP.row;
  const shown = others.slice(0, STRIP.rows).map((branch, at): StripBranch => {
    // The parent branch continues from the point where the current branch forked.
    const isAncestor = current?.parent === branch.id;
    const leaves = isAncestor ? current.forkedAt : branch.forkedAt;
    const indirect = (!isAncestor && branch.parent !== current?.id) || scale(leaves) < 0;
    return {
      branch,
      from: inside(leaves),
      to: inside(Math.max(leaves, branch.head)),
      y: top + at * STRIP.row + STRIP.row / 2,
      indirect,
    };
  });
  const rows = shown.length + (flags.length === 0 ? 0 : 1);
  return {
    width,
    height: rows * STRIP.row,
    flags,
    branches: shown,
    more: others.length - shown.length,
  };
}
