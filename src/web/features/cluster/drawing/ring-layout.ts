/** Where the members stand: on a ring, the first at the top, clockwise; as large as the stage allows. */

import { round, type Point } from '#web/shared/drawing/point.ts';

/**
 * The ring on a stage of a given size. `at` turns an angle (radians, 0 at the top, clockwise) and a multiple of the
 * radius into a point.
 */
export interface RingLayout {
  readonly width: number;
  readonly height: number;
  /** As in {@link RingOptions}. */
  readonly bare: boolean;
  /** A stage too narrow for labels beside the members. */
  readonly compact: boolean;
  /** A wide stage too low for labels under the members: they stand beside them. */
  readonly flat: boolean;
  /**
   * A narrow stage with so many members that only their names fit: what they are shows in their shapes, and in the
   * table.
   */
  readonly crowded: boolean;
  readonly centre: Point;
  readonly rx: number;
  readonly ry: number;
  /** Radius of a member's disc. */
  readonly nodeRadius: number;
  readonly members: readonly Point[];
}

/**
 * How the ring is laid out. `bare`: nothing lies over the stage, such as tools, and its type is larger: a room looks at
 * it.
 */
export interface RingOptions {
  readonly bare?: boolean;
}

/** Below this width (px) labels stand under the members, unless the stage is too low for that. */
export const COMPACT_WIDTH = 620;
const COMPACT_HEIGHT = 300;
/**
 * Members on a narrow stage from which on only names fit; on any small stage where each has less of it than this, px².
 */
const CROWDED_FROM = 6;
const ROOM_FOR_LINES = 32_500;
/** Members on a narrow stage from which on their discs are small. */
const DENSE_FROM = 8;
/** Below this height (px) a wide stage is flat. */
const FLAT_HEIGHT = 330;
/** The same for more members than stand apart on such a stage. */
const FLAT_HEIGHT_MANY = 420;
const MANY = 6;
/** A flat stage narrower than this (px) has its tools above the ring. */
const FLAT_TIGHT_WIDTH = 1380;
/** How much wider than high the ring may be: more so where height is scarce. */
function squeeze(ry: number): number {
  return Math.min(2.4, 1.4 + Math.max(0, 220 - ry) / 110);
}

/** Members up to which the lowest stages do. */
const FEW = 3;
/** A room has room for it on a projector of 1024 × 768, px before it is enlarged. */
const BARE_HEIGHT = 190;
/** From here on more members have room for what they are, too. */
const BARE_LINES_HEIGHT = 225;
/** The same where that stands below them. */
const BARE_COMPACT_LINES_HEIGHT = 440;

/** The least height (px) of a stage on which nothing lies over something else. */
export function leastClusterViewHeight(
  count: number,
  width: number,
  { bare = false }: RingOptions = {},
): number {
  if (bare) return BARE_HEIGHT;
  if (width > 0 && width < COMPACT_WIDTH) return count <= FEW ? 318 : width < 340 ? 396 : 358;
  return count <= FEW ? 208 : 254;
}

/**
 * The least width (px) of a bare stage: a flat one of few, more and many members, a compact one, and a wide one of more
 * than few.
 */
const BARE_WIDTH = { few: 410, more: 470, many: 500, compact: 320, wide: 720 } as const;
/** The least width (px) of a stage with tools. */
const LEAST_WIDTH = 298;

function hasRoom(
  count: number,
  width: number,
  height: number,
  { bare = false }: RingOptions,
): boolean {
  if (!bare) return width >= LEAST_WIDTH && height >= leastClusterViewHeight(count, width);
  if (count >= MANY) return width >= BARE_WIDTH.many && height >= BARE_HEIGHT;
  if (height >= COMPACT_HEIGHT) return width >= BARE_WIDTH.compact;
  return width >= (count <= FEW ? BARE_WIDTH.few : BARE_WIDTH.more) && height >= BARE_HEIGHT;
}

/** Scales are multiples of this, so that a few px more or less change nothing. */
const SCALE_STEP = 0.05;
const SCALE_MIN = 0.5;

/** The largest scale up to `most` at which the whole ring fits a place (px) that cannot be scrolled. */
export function fittingScale(
  count: number,
  width: number,
  height: number,
  most: number,
  options: RingOptions = {},
): number {
  for (let steps = Math.round(most / SCALE_STEP); steps * SCALE_STEP > SCALE_MIN; steps--) {
    const scale = Number((steps * SCALE_STEP).toFixed(2));
    if (hasRoom(count, Math.floor(width / scale), Math.floor(height / scale), options))
      return scale;
  }
  return SCALE_MIN;
}

const MARGIN = {
  wide: { top: 80, right: 150, bottom: 72, left: 200 },
  flatTight: { top: 78, right: 140, bottom: 22, left: 204 },
  flat: { top: 34, right: 170, bottom: 22, left: 250 },
  // Narrow and low: the clients stand in the corners.
  flatNarrow: { top: 78, right: 126, bottom: 18, left: 126 },
  // A phone's is narrower, and has the type of a page.
  bareNarrow: { top: 34, right: 112, bottom: 18, left: 112 },
  bare: { top: 34, right: 122, bottom: 18, left: 122 },
  bareCompact: { top: 34, right: 32, bottom: 114, left: 32 },
  bareCrowded: { top: 34, right: 18, bottom: 80, left: 18 },
  compact: { top: 81, right: 62, bottom: 107, left: 62 },
  crowded: { top: 83, right: 40, bottom: 80, left: 40 },
  // Names stand inside the ring.
  dense: { top: 83, right: 26, bottom: 76, left: 26 },
} as const;

