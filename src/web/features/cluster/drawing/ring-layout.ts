/** Lays out members clockwise from the top, on the largest ring that fits. */

import { round, type Point } from '#web/shared/drawing/point.ts';

/** The ring's geometry for a given view size. */
export interface RingLayout {
  readonly width: number;
  readonly height: number;
  /** See {@link RingOptions}. */
  readonly bare: boolean;
  /** Whether the view is too narrow for labels beside the members. */
  readonly compact: boolean;
  /**
   * Whether the view is wide but too short for labels below the members, so they go beside them.
   */
  readonly flat: boolean;
  /** Whether only names fit. Roles and states are still visible in the shapes and the table. */
  readonly crowded: boolean;
  readonly centre: Point;
  readonly rx: number;
  readonly ry: number;
  /** Radius of a member's disc. */
  readonly nodeRadius: number;
  readonly members: readonly Point[];
}

/**
 * Layout options. `bare` means that there is no toolbar and fonts are larger, as in presentation
 * mode.
 */
export interface RingOptions {
  readonly bare?: boolean;
}

/** Below this width in pixels, labels go under the members unless the view is too short. */
export const COMPACT_WIDTH = 620;
const COMPACT_HEIGHT = 300;
/**
 * Only names fit in a narrow view with this many members, or in any small view with less than
 * `ROOM_FOR_LINES` px² per member.
 */
const CROWDED_FROM = 6;
const ROOM_FOR_LINES = 32_500;
/** Member count at which a narrow view uses small discs. */
const DENSE_FROM = 8;
/** Below this height in pixels, a wide view is flat. */
const FLAT_HEIGHT = 330;
/** The same threshold for `MANY` or more members. */
const FLAT_HEIGHT_MANY = 420;
const MANY = 6;
/** A flat view narrower than this has its toolbar above the ring. */
const FLAT_TIGHT_WIDTH = 1380;
/** Returns the ring's maximum width-to-height ratio, which grows as height shrinks. */
function squeeze(ry: number): number {
  return Math.min(2.4, 1.4 + Math.max(0, 220 - ry) / 110);
}

/** Maximum member count for the shortest layouts. */
const FEW = 3;
/** Height that fits a 1024 × 768 projector in presentation mode, in pixels before scaling. */
const BARE_HEIGHT = 190;
/** Minimum height for status lines with more than `FEW` members. */
const BARE_LINES_HEIGHT = 225;
/** The same when the lines go below the members. */
const BARE_COMPACT_LINES_HEIGHT = 440;

/** Returns the minimum view height that avoids overlaps, in pixels. */
export function minClusterViewHeight(
  count: number,
  width: number,
  { bare = false }: RingOptions = {},
): number {
  if (bare) return BARE_HEIGHT;
  if (width > 0 && width < COMPACT_WIDTH) return count <= FEW ? 318 : width < 340 ? 396 : 358;
  return count <= FEW ? 208 : 254;
}

/**
 * Minimum pixel widths of a bare view: flat (with few, more or many members), compact, and wide
 * with more than `FEW` members.
 */
const BARE_WIDTH = { few: 410, more: 470, many: 500, compact: 320, wide: 720 } as const;
/** Minimum width of a view with a toolbar, in pixels. */
const LEAST_WIDTH = 298;

function hasRoom(
  count: number,
  width: number,
  height: number,
  { bare = false }: RingOptions,
): boolean {
  if (!bare) return width >= LEAST_WIDTH && height >= minClusterViewHeight(count, width);
  if (count >= MANY) return width >= BARE_WIDTH.many && height >= BARE_HEIGHT;
  if (height >= COMPACT_HEIGHT) return width >= BARE_WIDTH.compact;
  return width >= (count <= FEW ? BARE_WIDTH.few : BARE_WIDTH.more) && height >= BARE_HEIGHT;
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
  // Narrow and short, with clients in the corners.
  flatNarrow: { top: 78, right: 126, bottom: 18, left: 126 },
  // For phones, which are narrower and use the page's font sizes.
  bareNarrow: { top: 34, right: 112, bottom: 18, left: 112 },
  bare: { top: 34, right: 122, bottom: 18, left: 122 },
  bareCompact: { top: 34, right: 32, bottom: 114, left: 32 },
  bareCrowded: { top: 34, right: 18, bottom: 80, left: 18 },
  compact: { top: 81, right: 62, bottom: 107, left: 62 },
  crowded: { top: 83, right: 40, bottom: 80, left: 40 },
  // Names go inside the ring.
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

/** Maximum disc radius for each layout, in pixels. */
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
/** Smallest radius at which a two-digit term is legible, in pixels. */
const RADIUS_MIN = 14;
/** Minimum gap between two discs (both role rings plus padding), in pixels. */
const BETWEEN_DISCS = 22;

/** Returns the angle of member `at` of `count`, in radians clockwise from the top. */
export function ringAngle(at: number, count: number): number {
  return (2 * Math.PI * at) / Math.max(1, count);
}

/** Returns the point at an angle, `scale` radii from the ring's center. */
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

/** Lays out `count` members in a view of `width` × `height` pixels. */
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
  // A wide view reserves its left side for clients and centers the ring in the rest.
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
