/** Places a partition's label near an end of its line, clear of members, names and clients. */

import type { ClientShape } from '#web/features/cluster/drawing/client-layout.ts';
import type { CutShape } from '#web/features/cluster/drawing/cut-line.ts';
import { overlapsLabel } from '#web/features/cluster/drawing/member-label.ts';
import { round } from '#web/shared/drawing/point.ts';
import type { RingLayout } from '#web/features/cluster/drawing/ring-layout.ts';
import {
  crownBox,
  discBox,
  overlap,
  CLUSTER_VIEW_TYPE,
  textBox,
  touchesDisc,
} from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import { RING_GAP, type MemberShape } from '#web/features/cluster/drawing/cluster-view-shape.ts';

/** Step size for moving a label away from the end of its line, in pixels. */
const WORD_SHIFT = 18;
/** Keeps the whole label inside the view, in pixels. */
const EDGE_MARGIN = 42;

/** Moves the label to the first free position near either end. */
export function placeCutLabel(
  cut: CutShape,
  shapes: readonly MemberShape[],
  clients: readonly ClientShape[],
  ring: RingLayout,
): CutShape {
  const isFree = (label: CutShape['label']): boolean => {
    const box = textBox(label, 'split', CLUSTER_VIEW_TYPE.bare.line);
    const ofClients = clients.flatMap(({ place, label }) => [
      discBox(place, 12),
      textBox(label, 'you', CLUSTER_VIEW_TYPE.page.name),
    ]);
    return (
      !ofClients.some((other) => overlap(box, other)) &&
      shapes.every(
        (shape) =>
          !touchesDisc(box, shape.place, shape.radius + RING_GAP) &&
          !overlapsLabel(box, shape, ring.crowded) &&
          !overlap(
            box,
            crownBox({ x: shape.place.x + shape.crown.x, y: shape.place.y + shape.crown.y }),
          ),
      )
    );
  };
  const ends = [cut.label, cut.otherLabel];
  const places = [0, 1, 2].flatMap((out) =>
    [0, -1, 1, -2, 2].flatMap((down) =>
      ends.map((end) => ({
        ...end,
        x: round(
          Math.min(
            Math.max(end.x + (end.anchor === 'end' ? -out : out) * WORD_SHIFT, EDGE_MARGIN),
            ring.width - EDGE_MARGIN,
          ),
        ),
        y: round(Math.min(Math.max(16, end.y + down * WORD_SHIFT), ring.height - 6)),
      })),
    ),
  );
  return { ...cut, label: places.find(isFree) ?? cut.label };
}
