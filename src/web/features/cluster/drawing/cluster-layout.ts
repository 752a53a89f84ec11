/**
 * Divides a view among the sides of a partition, and finds the most detailed labels and the largest
 * discs that fit. The members' states play no part, so nothing moves when they change.
 */

import { cross, range, sum } from 'd3';
import { elementAt } from '#base/assert.ts';
import { clientSize } from '#web/features/cluster/drawing/client-layout.ts';
import {
  boxAt,
  clamp,
  grow,
  heightOf,
  widthOf,
} from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import type { Box, MemberSlot } from '#web/features/cluster/drawing/cluster-view-shape.ts';
import {
  labelSize,
  type Metrics,
  type LabelStyle,
} from '#web/features/cluster/drawing/member-label.ts';
import {
  COMPACT_WIDTH,
  layOutRing,
  type LabelSide,
  type MemberSize,
  type Ring,
} from '#web/features/cluster/drawing/ring-layout.ts';

export interface Group {
  readonly members: number;
  /** The sides that the members' labels should be on, if there is room. */
  readonly labelSides?: readonly LabelSide[];
  /** The number of clients to keep room for. */
  readonly clients: number;
}

export interface LayoutNeeds extends Metrics {
  readonly width: number;
  readonly height: number;
  readonly groups: readonly Group[];
  /** From the most to the least detailed. */
  readonly styles: readonly LabelStyle[];
  readonly minRadius: number;
  readonly buttonHeight: number;
}

interface Attempt extends LayoutNeeds {
  /** Whether the sides may be above each other. */
  readonly mayStack: boolean;
}

export interface RegionLayout {
  readonly box: Box;
  /** Empty if there is no partition. */
  readonly title: Box;
  /** The part of the box that members and clients may use. */
  readonly inner: Box;
  readonly clients: readonly Box[];
  readonly slots: readonly MemberSlot[];
}

export interface ClusterLayout {
  /** In drawing units, which are pixels before scaling. */
  readonly width: number;
  readonly height: number;
  /** Less than 1 if the drawing has to shrink to fit. */
  readonly scale: number;
  readonly style: LabelStyle;
  readonly regions: readonly RegionLayout[];
}

/** The gap between two regions, which holds the divider. */
export const regionGap = (width: number): number => (width < COMPACT_WIDTH ? 10 : 24);
const RADII = [44, 39, 34, 30, 26, 23, 20];
/** Discs of up to this radius are worth shorter links. */
const GOOD_RADIUS = 26;
/** The length that a message needs to be seen traveling. Larger discs must leave this much. */
const GOOD_LINK = 85;
const SHORT_LINK = 28;
/** From this width, two sides are beside each other at any height, unless they would shrink. */
const SIDE_BY_SIDE_WIDTH = 440;
const SHRINK = 0.92;
/** The width of the longest title, relative to its font size. */
const TITLE_WIDTH = 19;

/** The weights that a side may have in a tight layout, in addition to one for each member. */
const TIGHT_BASES = [1.5, 0.5, 4];

/** Splits a length in proportion to the weights. Returns the parts' starts and ends. */
function split(
  from: number,
  to: number,
  weights: readonly number[],
  gap: number,
): readonly (readonly [number, number])[] {
  const unit = (to - from + gap) / sum(weights);
  const start = (at: number): number => Math.round(from + unit * sum(weights.slice(0, at)));
  return weights.map((_, at) => [start(at), start(at + 1) - gap]);
}

/** Returns the groups' boxes, in rows of `columns`. A larger `base` makes them more alike. */
function regionBoxes(
  { width, height, groups }: LayoutNeeds,
  columns: number,
  base: number,
): readonly Box[] {
  const gap = regionGap(width);
  const rows = range(0, groups.length, columns).map((at) =>
    groups.slice(at, at + columns).map(({ members }) => Math.min(members, 5) + base),
  );
  const edge = groups.length > 1 ? Math.round(gap * 0.6) : 0;
  const heights = rows.map((row) => Math.max(...row));
  return split(Math.min(edge, 4), height - Math.min(edge, 4), heights, gap).flatMap(
    ([top, bottom], row) =>
      split(edge, width - edge, elementAt(rows, row), gap).map(([left, right]) => ({
        left,
        top,
        right,
        bottom,
      })),
  );
}

