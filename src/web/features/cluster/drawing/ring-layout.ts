/** Arranges a group of members clockwise in a box, with links as long as their labels allow. */

import { range } from 'd3';
import { elementAt } from '#base/assert.ts';
import { between, type Point } from '#web/shared/drawing/point.ts';
import {
  boxAt,
  clamp,
  contains,
  crownBox,
  crownHeight,
  grow,
  heightOf,
  labelBoxes,
  overlap,
  touchesDisc,
  widthOf,
} from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import {
  RING_GAP,
  RING_WIDTH,
  type Box,
  type LabelLayout,
  type MemberSlot,
} from '#web/features/cluster/drawing/cluster-view-shape.ts';

/** A narrower view is laid out for a phone. */
export const COMPACT_WIDTH = 620;
/** Maximum member count for the shortest layouts. */
const FEW = 3;
const MANY = 6;
/** Height that fits a 1024 × 768 projector in presentation mode, in pixels before scaling. */
const LARGE_TEXT_HEIGHT = 190;
/** Height of a label with three lines, and of a touch target, in pixels. */
const ROW = 44;

/** Returns the minimum view height that avoids overlaps, in pixels. */
export function minClusterViewHeight(count: number, width: number, largeText = false): number {
  if (largeText) return LARGE_TEXT_HEIGHT;
  // Beyond nine members, the discs at the sides are almost above each other and need more room.
  const rows = 64 + (count > 9 ? ROW + 4 : ROW) * Math.floor(count / 2);
  if (width > 0 && width < COMPACT_WIDTH) return count <= FEW ? 192 : Math.max(280, rows + 60);
  return count <= FEW ? 180 : count < MANY ? 200 : count <= 9 ? 208 : rows;
}

function hasRoom(count: number, width: number, height: number, largeText: boolean): boolean {
  if (height < minClusterViewHeight(count, width, largeText)) return false;
  if (!largeText) return width >= 298;
  if (count >= MANY) return width >= 500;
  return width >= (height >= 300 ? 320 : count <= FEW ? 410 : 470);
}

/** Scales are multiples of this, so that small size changes have no effect. */
const SCALE_STEP = 0.05;
const SCALE_MIN = 0.5;

/** Returns the largest scale, up to `most`, at which the ring fits a non-scrolling area. */
export function fittingScale(
  count: number,
  width: number,
  height: number,
  most: number,
  largeText = false,
): number {
  for (let steps = Math.round(most / SCALE_STEP); steps * SCALE_STEP > SCALE_MIN; steps--) {
    const scale = Number((steps * SCALE_STEP).toFixed(2));
    if (hasRoom(count, Math.floor(width / scale), Math.floor(height / scale), largeText))
      return scale;
  }
  return SCALE_MIN;
}

/** The sizes that all members of a drawing share, in pixels. */
export interface MemberSize {
  readonly radius: number;
  readonly labelWidth: number;
  readonly labelHeight: number;
  /** Zero if members have no buttons. */
  readonly buttonHeight: number;
  /** Whether a button goes between a disc and the label beside it, instead of below the label. */
  readonly isFlat: boolean;
  /** Whether the ring has many members in a wide view, so that its top links are almost level. */
  readonly isWide: boolean;
}

export interface Ring {
  readonly slots: readonly MemberSlot[];
  /** The length of the shortest link, in pixels. */
  readonly link: number;
  /** The same length, reduced for a less regular arrangement. */
  readonly score: number;
}

const BUTTON_WIDTH = 58;
/** The largest ring. Beyond this size, the eye has to travel too far. */
const SPAN_MAX = { x: 520, y: 340 } as const;
/** Links that are longer than this are no better. */
const LINK_MAX = 190;
const TILTS = [0, 45, -45, 90, -90];

/** Positions with x from −1 to 1 and y from 0 to 1, and how much the shape is preferred. */
type Shape = readonly [points: readonly Point[], weight: number];