type MarginName = keyof typeof MARGIN;

function marginOf(width: number, height: number, count: number, bare: boolean): MarginName {
  if (width < COMPACT_WIDTH && height >= COMPACT_HEIGHT) {
    if (count >= DENSE_FROM) return 'dense';
    if (bare)
      return count >= CROWDED_FROM || (count > FEW && height < BARE_COMPACT_LINES_HEIGHT)
        ? 'bareCrowded'
        : 'bareCompact';
    return count >= CROWDED_FROM || (width * height) / count < ROOM_FOR_LINES
      ? 'crowded'
      : 'compact';
  }
  const wideFrom = bare && count > FEW ? BARE_WIDTH.wide : COMPACT_WIDTH;
  if (width >= wideFrom && height >= (count >= MANY ? FLAT_HEIGHT_MANY : FLAT_HEIGHT))
    return 'wide';
  if (bare) return width < BARE_WIDTH.few ? 'bareNarrow' : 'bare';
  if (width < COMPACT_WIDTH) return 'flatNarrow';
  return width < FLAT_TIGHT_WIDTH || height >= FLAT_HEIGHT ? 'flatTight' : 'flat';
}

/** Largest radius of a disc by layout, px. */
const RADIUS_MAX: Readonly<Record<MarginName, number>> = {
  wide: 42,
  flat: 42,
  flatTight: 26,
  flatNarrow: 22,
  bareNarrow: 42,
  bare: 42,
  bareCompact: 30,
  bareCrowded: 24,
  compact: 30,
  crowded: 20,
  dense: 16,
};
/** Smallest radius in which a term of two digits can be read, px. */
const RADIUS_MIN = 14;
/** Between the discs of two members at least: both their rings, and air, px. */
const BETWEEN_DISCS = 22;

/** The angle of member `at` of `count`, radians clockwise from the top. */
export function ringAngle(at: number, count: number): number {
  return (2 * Math.PI * at) / Math.max(1, count);
}

/** The point at an angle, `scale` radii from the middle of the ring. */
export function ringPoint(
  ring: Pick<RingLayout, 'centre' | 'rx' | 'ry'>,
  angle: number,
  scale: number,
): Point {
  return {
    x: round(ring.centre.x + ring.rx * scale * Math.sin(angle)),
    y: round(ring.centre.y - ring.ry * scale * Math.cos(angle)),
  };
}

/** Lays `count` members out on a stage of `width` × `height` px. */
export function layOutRing(
  count: number,
  width: number,
  height: number,
  { bare = false }: RingOptions = {},
): RingLayout {
  const layout = marginOf(width, height, count, bare);
  const tight = layout === 'crowded' || layout === 'bareCrowded' || layout === 'dense';
  const small = layout.startsWith('flat') && (width * height) / Math.max(1, count) < ROOM_FOR_LINES;
  const crowded =
    tight ||
    small ||
    (bare && (count >= CROWDED_FROM || (height < BARE_LINES_HEIGHT && count > FEW)));
  const compact = tight || layout === 'compact' || layout === 'bareCompact';
  const kind = { width, height, bare, compact, crowded, flat: !compact && layout !== 'wide' };
  const margin = MARGIN[layout];
  const wanted = Math.max(22, Math.min(width, height) * (count > 5 ? 0.066 : 0.08));
  const nodeRadius = round(Math.min(RADIUS_MAX[layout], wanted));
  if (count <= 1) {
    const centre = { x: round((compact ? 0.5 : 0.54) * width), y: round(height / 2) };
    const ring = { centre, rx: 0, ry: 0 };
    return { ...kind, nodeRadius, ...ring, members: count === 1 ? [centre] : [] };
  }
  const angles = Array.from({ length: count }, (_, at) => ringAngle(at, count));
  const widest = Math.max(...angles.map((angle) => Math.sin(angle)), 0.1);
  const lowest = Math.max(...angles.map((angle) => -Math.cos(angle)));
  const free = {
    x: width - margin.left - margin.right - 2 * nodeRadius,
    y: height - margin.top - margin.bottom - 2 * nodeRadius,
  };
  const ry = Math.max(nodeRadius * 1.6, free.y / (1 + lowest));
  const rx = Math.max(nodeRadius * 1.8, Math.min(free.x / (2 * widest), ry * squeeze(ry)));
  // A wide stage keeps its room on the left for the clients, and centres the ring in the rest.
  const middle = margin.left + nodeRadius + free.x / 2;
  const centre = { x: round(middle), y: round(margin.top + nodeRadius + ry) };
  const ring = { centre, rx: round(rx), ry: round(Math.min(ry, rx * (compact ? 1.25 : 1.1))) };
  const lifted =
    ring.ry < ry
      ? {
          ...ring,
          centre: { x: centre.x, y: round(centre.y + ((ry - ring.ry) * (lowest - 1)) / 2) },
        }
      : ring;
  const members = angles.map((angle) => ringPoint(lifted, angle, 1));
  const apart = Math.min(
    ...members.map((a, at) => {
      const b = members[(at + 1) % count] ?? a;
      return Math.hypot(a.x - b.x, a.y - b.y);
    }),
  );
  const fits = Math.max(RADIUS_MIN, (apart - BETWEEN_DISCS) / 2);
  return { ...kind, nodeRadius: round(Math.min(nodeRadius, fits)), ...lifted, members };
}
