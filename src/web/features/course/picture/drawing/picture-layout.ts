/**
 * Positions the members, their labels and the clients of a lesson's picture. The layout does not
 * depend on the members' states, so nothing moves while a step plays.
 */

import { extent, range, scaleLinear } from 'd3';
import { elementAt } from '#base/assert.ts';
import { rounded, type Point } from '#web/shared/drawing/point.ts';
import {
  boxAt,
  crownBox,
  isFree,
  overlap,
  type Space,
} from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import {
  crownAbove,
  type Box,
  type LabelPlace,
} from '#web/features/cluster/drawing/cluster-view-shape.ts';

export interface PictureNeeds {
  readonly members: number;
  readonly clients: number;
  /** Number of lines in a member's label, including its name. */
  readonly lines: number;
  /** Whether the discs contain a value, which needs more room than a term. */
  readonly hasValues: boolean;
}

export interface PictureSlot {
  readonly place: Point;
  readonly radius: number;
  readonly label: Box;
  readonly anchor: LabelPlace['anchor'];
}

export interface ClientSlot {
  readonly box: Box;
  /** The point on the box's edge where its link starts. */
  readonly place: Point;
}

/** Lengths are in pixels before scaling. */
export interface PictureLayout {
  readonly width: number;
  readonly height: number;
  /** Less than 1 if the picture has to shrink to fit. */
  readonly scale: number;
  readonly isCompact: boolean;
  readonly metrics: Metrics;
  readonly slots: readonly PictureSlot[];
  readonly clients: readonly ClientSlot[];
}

/** Font sizes and lengths in pixels. `link` is the shortest visible length of a link. */
const WIDE = {
  name: 15,
  text: 13,
  line: 18,
  label: 136,
  radius: 46,
  link: 48,
  client: { width: 176, height: 76 },
  margin: 14,
};
export type Metrics = typeof WIDE;
const COMPACT: Metrics = {
  name: 14,
  text: 12,
  line: 14,
  label: 98,
  radius: 29,
  link: 22,
  client: { width: 126, height: 48 },
  margin: 2,
};

export const CLIENTS_MAX = 4;
const COMPACT_BELOW = { width: 620, height: 250 } as const;
const RADIUS_MIN = { plain: 21, values: 26 } as const;
/** Distance from a disc to the outside of its highlight, and to the top of its crown. */
export const HALO = 14;
const CROWN = 28;
/** A single member would look lost at the usual size. */
const LONE_RADIUS = 62;
const LABEL_GAP = 4;
/** Labels that are closer than this, one above the other, look like a single label. */
const LABELS_APART = 12;
/** The largest ring. Beyond this size, the eye has to travel too far. */
const RING_MAX = { width: 480, height: 330 } as const;
const SHRINK = 0.95;
const SCALE_MIN = 0.2;

type Side = 'left' | 'right' | 'below';

/** Returns the members' positions on the unit circle, clockwise from the top. */
function unitRing(count: number): readonly Point[] {
  if (count === 2) return [-1, 1].map((x) => ({ x, y: 0 }));
  return range(count).map((at) => {
    const angle = (2 * Math.PI * at) / count;
    return { x: Math.round(1000 * Math.sin(angle)) / 1000, y: -Math.cos(angle) };
  });
}

function sideOf({ x, y }: Point, count: number, isCompact: boolean): Side {
  if (count <= 2) return 'below';
  if (x === 0) return 'right';
  if (count === 3 || (isCompact && count <= 5 && y < 0.5)) return 'below';
  return x < 0 ? 'left' : 'right';
}

/** Returns the boxes of the clients in a row at the top, or in a column on the left. */
function clientSlots(count: number, isRow: boolean, area: Box, { client }: Metrics): ClientSlot[] {
  const [width, height] = [area.right - area.left, area.bottom - area.top];
  return range(count).map((at) => {
    if (isRow) {
      const share = width / count;
      const size = Math.min(share - 4, 1.4 * client.width);
      const x = area.left + (at + 0.5) * share;
      const box = boxAt(x - size / 2, area.top, size, client.height);
      return { box, place: { x, y: box.bottom } };
    }
    // The first clients talk to the members on the left, which the others' links pass above.
    const y = area.bottom - ((at + 0.5) * height) / count;
    const box = boxAt(area.left, y - client.height / 2, client.width, client.height);
    return { box, place: { x: box.right, y } };
  });
}