function shapesOf(count: number): readonly Shape[] {
  if (count === 1) return [[[{ x: 0, y: 0.5 }], 1]];
  const all = range(count);
  const zigzag = all.map((at) => ({ x: at % 2 === 0 ? -1 : 1, y: at / (count - 1) }));
  // Members would swap sides when the view changes, so this is the last resort.
  const mirrored: Shape = [zigzag.map(({ x, y }) => ({ x: -x, y })), 0.1];
  if (count === 2) return [[[-1, 1].map((x) => ({ x, y: 0.5 })), 1], [zigzag, 0.9], mirrored];
  const last = Math.floor(count / 2);
  const angle = (at: number): number => (2 * Math.PI * at) / count;
  const widest = Math.max(...all.map((at) => Math.sin(angle(at))));
  const ring = all.map((at) => ({
    x: Math.round((100 * Math.sin(angle(at))) / widest) / 100,
    y: (1 - Math.cos(angle(at))) / (1 - Math.cos(angle(last))),
  }));
  // Evenly spaced rows and a diamond need less height, and two columns need less width.
  const rows = ring.map(({ x }, at) => ({ x, y: Math.min(at, count - at) / last }));
  const diamond = rows.map(({ x, y }) => ({
    x: Math.sign(x) * (1 - (y < 0.5 ? 2 : 1.6) * Math.abs(y - 0.5)),
    y,
  }));
  const half = Math.ceil(count / 2);
  const columns = all.map((at) => {
    const y = (at < half ? at : count - 1 - at + (count % 2) / 2) / (half - 1);
    return { x: (at < half ? 1 : -1) * (1 - 2 * (y - 0.5) ** 2), y };
  });
  return count === 3
    ? [[ring, 1], [zigzag, 0.6], mirrored]
    : [
        [ring, 1],
        [rows, 0.85],
        [diamond, 0.5],
        [columns, 0.6],
      ];
}

/** Rules for which labels go below their members. The others go beside them, facing outward. */
const LABEL_RULES: readonly (readonly [isBelow: (unit: Point) => boolean, weight: number])[] = [
  [({ y }) => y > 0, 1],
  [() => false, 0.95],
  [({ y }) => y > 0.99, 0.9],
  [({ y }) => y > 0 && y < 0.99, 0.8],
  [() => true, 0.7],
];

function labelAt({ x, y }: Point, unit: Point, isBelow: boolean, size: MemberSize): LabelLayout {
  const isLeft = unit.x < 0;
  const { radius, labelWidth, labelHeight, buttonHeight, isFlat } = size;
  const reach = radius + RING_GAP + (radius > 26 ? 7 : 3);
  const aside = (distance: number, top: number, width: number, height: number): Box =>
    boxAt(isLeft ? x - distance - width : x + distance, Math.round(top), width, height);
  const buttonAt = (top: number): Box | undefined =>
    buttonHeight === 0 ? undefined : aside(reach, top, BUTTON_WIDTH, buttonHeight);
  const button = buttonAt(y - buttonHeight / 2);
  if (isBelow)
    return {
      box: boxAt(x - labelWidth / 2, y + radius + RING_GAP, labelWidth, labelHeight),
      anchor: 'middle',
      button,
    };
  const anchor = isLeft ? 'end' : 'start';
  // Below the top label of a flat ring, a button would cover a link.
  if (unit.x === 0 && unit.y === 0 && !isFlat && size.isWide)
    return {
      box: aside(reach, y - labelHeight / 2 - 8, labelWidth, labelHeight),
      anchor,
      button: button && aside(-reach - BUTTON_WIDTH, button.top - 8, BUTTON_WIDTH, buttonHeight),
    };
  if (isFlat) {
    // The labels fan out, which clears the discs of the next row.
    const middle = y + 20 * (unit.y - 0.5);
    const box = aside(reach + BUTTON_WIDTH + 6, middle - labelHeight / 2, labelWidth, labelHeight);
    return { box, anchor, button: buttonAt(middle - buttonHeight / 2) };
  }
  const box = aside(reach, y - (labelHeight + buttonHeight) / 2, labelWidth, labelHeight);
  return { box, anchor, button: buttonAt(box.bottom) };
}

