/** Places a menu near its opener, where it hides the least. Lengths are in pixels. */

import { cross, least, sum } from 'd3';
import { assertDefined } from '#base/assert.ts';
import {
  boxAt,
  clamp,
  grow,
  heightOf,
  overlap,
  widthOf,
  type Space,
} from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import type { Box } from '#web/features/cluster/drawing/cluster-view-shape.ts';

type Size = Pick<Space, 'width' | 'height'>;

export interface Surroundings {
  readonly viewport: Size;
  readonly opener: Box;
  /** The members that the menu is about, with their labels. */
  readonly concerned: readonly Box[];
  /** Whatever else is better left visible. */
  readonly others: readonly Box[];
}

const GAP = 8;
/** A long menu may scroll at one of these heights. */
const HEIGHTS = [Infinity, 400, 300, 220];
/** The distance from the opener that is as bad as hiding a box, or all of the menu's content. */
const COST = { concerned: 5000, other: 60, content: 2000 } as const;

export function placeMenu(size: Size, { viewport, opener, concerned, others }: Surroundings): Box {
  const { width } = size;
  const [x, y] = [opener.left + widthOf(opener) / 2, opener.top + heightOf(opener) / 2];
  const needed = [opener, ...concerned];
  const edges = [...needed, ...others].map((box) => grow(box, GAP));
  const heights = new Set(
    HEIGHTS.map((limit) => Math.min(limit, size.height, viewport.height - 2 * GAP)),
  );
  const candidates = [...heights].flatMap((height) =>
    cross(
      [x - width / 2, ...edges.flatMap(({ left, right }) => [right, left - width])],
      [y - height / 2, ...edges.flatMap(({ top, bottom }) => [bottom, top - height])],
      (left, top) =>
        boxAt(
          clamp(left, GAP, viewport.width - width - GAP),
          clamp(top, GAP, viewport.height - height - GAP),
          width,
          height,
        ),
    ),
  );
  const costOf = (box: Box): number =>
    sum(needed, (each) => (overlap(box, each) ? COST.concerned : 0)) +
    sum(others, (each) => (overlap(box, each) ? COST.other : 0)) +
    COST.content * (1 - heightOf(box) / size.height) +
    Math.hypot(box.left + width / 2 - x, box.top + heightOf(box) / 2 - y);
  return assertDefined(least(candidates, costOf), 'a place for the menu');
}
