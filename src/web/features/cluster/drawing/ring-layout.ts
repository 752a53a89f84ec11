/**
 * Lays out members clockwise from the top. It tries label styles from the most to the least
 * detailed, and returns the largest ring on which every label fits.
 */

import { range, scaleLinear } from 'd3';
import { assertDefined } from '#base/assert.ts';
import { round, type Point } from '#web/shared/drawing/point.ts';
import {
  boxAt,
  crownBox,
  fontSizes,
  labelBoxes,
  textWidth,
  type Space,
} from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import { RING_GAP, type MemberSlot } from '#web/features/cluster/drawing/cluster-view-shape.ts';
import {
  labelReach,
  labelSize,
  placeLabels,
  type LabelMetrics,
  type LabelStyle,
} from '#web/features/cluster/drawing/member-label.ts';

interface Ellipse {
  readonly centre: Point;
  readonly rx: number;
  readonly ry: number;
}

/** The ring's geometry for a given view size. */
export interface RingLayout extends Ellipse {
  readonly width: number;
  readonly height: number;
  readonly largeText: boolean;
  /** Whether the view is as narrow as a phone. */
  readonly compact: boolean;
  /** Width reserved for a member's name, in pixels. */
  readonly nameWidth: number;
  /** Each member's angle, in radians clockwise from the top. */
  readonly angles: readonly number[];
  readonly slots: readonly MemberSlot[];
}

export interface RingOptions {
  /** Whether text is sized for a projector. Members then have no buttons. */
  readonly largeText?: boolean;
  /** Whether buttons must be large enough for a finger. */
  readonly touch?: boolean;
}

const COMPACT_WIDTH = 620;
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
  if (width > 0 && width < COMPACT_WIDTH) return count <= FEW ? 236 : Math.max(300, rows + 60);
  return Math.max(count < MANY ? 200 : 208, rows);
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

/** Returns the angle of member `at` of `count`, in radians clockwise from the top. */
export function ringAngle(at: number, count: number): number {
  return (2 * Math.PI * at) / Math.max(1, count);
}

/** Returns the point at an angle, `scale` radii from the ring's center. */
export function ringPoint(ring: Ellipse, angle: number, scale: number): Point {
  return {
    x: round(ring.centre.x + ring.rx * scale * Math.sin(angle)),
    y: round(ring.centre.y - ring.ry * scale * Math.cos(angle)),
  };
}

/** Returns angles that put the members in evenly spaced rows, which a short view needs. */
function rowAngles(count: number): readonly number[] {
  const last = Math.floor(count / 2);
  const rise = scaleLinear([0, last], [1, Math.cos(ringAngle(last, count))]);
  return range(count).map((at) =>
    at <= last ? Math.acos(rise(at)) : 2 * Math.PI - Math.acos(rise(count - at)),
  );
}

/** A label style, and the smallest disc that is worth accepting to get it. */
type Choice = readonly [style: LabelStyle, minRadius: number];

/** Disc radii to try, in pixels. A two-digit term is legible in the smallest. */
const RADII = [42, 37, 32, 27, 24, 22, 20, 18, 16, 14];
const NAME_ONLY: LabelStyle = { lines: ['name'] };
const PAGE_CHOICES: readonly Choice[] = [
  [{ lines: ['warnings', 'name', 'indexes'], inlineRole: true, button: 'below' }, 22],
  [{ lines: ['name', 'indexes', 'warnings'], inlineRole: true, button: 'beside' }, 14],
  [{ lines: ['name', 'indexes', 'warnings'], inlineRole: true }, 14],
  [{ lines: ['name', 'role', 'indexes', 'warnings'] }, 18],
  [{ lines: ['name', 'role', 'warnings'] }, 18],
  [{ lines: ['name', 'role'] }, 14],
  [NAME_ONLY, 14],
];
const LARGE_TEXT_CHOICES: readonly Choice[] = [
  [{ lines: ['name', 'role', 'indexes', 'warnings'] }, 22],
  [{ lines: ['name', 'indexes', 'warnings'], inlineRole: true }, 20],
  [{ lines: ['name', 'role', 'warnings'] }, 20],
  [{ lines: ['name', 'role'] }, 16],
  [NAME_ONLY, 14],
];

/** Maximum ratio of the ring's width to its height, by its vertical radius. */
const maxAspect = scaleLinear([90, 130, 220], [2.2, 1.8, 1.35]).clamp(true);
/** Minimum gap between two discs, by their radius. Larger discs must leave room for messages. */
const minGap = scaleLinear([14, 42], [18, 100]);
/** Padding above and below the ring, by the height that the view has to spare. */
const padding = scaleLinear([0, 300], [0, 36]).clamp(true);
/** Height of a crown above its disc, in pixels. */
const CROWN_ROOM = 27;
/** Distance that a narrow ring may move left to make room for the top label, in pixels. */
const LEAN = 12;
/** Longer names are truncated. Relative to the font size. */
const NAME_WIDTH_MAX = 7;