/** Returns the bounds of a member at the origin, with its label, button and crown. */
function footprint(unit: Point, isBelow: boolean, size: MemberSize): Box {
  const { box, button = box } = labelAt({ x: 0, y: 0 }, unit, isBelow, size);
  const reach = size.radius + RING_GAP;
  // Large discs are in roomy views, where members can keep away from the edge.
  const margin = size.radius > 26 ? 6 : 0;
  return {
    left: Math.min(box.left, button.left, -reach),
    right: Math.max(box.right, button.right, reach),
    top: Math.min(box.top, button.top, -reach - crownHeight(size.radius) - 1),
    bottom: Math.max(box.bottom, button.bottom, reach) + margin,
  };
}

/** Adds crowns to the members. Returns undefined if anything overlaps. */
function crowned(
  members: readonly Omit<MemberSlot, 'tilt'>[],
  area: Box,
  taken: readonly Box[],
): readonly MemberSlot[] | undefined {
  const boxes = [...taken];
  const missesDiscs = (box: Box, own?: Point): boolean =>
    members.every(
      ({ place, radius }) => place === own || !touchesDisc(box, place, radius + RING_WIDTH),
    );
  const fits = (box: Box, own: Point): boolean =>
    contains(area, box) && !boxes.some((other) => overlap(box, other)) && missesDiscs(box, own);
  if (!taken.every((box) => missesDiscs(box))) return undefined;
  for (const { place, label } of members) {
    if (!labelBoxes(label).every((box) => fits(box, place))) return undefined;
    // Labels that touch look like a single label.
    boxes.push(...labelBoxes({ ...label, box: grow(label.box, 2) }));
  }
  const slots: MemberSlot[] = [];
  for (const member of members) {
    const tilt = TILTS.find((each) => fits(crownBox({ ...member, tilt: each }), member.place));
    if (tilt === undefined) return undefined;
    slots.push({ ...member, tilt });
    boxes.push(crownBox({ ...member, tilt }));
  }
  return slots;
}

/** Stretches a shape over an area. `share` narrows it. Each member stays inside the area. */
function stretch(
  points: readonly Point[],
  prints: readonly Box[],
  area: Box,
  share: number,
): readonly Point[] | undefined {
  const edge = (isOnIt: (y: number) => boolean, side: 'top' | 'bottom'): number =>
    Math.max(
      ...prints.map((box, at) => (isOnIt(elementAt(points, at).y) ? Math.abs(box[side]) : 0)),
    );
  const [above, below] = [
    edge((y) => y <= 0.5, 'top'),
    edge((y) => y > 0.99 || (points.length < 3 && y > 0), 'bottom'),
  ];
  const room = heightOf(area) - above - below;
  const isLevel = points.every(({ y }) => y === 0.5);
  // A flatter ring would look like a line.
  if (room < (isLevel ? 0 : 20 * Math.min(points.length, 4))) return undefined;
  // Many members or tall labels need a larger ring, and would otherwise fit at no scale.
  const least = (points.length * Math.max(...prints.map(heightOf))) / 2;
  const spanY = Math.min(
    room - Math.max(0, room - Math.max(170, least)) / 4,
    Math.max(SPAN_MAX.y, least),
    1.1 * widthOf(area),
  );
  const wanted = isLevel ? 280 : points.length === 2 ? 160 : (1.3 + 0.3 * points.length) * spanY;
  const spanX = share * Math.min(wanted, Math.max(SPAN_MAX.x, 1.5 * least), widthOf(area));
  return points.map(({ x, y }, at) => {
    const { left, right } = elementAt(prints, at);
    return {
      x: Math.round(
        clamp(
          (area.left + area.right + x * spanX) / 2,
          area.left - left + 1,
          area.right - right - 1,
        ),
      ),
      y: Math.round(area.top + above + (room - spanY) / 2 + y * spanY),
    };
  });
}

/** Returns the length of the shortest link. It counts for less if a link passes behind a disc. */
function shortestLink(places: readonly Point[], radius: number): number {
  let [shortest, weight] = [LINK_MAX, 1];
  for (const [at, a] of places.entries())
    for (const b of places.slice(at + 1)) {
      const [dx, dy] = [b.x - a.x, b.y - a.y];
      const length = Math.sqrt(dx * dx + dy * dy);
      shortest = Math.min(shortest, length - 2 * (radius + RING_WIDTH));
      const isInLine = (c: Point): boolean =>
        c !== a && c !== b && Math.abs((c.x - a.x) * dy - (c.y - a.y) * dx) < radius * length;
      if (places.length < MANY && places.some(isInLine)) weight = 0.3;
    }
  return shortest * weight;
}

