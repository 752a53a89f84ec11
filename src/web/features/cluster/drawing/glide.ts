/** The scenes between two layouts. Everything in them follows from the members' positions. */

import { range, sum } from 'd3';
import { between, round, rounded, type Point } from '#web/shared/drawing/point.ts';
import { clientLink } from '#web/features/cluster/drawing/client-layout.ts';
import {
  clamp,
  crownBox,
  crownHeight,
  isFree,
  occupy,
  shift,
  type Space,
} from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import {
  lineBox,
  type ClusterViewScene,
  type MemberShape,
} from '#web/features/cluster/drawing/cluster-view-scene.ts';
import {
  RING_GAP,
  RING_WIDTH,
  type Box,
} from '#web/features/cluster/drawing/cluster-view-shape.ts';
import { linkEnds } from '#web/features/cluster/drawing/link-shapes.ts';
import type { TextLine } from '#web/features/cluster/drawing/member-label.ts';

type Disc = Pick<MemberShape, 'place' | 'radius'>;

interface Path extends Disc {
  /** The distance from a straight path at the halfway point. */
  readonly bend: Point;
}

/** Where each member and client starts, by name and in the coordinates of the destination. */
export interface Glide {
  readonly paths: ReadonlyMap<string, Path>;
  readonly clients: ReadonlyMap<string, Point>;
  readonly sidesOpacity: number;
}

const STRAIGHT: Point = { x: 0, y: 0 };
/** The bends to try, in pixels, from the smallest. */
const BENDS = [30, 60, 100, 150].flatMap((length) =>
  range(8).map((at) => ({
    x: length * Math.cos((at * Math.PI) / 4),
    y: length * Math.sin((at * Math.PI) / 4),
  })),
);
/** The shares of a glide's duration at which paths are compared. */
const SAMPLES = range(2, 23).map((at) => at / 24);

const ease = (share: number): number => share * share * (3 - 2 * share);
const minus = (a: Point, b: Point): Point => ({ x: a.x - b.x, y: a.y - b.y });

function discAt(path: Path, end: Disc, { width, height }: ClusterViewScene, share: number): Disc {
  const way = ease(share);
  // A disc shrinks early and grows late, which leaves room to pass.
  const resized = clamp(end.radius < path.radius ? 4 * share : 4 * share - 3, 0, 1);
  const radius = round(path.radius + (end.radius - path.radius) * resized);
  const [{ x, y }, bent] = [between(path.place, end.place, way), 4 * way * (1 - way)];
  const reach = radius + RING_GAP;
  const place = rounded({
    x: clamp(x + bent * path.bend.x, reach, width - reach),
    y: clamp(y + bent * path.bend.y, reach + crownHeight(radius), height - reach),
  });
  return { place, radius };
}

/** Returns how far two members run into each other, summed over the samples. */
const collision = (one: readonly Disc[], other: readonly Disc[]): number =>
  sum(one, ({ place, radius }, at) => {
    const disc = other[at];
    if (disc === undefined) return 0;
    const { x, y } = minus(place, disc.place);
    return Math.max(0, radius + disc.radius + 2 * RING_WIDTH - Math.sqrt(x * x + y * y)) ** 2;
  });