interface Attempt extends Ellipse {
  readonly angles: readonly number[];
  readonly radius: number;
  readonly below: boolean;
}

/** Yields the rings to try for a label style and a disc radius, best first. */
function* attempts(
  { count, width, height }: { count: number; width: number; height: number },
  style: LabelStyle,
  metrics: LabelMetrics,
  radius: number,
): Generator<Attempt> {
  const even = range(count).map((at) => ringAngle(at, count));
  const reach = labelReach(style, metrics);
  if (count <= 1) {
    const x = Math.min(width / 2, width - reach - radius - 1);
    for (const below of [false, true])
      yield { centre: { x, y: height / 2 }, rx: 0, ry: 0, angles: even, radius, below };
    return;
  }
  const pad = Math.round(padding(height - minClusterViewHeight(count, width)));
  const lowest = -Math.cos(ringAngle(Math.floor(count / 2), count));
  // Labels below the members leave a gap if their first line is empty.
  for (const below of style.button === 'below' ? [false] : [false, true])
    for (const angles of count > 4 ? [even, rowAngles(count)] : [even]) {
      const widest = count === 2 ? 0.5 : Math.max(...angles.map((angle) => Math.sin(angle)));
      const top = pad + CROWN_ROOM + radius;
      const bottom = pad + radius + (below ? RING_GAP + labelSize(style, metrics).height + 1 : 9);
      const tallest = (height - top - bottom) / (1 + lowest);
      const room = (width / 2 - radius - (below ? RING_GAP : reach + 4)) / widest;
      const most = Math.min(room, tallest * maxAspect(tallest));
      // A narrow ring beside its labels is worse than a wide one above them.
      if (most < Math.min(tallest * 0.7, width / 5, 140)) continue;
      for (const rx of below ? range(most, most * 0.5, -6) : [most, most - 12])
        for (const lean of below && (room - rx) * widest >= LEAN ? [0, LEAN] : [0]) {
          const ry = Math.min(tallest, rx * 1.25);
          const y = top + ry + ((tallest - ry) * (1 + lowest)) / 2;
          yield { centre: { x: width / 2 - lean, y }, rx, ry, angles, radius, below };
        }
    }
}

/** Lays out the named members in a view of `width` × `height` pixels. */
export function layOutRing(
  names: readonly string[],
  width: number,
  height: number,
  { largeText = false, touch = false }: RingOptions = {},
): RingLayout {
  const fonts = fontSizes(largeText);
  const widest = Math.max(0, ...names.map((name) => textWidth(name, 1)));
  const nameWidth = Math.ceil(Math.min(widest, NAME_WIDTH_MAX) * fonts.name);
  const metrics = { fonts, nameWidth, buttonHeight: touch ? ROW : 26 };
  const view = { width, height, largeText, nameWidth, compact: width < COMPACT_WIDTH };
  const size = { count: names.length, width, height };
  // The top left corner is kept for the first client.
  const corner = boxAt(0, 0, 36 + 3 * fonts.client, 36);

  const fit = (attempt: Attempt, style: LabelStyle, force = false): RingLayout | undefined => {
    const { centre, rx, ry, angles, radius, below } = attempt;
    const discs = angles.map((angle) => ({ place: ringPoint(attempt, angle, 1), radius }));
    const apart = 2 * radius + minGap(radius);
    const isCramped = discs.some(({ place: a }, at) =>
      discs.slice(at + 1).some(({ place: b }) => Math.hypot(a.x - b.x, a.y - b.y) < apart),
    );
    if (isCramped && !force) return undefined;
    const space = { width, height, discs, boxes: [corner] };
    const slots = placeLabels(space, style, metrics, { centre, below, force });
    return slots && { ...view, centre, rx, ry, angles, slots };
  };

  const maxRadius = Math.max(24, Math.min(width * 0.07, height * 0.125));
  for (const [style, minRadius] of largeText ? LARGE_TEXT_CHOICES : PAGE_CHOICES)
    for (const radius of RADII.filter((each) => each >= minRadius && each <= maxRadius))
      for (const attempt of attempts(size, style, metrics, radius)) {
        const ring = fit(attempt, style);
        if (ring !== undefined) return ring;
      }
  // The view is too small for this many members, so names may overlap.
  const fallback = {
    centre: { x: width / 2, y: height / 2 + 8 },
    rx: Math.max(0, width / 2 - nameWidth - 30),
    ry: Math.max(0, height / 2 - 34),
    angles: names.map((_, at) => ringAngle(at, names.length)),
    radius: 14,
    below: false,
  };
  return assertDefined(fit(fallback, NAME_ONLY, true), 'a ring that allows overlaps');
}

/** Returns the space that the members, their labels and their crowns leave free. */
export const spaceAround = ({ width, height, slots }: RingLayout): Space => ({
  width,
  height,
  discs: slots,
  boxes: slots.flatMap((slot) => [...labelBoxes(slot.label), crownBox(slot)]),
});