/** Returns 1, or less for a leaning crown, and for a label on a link or near another member. */
function tidiness(slots: readonly MemberSlot[]): number {
  const boxes = slots.flatMap(({ label }) => labelBoxes(label));
  const isCrossed = slots.some(({ place }, at) => {
    const next = elementAt(slots, (at + 1) % slots.length).place;
    return [0.3, 0.5, 0.7].some((share) =>
      boxes.some((box) => touchesDisc(box, between(place, next, share), 1)),
    );
  });
  const isAmbiguous = slots.some(({ label }) =>
    slots.some(
      (other) =>
        other.label !== label && touchesDisc(label.box, other.place, other.radius + 2 * RING_GAP),
    ),
  );
  return (
    (isCrossed ? 0.6 : 1) *
    (isAmbiguous ? 0.6 : 1) *
    (slots.some(({ tilt }) => tilt !== 0) ? 0.5 : 1)
  );
}

/** Where a label and its button are, relative to their member. */
export interface LabelSide {
  readonly isBelow: boolean;
  readonly isLeft: boolean;
}

export const labelSideOf = ({ place, label: { anchor, button } }: MemberSlot): LabelSide => ({
  isBelow: anchor === 'middle',
  isLeft: anchor === 'middle' ? button !== undefined && button.right < place.x : anchor === 'end',
});

/** How much a ring is preferred for leaving the labels on their usual sides. */
const USUAL_WEIGHT = 1.3;

/** Returns the ways to place the labels of a shape's members, each with its weight. */
function labelChoices(points: readonly Point[], usual: readonly LabelSide[]) {
  const choices = LABEL_RULES.map(([isBelow, weight]) => ({
    poses: points.map((unit) => ({ unit, isBelow: isBelow(unit) })),
    weight,
    isUsual: false,
  }));
  if (usual.length === 0) return choices;
  // Labels and buttons still face outward, or they would cover the links.
  const poses = usual.map(({ isBelow, isLeft }, at) => {
    const { x, y } = elementAt(points, at);
    return { unit: { x: x === 0 && isLeft ? -1 : x, y }, isBelow };
  });
  return [{ poses, weight: USUAL_WEIGHT, isUsual: true }, ...choices];
}

/**
 * Returns the best arrangement of `count` members that avoids the boxes that are taken.
 * @param areas the parts of the view to try, most central first
 * @param usual the sides that the labels should stay on if there is room, or none
 */
export function layOutRing(
  count: number,
  size: MemberSize,
  areas: readonly Box[],
  taken: readonly Box[],
  usual: readonly LabelSide[] = [],
): Ring | undefined {
  if (count === 0) return { slots: [], score: LINK_MAX, link: LINK_MAX };
  const { radius } = size;
  let best: Ring | undefined;
  for (const [points, shapeWeight] of shapesOf(count))
    for (const { poses, weight, isUsual } of labelChoices(points, usual)) {
      const prints = poses.map(({ unit, isBelow }) => footprint(unit, isBelow, size));
      for (const [order, area] of areas.entries())
        for (const share of [1, 0.75]) {
          const places = stretch(points, prints, area, share);
          if (places === undefined) continue;
          const link = shortestLink(places, radius);
          // A pair reads from left to right, so that it does not swap when the view changes.
          const isSwapped = count === 2 && elementAt(places, 0).x > elementAt(places, 1).x;
          const most = link * shapeWeight * weight * (1 - order / 20) * (isSwapped ? 0.3 : 1);
          if (most <= (best?.score ?? 0)) continue;
          const members = places.map((place, at) => {
            const { unit, isBelow } = elementAt(poses, at);
            return { place, radius, label: labelAt(place, unit, isBelow, size) };
          });
          const slots = crowned(members, area, taken);
          if (slots === undefined) continue;
          const score = most * tidiness(slots);
          if (isUsual && score < most) continue;
          if (score > (best?.score ?? 0)) best = { slots, score, link };
        }
    }
  return best;
}