/** Plans the way from the scene on the screen to a new one. Members swerve around each other. */
export function planGlide(from: ClusterViewScene, to: ClusterViewScene): Glide {
  // In a view that has shrunk, the members start closer together, so that none is clipped.
  const zoom = from.scale / to.scale;
  const [scaleX, scaleY] = [
    Math.min(zoom, to.width / from.width),
    Math.min(zoom, to.height / from.height),
  ];
  const fitted = ({ x, y }: Point): Point => ({ x: x * scaleX, y: y * scaleY });
  const routeOf = (end: MemberShape, path: Path) => ({
    end,
    path,
    discs: SAMPLES.map((share) => discAt(path, end, to, share)),
  });
  const routes = to.members.map((end) => {
    const old = from.members.find(({ member }) => member.name === end.member.name);
    return routeOf(end, {
      place: old ? fitted(old.place) : end.place,
      radius: old ? old.radius * Math.min(scaleX, scaleY) : end.radius,
      bend: STRAIGHT,
    });
  });
  for (let pass = 0; pass < 3; pass++)
    for (const [at, { end, path, discs }] of routes.entries()) {
      const costOf = (own: readonly Disc[]): number =>
        sum(routes, (other) => (other.end === end ? 0 : collision(own, other.discs)));
      let least = costOf(discs);
      for (const bend of BENDS) {
        if (least === 0) break;
        const route = routeOf(end, { ...path, bend });
        const cost = costOf(route.discs);
        if (cost < least) [routes[at], least] = [route, cost];
      }
    }
  return {
    paths: new Map(routes.map(({ end, path }) => [end.member.name, path])),
    clients: new Map(from.clients.map(({ name, box }) => [name, fitted(corner(box))])),
    sidesOpacity: from.regions.length === to.regions.length ? (from.glide?.sidesOpacity ?? 1) : 0,
  };
}

const corner = ({ left, top }: Box): Point => ({ x: left, y: top });

const shiftLines = (lines: readonly TextLine[], by: Point): readonly TextLine[] =>
  lines.map((line) => ({ ...line, ...rounded({ x: line.x + by.x, y: line.y + by.y }) }));

/**
 * Returns the scene after a share of a glide's duration. Labels and buttons are already at their
 * final place beside their members. They are hidden while they would cover something or be clipped.
 */
export function sceneDuring(glide: Glide, to: ClusterViewScene, share: number): ClusterViewScene {
  const moved = to.members.map((end): MemberShape => {
    const path = glide.paths.get(end.member.name) ?? { ...end, bend: STRAIGHT };
    const disc = discAt(path, end, to, share);
    const [{ box, anchor, button }, by] = [end.label, minus(disc.place, end.place)];
    const label = { anchor, box: shift(box, by), button: button && shift(button, by) };
    return { ...end, ...disc, label, lines: shiftLines(end.lines, by), settled: end };
  });
  let space: Space = {
    width: to.width,
    height: to.height,
    discs: moved,
    boxes: moved.filter(({ text }) => text.role === 'leader').map(crownBox),
  };
  /** Takes the room for some boxes, and returns false if it is not free. */
  const claim = (boxes: readonly Box[]): boolean => {
    const fits = boxes.every((box) => isFree(box, space));
    if (fits) space = occupy(space, boxes);
    return fits;
  };
  // Names come first, because they show who is going where.
  const members = moved
    .map((shape) => ({ ...shape, hidesLabel: !claim(shape.lines.map(lineBox)) }))
    .map((shape) => ({ ...shape, hidesButton: !claim([shape.label.button ?? []].flat()) }));
  const discOf = (name: string): MemberShape | undefined =>
    members.find(({ member }) => member.name === name);
  const clients = to.clients.map((end) => {
    const last = corner(end.box);
    const by = minus(between(glide.clients.get(end.name) ?? last, last, ease(share)), last);
    const [box, place] = [shift(end.box, by), { x: end.place.x + by.x, y: end.place.y + by.y }];
    const [lines, link] = [shiftLines(end.lines, by), clientLink(end, place, members)];
    return { ...end, box, place, lines, link, isHidden: !claim([box]), settled: end };
  });
  const links = to.links.map((link) => {
    const [one, other] = [discOf(link.from), discOf(link.to)];
    return one && other ? { ...link, ...linkEnds(one, other) } : link;
  });
  const regions = to.regions.map((region) => ({
    ...region,
    hidesTitle: !claim(region.lines.map(lineBox)),
  }));
  const sidesOpacity = glide.sidesOpacity + (1 - glide.sidesOpacity) * share;
  return {
    ...to,
    members,
    clients,
    links,
    regions,
    space,
    notes: [],
    glide: { destination: to, sidesOpacity },
  };
}
