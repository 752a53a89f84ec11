/** Places the labels of partition lines, clear of members, clients and each other. */

import { cross, least } from 'd3';
import { curvePoint, type CutCurve } from '#web/features/cluster/drawing/cut-path.ts';
import { rounded } from '#web/shared/drawing/point.ts';
import {
  isFree,
  occupy,
  textBox,
  textWidth,
  type Space,
} from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import type { Box, LabelPlace } from '#web/features/cluster/drawing/cluster-view-shape.ts';

/** One partition line. */
export interface CutShape {
  readonly path: string;
  readonly curve: CutCurve;
  /** Undefined if there is no room anywhere along the line. */
  readonly label: (LabelPlace & { readonly box: Box }) | undefined;
}

/** Positions along a line to try. The ends come first, because links cross the middle. */
const ALONG = [1, 0, 0.9, 0.1, 0.8, 0.2, 0.7, 0.3, 0.6, 0.4, 0.5];
/** Vertical offsets to try, in pixels. */
const DROPS = [0, -14, 14, -28, 28];
const MARGIN = 6;

/** Gives each curve a label that reads `text`, in a font of `size` pixels. */
export function labelCuts(
  curves: readonly CutCurve[],
  text: string,
  size: number,
  space: Space,
): readonly CutShape[] {
  const half = textWidth(text, size) / 2 + MARGIN;
  let rest = space;
  return curves.map((curve) => {
    const { from, control, to } = curve;
    const places = ALONG.flatMap((along, rank) => {
      const { x, y } = curvePoint(curve, along);
      const outward = x >= curvePoint(curve, 0.5).x ? 1 : -1;
      return cross([outward, -outward, 0], DROPS, (side, drop) => {
        const at = rounded({ x: x + side * half, y: y + size / 3 + drop });
        const place = { ...at, anchor: 'middle' as const };
        const { left, top, right, bottom } = textBox(place, text, size);
        const box = { left: left - 3, top: top - 2, right: right + 3, bottom: bottom + 2 };
        const cost = rank + Math.abs(drop) / 10 + (side === outward ? 0 : 4);
        return { label: { ...place, box }, cost };
      });
    });
    const free = places.filter(({ label }) => isFree(label.box, rest));
    const label = least(free, ({ cost }) => cost)?.label;
    if (label !== undefined) rest = occupy(rest, [label.box]);
    return { curve, label, path: `M${from.x} ${from.y}Q${control.x} ${control.y} ${to.x} ${to.y}` };
  });
}