function memberSlots(
  { members, lines }: PictureNeeds,
  area: Box,
  radius: number,
  metrics: Metrics,
): PictureSlot[] {
  const isCompact = metrics === COMPACT;
  const ring = unitRing(members);
  const reach = radius + HALO;
  const labelHeight = lines * metrics.line;
  const beside = reach + LABEL_GAP + metrics.label;
  const top = area.top + Math.max(radius + CROWN, labelHeight / 2);
  const bottom =
    area.bottom - (members <= 3 ? reach + labelHeight : Math.max(reach, labelHeight / 2));
  const spanY = members <= 2 ? 0 : Math.min(bottom - top, RING_MAX.height);
  const inset = members <= 3 ? Math.max(reach, metrics.label / 2) : isCompact ? reach : beside;
  const flattest =
    members <= 2 || (isCompact && members > 3) ? Infinity : Math.max(230, 2.3 * spanY);
  const spanX = Math.min(area.right - area.left - 2 * inset, RING_MAX.width, flattest);
  const middle = { x: (area.left + area.right) / 2, y: (top + bottom) / 2 };
  const spread = (axis: 'x' | 'y', span: number): ((unit: number) => number) => {
    const [from = 0, to = 0] = extent(ring, (point) => point[axis]);
    return scaleLinear([from, to], [middle[axis] - span / 2, middle[axis] + span / 2]);
  };
  const [toX, toY] = [spread('x', spanX), spread('y', spanY)];
  return ring.map((unit): PictureSlot => {
    const side = sideOf(unit, members, isCompact);
    const y = toY(unit.y);
    if (side === 'below') {
      const x = toX(unit.x);
      const centered = x - metrics.label / 2;
      const left = Math.max(area.left, Math.min(centered, area.right - metrics.label));
      const anchor = left > centered + 1 ? 'start' : left < centered - 1 ? 'end' : 'middle';
      const label = boxAt(left, y + reach, metrics.label, labelHeight);
      return { place: rounded({ x, y }), radius, label, anchor };
    }
    const x = Math.max(area.left + beside, Math.min(toX(unit.x), area.right - beside));
    const left = side === 'left' ? x - beside : x + reach + LABEL_GAP;
    // On a phone, the lowest labels move down, away from the labels of their neighbors.
    const isLow = isCompact && members === 5 && unit.y > 0.5;
    const drop = isLow ? Math.max(0, reach - labelHeight / 2) : 0;
    const label = boxAt(left, y + drop - labelHeight / 2, metrics.label, labelHeight);
    return { place: rounded({ x, y }), radius, label, anchor: side === 'left' ? 'end' : 'start' };
  });
}

/** Returns the space that the members and clients leave for other labels. */
export const spaceOf = ({ width, height, slots, clients }: PictureLayout): Space => ({
  width,
  height,
  discs: slots,
  boxes: [
    ...slots.map(({ label }) => label),
    ...slots.map(({ place, radius }) => crownBox({ place, crown: crownAbove(radius) })),
    ...clients.map(({ box }) => box),
  ],
});

function fits(layout: PictureLayout): boolean {
  const space = spaceOf(layout);
  const { slots, metrics } = layout;
  const isApart = slots.every(({ place, radius }, at) =>
    slots
      .slice(at + 1)
      .every(
        (other) =>
          Math.hypot(other.place.x - place.x, other.place.y - place.y) >=
          2 * (radius + HALO) + metrics.link,
      ),
  );
  const isUpright =
    slots.length <= 2 || elementAt(slots, 0).place.y + 20 < elementAt(slots, 1).place.y;
  const areLabelsApart = slots.every(({ label }) =>
    slots.every(
      (other) =>
        other.label === label ||
        !overlap({ ...label, bottom: label.bottom + LABELS_APART }, other.label),
    ),
  );
  return (
    isApart &&
    areLabelsApart &&
    isUpright &&
    space.boxes.every((box, at) => isFree(box, { ...space, boxes: space.boxes.slice(at + 1) }))
  );
}

function arrange(
  needs: PictureNeeds,
  { width, height, scale }: Pick<PictureLayout, 'width' | 'height' | 'scale'>,
  metrics: Metrics,
  radius: number,
): PictureLayout {
  const isCompact = metrics === COMPACT;
  const { margin, client } = metrics;
  const whole = boxAt(margin, margin, width - 2 * margin, height - 2 * margin);
  const base = { width, height, scale, isCompact, metrics };
  const count = Math.min(needs.clients, CLIENTS_MAX);
  // A single client fits beside the first member, so the ring stays in place when it appears.
  if (count === 0 || (count === 1 && needs.members !== 2 && needs.members <= 5)) {
    const slots = memberSlots(needs, whole, radius, metrics);
    const y = slots[0]?.place.y ?? height / 2;
    const top = isCompact && needs.members > 1 ? margin : Math.max(margin, y - client.height / 2);
    const left = Math.max(margin, width / 2 - RING_MAX.width / 2 - client.width);
    const corner = boxAt(left, top, client.width, client.height);
    return { ...base, slots, clients: clientSlots(count, false, corner, metrics) };
  }
  const isRow = width < COMPACT_BELOW.width;
  const rest = isRow
    ? { ...whole, top: whole.top + client.height + 6 }
    : { ...whole, left: whole.left + client.width + 12 };
  const columnHeight = Math.min(height - 2 * margin, count * 2 * client.height);
  const column = boxAt(margin, (height - columnHeight) / 2, client.width, columnHeight);
  return {
    ...base,
    slots: memberSlots(needs, rest, radius, metrics),
    clients: clientSlots(count, isRow, isRow ? whole : column, metrics),
  };
}

/** Returns the layout with the largest discs that fits, scaling the picture down if needed. */
export function layOutPicture(needs: PictureNeeds, width: number, height: number): PictureLayout {
  const isCompact = width < COMPACT_BELOW.width || height < COMPACT_BELOW.height;
  const smallest = needs.hasValues ? RADIUS_MIN.values : RADIUS_MIN.plain;
  for (let scale = 1; ; scale *= SHRINK) {
    const size = { width: width / scale, height: height / scale, scale };
    for (const metrics of isCompact ? [COMPACT] : [WIDE, COMPACT]) {
      const share = needs.members <= 2 ? 4 : needs.members + 4.5;
      const limit = needs.members === 1 && metrics === WIDE ? LONE_RADIUS : metrics.radius;
      const largest = Math.max(smallest, Math.min(limit, Math.round(size.height / share)));
      for (let radius = largest; radius >= smallest; radius--) {
        const layout = arrange(needs, size, metrics, radius);
        if (fits(layout) || scale < SCALE_MIN) return layout;
      }
    }
  }
}