interface Scored<T> extends Omit<Ring, 'slots'> {
  readonly value: T;
}

const bestOf = <T>(all: readonly (Scored<T> | undefined)[]): Scored<T> | undefined =>
  all.reduce((best, each) => ((each?.score ?? 0) > (best?.score ?? 0) ? each : best), undefined);

function layOutRegion(
  box: Box,
  group: Group,
  size: MemberSize,
  { groups, fonts, width }: LayoutNeeds,
  { isTight }: LabelStyle,
): Scored<RegionLayout> | undefined {
  const isSide = groups.length > 1;
  const pad = width < COMPACT_WIDTH ? 4 : 14;
  // In a large view, clients stay near the members.
  const isLone = !isSide && group.members === 1 && width >= COMPACT_WIDTH && heightOf(box) > 360;
  const inner = isLone
    ? grow(box, -Math.round(width / 12), -Math.round(heightOf(box) / 4))
    : grow(box, -Math.max(pad, isSide ? 0 : Math.round(widthOf(box) / 2 - 480)), -2);
  const titleWidth = Math.min(widthOf(inner) - 4, TITLE_WIDTH * fonts.line);
  const lines = titleWidth < TITLE_WIDTH * fonts.line && !isTight ? 2 : 1;
  const title = boxAt(
    inner.left + 2,
    // In a short view, the first client has to stay above the ring's labels.
    inner.top + (isSide || heightOf(box) > 240 ? 4 : -2),
    isSide ? titleWidth : 0,
    isSide ? lines * (fonts.line + 3) : 0,
  );
  const client = clientSize(fonts, widthOf(inner));
  const columns = clamp(Math.floor(widthOf(inner) / client.width), 1, Math.max(1, group.clients));
  // Clients form a row along the top, or a column on the left.
  return bestOf(
    [...new Set([columns, 1])].map((across) => {
      const step = across === 1 ? 0 : Math.floor((widthOf(inner) - client.width) / (across - 1));
      const clients = range(group.clients).map((at) =>
        boxAt(
          inner.left + (at % across) * step,
          title.bottom + 2 + Math.floor(at / across) * (client.height + 4),
          client.width,
          client.height,
        ),
      );
      if (!clients.every(({ right, bottom }) => right <= inner.right && bottom <= inner.bottom))
        return undefined;
      const below = { ...inner, top: isSide ? title.bottom : inner.top };
      const last = clients.at(-1);
      const areas = [
        below,
        ...(last === undefined
          ? []
          : [
              { ...below, left: inner.left + client.width / 2 },
              { ...below, left: inner.left + client.width },
              { ...inner, top: last.bottom },
            ]),
      ].filter(
        (area) =>
          widthOf(area) * heightOf(area) >
          group.members * (size.labelWidth * size.labelHeight + (2 * size.radius + 14) ** 2),
      );
      const ring = layOutRing(group.members, size, areas, clients, group.labelSides);
      return (
        ring && {
          value: { box, title, inner, clients, slots: ring.slots },
          score: ring.score,
          link: ring.link,
        }
      );
    }),
  );
}

