/** Positions a member's name, status lines and crown to avoid overlaps. */

import type { MemberView } from '#protocol/frame.ts';
import { round, type Point } from '#web/shared/drawing/point.ts';
import { ringAngle, type RingLayout } from '#web/features/cluster/drawing/ring-layout.ts';
import {
  crownBox,
  LABEL_LINE,
  overlap,
  CLUSTER_VIEW_TYPE,
  textBox,
  touchesDisc,
  type Box,
} from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import {
  crownAbove,
  RING_GAP,
  type LabelPlace,
  type MemberShape,
} from '#web/features/cluster/drawing/cluster-view-shape.ts';

/** A member on the ring, without labels. */
interface Disc {
  readonly member: MemberView;
  readonly place: Point;
  readonly radius: number;
}

/** A member with its name placed, but not yet its crown. */
export type NamedDisc = Omit<MemberShape, 'crown'>;

/**
 * Pixels that a side label starts above the member's center. Higher members get more, to clear the
 * neighbor below.
 */
const SIDE_RISE = 4;
const SIDE_SPREAD = 12;
/** Baseline offset that centers a name without status lines on its member, in pixels. */
const NAME_SINK = 5;
const TOP_RISE = 24;
/** Pixels from a disc to a name beside it, and to the baseline of one below or above it. */
const BESIDE = 22;
const BELOW = 22;
const ABOVE = 16;
/** A larger font needs a lower baseline. */
const belowOf = (ring: RingLayout): number => (ring.bare ? BELOW + 6 : BELOW);

/**
 * Returns the default label position: beside members at the sides of the ring, and below those at
 * the bottom.
 * @param cutLeft Whether a partition line passes to the left of the top member.
 */
function usualLabel(
  ring: RingLayout,
  place: Point,
  at: number,
  count: number,
  radius: number,
  cutLeft: boolean,
): LabelPlace {
  const angle = ringAngle(at, count);
  const u = Math.sin(angle);
  const v = -Math.cos(angle);
  if (!ring.flat && (count === 1 || v > 0.4))
    return {
      x: place.x,
      y: round(place.y + radius + (ring.crowded ? belowOf(ring) : 28)),
      anchor: 'middle',
    };
  const out = radius + BESIDE;
  if (v < -0.9)
    return {
      x: round(place.x + (cutLeft ? out : -out)),
      y: round(place.y - TOP_RISE),
      anchor: cutLeft ? 'start' : 'end',
    };
  if (ring.compact)
    return {
      x: place.x,
      y: round(place.y + radius + (ring.crowded ? belowOf(ring) : 24)),
      anchor: 'middle',
    };
  return {
    x: round(place.x + (u >= 0 ? 1 : -1) * out),
    // A lone name shifts away from its neighbors in either half. A name with status lines only
    // shifts up.
    y: round(
      place.y +
        (ring.crowded ? NAME_SINK + SIDE_SPREAD * v : SIDE_SPREAD * Math.min(0, v) - SIDE_RISE),
    ),
    anchor: u >= 0 ? 'start' : 'end',
  };
}

/** Returns fallback positions for a lone name: beside the disc, above it, or diagonally offset. */
function otherLabels(ring: RingLayout, { place, radius }: Disc): readonly LabelPlace[] {
  const out = radius + BESIDE - 6;
  const outwards = place.x >= ring.centre.x ? 1 : -1;
  const beside = (side: number, down: number): LabelPlace => ({
    x: round(place.x + side * out),
    y: round(place.y + NAME_SINK + down),
    anchor: side > 0 ? 'start' : 'end',
  });
  const slanted = (side: number, down: number): LabelPlace => ({
    x: round(place.x - side * radius * 0.6),
    y: round(place.y + down),
    anchor: side > 0 ? 'start' : 'end',
  });
  const [below, above] = [radius + belowOf(ring), -radius - ABOVE];
  return [
    ...[0, -8, 8].flatMap((down) => [beside(outwards, down), beside(-outwards, down)]),
    { x: place.x, y: round(place.y + above), anchor: 'middle' },
    ...[below, above].flatMap((down) => [slanted(-outwards, down), slanted(outwards, down)]),
  ];
}

/** Places each member's name. In a crowded ring, each takes the first free position. */
export function placeNames(
  ring: RingLayout,
  discs: readonly Disc[],
  cutLeft: boolean,
): readonly NamedDisc[] {
  const placed: NamedDisc[] = [];
  const type = ring.flat || ring.bare ? CLUSTER_VIEW_TYPE.bare.name : CLUSTER_VIEW_TYPE.page.name;
  discs.forEach((disc, at) => {
    const usual = usualLabel(ring, disc.place, at, discs.length, disc.radius, cutLeft);
    const isFree = (label: LabelPlace): boolean => {
      const box = textBox(label, disc.member.name, type);
      return (
        box.left >= 0 &&
        box.right <= ring.width &&
        discs.every(({ place, radius }) => !touchesDisc(box, place, radius + RING_GAP)) &&
        placed.every((other) => !overlap(box, textBox(other.label, other.member.name, type)))
      );
    };
    const label = ring.crowded ? [usual, ...otherLabels(ring, disc)].find(isFree) : undefined;
    placed.push({ ...disc, label: label ?? usual });
  });
  return placed;
}

/** A status line of typical length. */
const USUAL_LINE = 'no quorum';

/** Returns the boxes of a member's name and, unless the ring is crowded, its two status lines. */
export function labelBoxes({ label, member }: NamedDisc, crowded: boolean): readonly Box[] {
  const type = CLUSTER_VIEW_TYPE.bare;
  const lines = crowded ? [] : [1, 2];
  return [
    textBox(label, member.name, type.name),
    ...lines.map((line) =>
      textBox({ ...label, y: label.y + line * LABEL_LINE }, USUAL_LINE, type.line),
    ),
  ];
}

/** Returns whether a box overlaps a member's label. */
export const overlapsLabel = (box: Box, shape: NamedDisc, crowded: boolean): boolean =>
  labelBoxes(shape, crowded).some((part) => overlap(box, part));

/**
 * Places the crown above the member, or off to the side if another disc or a label is in the way.
 */
export function crownPlace(
  ring: RingLayout,
  shape: NamedDisc,
  others: readonly NamedDisc[],
): Point {
  const foot = shape.radius + 13;
  const above = crownAbove(shape.radius);
  const outwards = shape.place.x >= ring.centre.x ? 1 : -1;
  /** Angle from vertical. Positive is outward. */
  const beside = (degrees: number): Point => {
    const angle = (degrees * Math.PI) / 180;
    return { x: round(outwards * foot * Math.sin(angle)), y: round(-foot * Math.cos(angle)) };
  };
  const isFree = (at: Point): boolean => {
    const box = crownBox({ x: shape.place.x + at.x, y: shape.place.y + at.y });
    return [shape, ...others].every(
      (other) =>
        (other === shape || !touchesDisc(box, other.place, other.radius + RING_GAP)) &&
        !overlapsLabel(box, other, ring.crowded),
    );
  };
  return (
    [above, ...[30, 45, -30, -45, 60, -60, 75, -75, 90, -90].map(beside)].find(isFree) ?? above
  );
}
