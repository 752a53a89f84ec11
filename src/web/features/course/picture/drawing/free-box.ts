import { cross, range } from 'd3';
import type { Point } from '#web/shared/drawing/point.ts';
import { boxAt, isFree, type Space } from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import type { Box } from '#web/features/cluster/drawing/cluster-view-shape.ts';

/** Offsets in pixels, nearest first. Labels are wide, so a sideways move counts for less. */
const OFFSETS = cross(range(-120, 121, 8), range(-72, 73, 6), (x, y) => ({ x, y })).sort(
  (a, b) => Math.hypot(a.x / 2, a.y) - Math.hypot(b.x / 2, b.y),
);

/** Returns the free box whose center is closest to `near`, or undefined if none is close. */
export function freeBoxNear(
  near: Point,
  { width, height }: { readonly width: number; readonly height: number },
  space: Space,
): Box | undefined {
  for (const { x, y } of OFFSETS) {
    const [left, top] = [near.x + x - width / 2, near.y + y - height / 2];
    const box = boxAt(Math.round(left), Math.round(top), width, height);
    if (isFree(box, space)) return box;
  }
  return undefined;
}