function layOutRegions(
  needs: Attempt,
  style: LabelStyle,
  radius: number,
): Scored<readonly RegionLayout[]> | undefined {
  const { groups, width, height } = needs;
  const buttonHeight = style.button === undefined ? 0 : needs.buttonHeight;
  const size = {
    ...labelSize(style, needs),
    radius,
    buttonHeight,
    isFlat: style.button === 'flat',
    isWide:
      width > 1.8 * height && groups.length === 1 && groups.every(({ members }) => members > 3),
  };
  const rows = needs.mayStack && (groups.length > 2 || width < 2 * height) ? [1, 2, 3] : [1];
  const bases = style.isTight ? TIGHT_BASES : [width < COMPACT_WIDTH ? 1.5 : 3];
  const grids = [...new Set(rows.map((count) => Math.ceil(groups.length / count)))];
  return bestOf(
    cross(grids, bases).map(([columns, base]) => {
      const value: RegionLayout[] = [];
      let [score, link] = [Infinity, Infinity];
      for (const [at, box] of regionBoxes(needs, columns, base).entries()) {
        const region =
          widthOf(box) < 6 * needs.fonts.line
            ? undefined
            : layOutRegion(box, elementAt(groups, at), size, needs, style);
        if (region === undefined) return undefined;
        value.push(region.value);
        score = Math.min(score, region.score);
        link = Math.min(link, region.link);
      }
      return { value, link, score: score * (columns === grids[0] ? 1 : 0.8) };
    }),
  );
}

/** Returns the regions for a label style, or undefined if it would crowd the members. */
function withLargestDiscs(needs: Attempt, style: LabelStyle): readonly RegionLayout[] | undefined {
  const { groups, width, height } = needs;
  const smallest = style.isSpacious === true ? GOOD_RADIUS : needs.minRadius;
  const least = layOutRegions(needs, style, smallest);
  if (least === undefined) return undefined;
  const isMany = groups.some(({ members }) => members > 5);
  if (least.link < (style.isSpacious === true ? GOOD_LINK : isMany ? 0 : SHORT_LINK))
    return undefined;
  // Clear sides matter more than wide labels and buttons.
  const isOptional = style.button !== undefined || style.role === 'inline';
  if (groups.length > 1 && !isMany && isOptional && least.score < SHORT_LINK) return undefined;
  const largest = Math.max(GOOD_RADIUS, Math.min(width / 12, height / 7.5));
  for (const radius of RADII.filter((each) => each > smallest && each <= largest)) {
    const larger = layOutRegions(needs, style, radius);
    const wanted =
      radius > GOOD_RADIUS
        ? Math.min(GOOD_LINK, least.score * 0.75)
        : Math.min(GOOD_LINK / 2, least.score * 0.7);
    if (larger !== undefined && larger.score >= wanted) return larger.value;
  }
  return least.value;
}

function search(asked: LayoutNeeds): ClusterLayout {
  // The height changes from step to step, which must not turn a partition around.
  const prefersRow = asked.groups.length === 2 && asked.width >= SIDE_BY_SIDE_WIDTH;
  for (let scale = 1; ; scale *= scale > 0.5 ? SHRINK : 0.7) {
    const [width, height] = [
      Math.floor(Math.max(asked.width, 1) / scale),
      Math.floor(Math.max(asked.height, 1) / scale),
    ];
    const needs = { ...asked, width, height };
    // Buttons do not shrink with the drawing.
    const styles =
      scale === 1
        ? needs.styles
        : needs.styles.slice(-2).filter(({ button }) => button === undefined);
    for (const mayStack of prefersRow ? [false, true] : [true])
      for (const style of styles) {
        const regions = withLargestDiscs({ ...needs, mayStack }, style);
        if (regions !== undefined) return { width, height, scale, style, regions };
      }
  }
}

const CACHE_MAX = 64;
const cache = new Map<string, ClusterLayout>();

/** Returns a layout without overlaps. It is cached, because few frames change the geometry. */
export function layOutCluster(needs: LayoutNeeds): ClusterLayout {
  const key = JSON.stringify(needs);
  const layout = cache.get(key) ?? search(needs);
  if (cache.size >= CACHE_MAX) cache.clear();
  cache.set(key, layout);
  return layout;
}
