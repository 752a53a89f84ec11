/** Finds room for each tally's meter beside its member. Lengths are in pixels. */

import { range } from 'd3';
import { elementAt } from '#base/assert.ts';
import type { TallyView } from '#protocol/frame.ts';
import { between, rounded, towards, type Point } from '#web/shared/drawing/point.ts';
import {
  boxesAround,
  clamp,
  contains,
  discBox,
  grow,
  isFree,
  nearestIn,
  occupy,
  overlap,
  shift,
  touchesDisc,
  type Space,
} from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import {
  lineBox,
  type ClusterViewScene,
} from '#web/features/cluster/drawing/cluster-view-scene.ts';
import {
  RING_GAP,
  type Box,
  type MemberDisc,
} from '#web/features/cluster/drawing/cluster-view-shape.ts';

/** The sizes do not depend on the text, so that a meter stays in place while it counts. */
const METERS = [
  { form: 'full', width: 184, height: 46, cost: 0 },
  { form: 'wrapped', width: 120, height: 52, cost: 25 },
  { form: 'compact', width: 88, height: 36, cost: 110 },
  { form: 'narrow', width: 60, height: 32, cost: 400 },
  { form: 'cells', width: 60, height: 20, cost: 400 },
] as const;
/** The height of a line of text in a meter. */
export const METER_LINE = 15;
/** Each form can have an extra line for its member's name. */
const SIZES = METERS.flatMap((size) => [
  { ...size, isNamed: false },
  { ...size, isNamed: true, height: size.height + METER_LINE, cost: size.cost + 60 },
]);
/**
 * A meter needs a name unless every other member is this much further away than its own, and no
 * other member's label is this close beside it.
 */
const CLEAR_MARGIN = 12;
const DISTANCES = [3, 16, 32, 50, 72, 92];
/** Points along a link that a meter should leave free for messages. */
const ALONG = [0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8];
/**
 * The costs of covering one such point, of standing behind a label, of being closer to another
 * member, and of lacking a name that is needed. Like the cost of a smaller form, each is added to
 * the distance from the member.
 */
const COST = { covering: 24, behind: 50, misleading: 90, unnamed: 1000 } as const;

function gapTo(box: Box, point: Point): number {
  const { x, y } = nearestIn(box, point);
  return Math.hypot(x - point.x, y - point.y);
}

export interface MeterShape {
  readonly tally: TallyView;
  readonly form: (typeof METERS)[number]['form'];
  readonly box: Box;
  readonly isNamed: boolean;
  /** The SVG path from the member's ring to the meter. It skips the texts on the way. */
  readonly pointer: string;
  /** Set during a glide, while the meter would cover something. */
  readonly isHidden?: boolean;
  /** The clients' requests in the same drawing, which the meter must not seem to be about. */
  readonly requests?: readonly string[];
}

type MeterPlace = Omit<MeterShape, 'tally'>;

/** Returns the point on a member's ring that faces its meter. */
const anchorOf = ({ place, radius }: MemberDisc, box: Box): Point =>
  towards(place, nearestIn(box, place), radius + RING_GAP - 2);

function pointerPath(anchor: Point, box: Box, { members, clients }: ClusterViewScene): string {
  const boxes = [...members, ...clients].flatMap(({ lines }) => lines.map(lineBox));
  const points = range(17).map((at) => rounded(between(anchor, nearestIn(box, anchor), at / 16)));
  const clear = points.map((point) => !boxes.some((each) => touchesDisc(each, point, 2)));
  return points
    .map(({ x, y }, at) =>
      !clear[at] || (clear[at - 1] && clear[at + 1]) ? '' : `${clear[at - 1] ? 'L' : 'M'}${x} ${y}`,
    )
    .join('');
}

/** Returns whether cells alone will do. Other counts would be read as the latest request's. */
const isElection = ({ subject }: TallyView): boolean =>
  subject === 'vote' || subject === 'pre-vote';

function placeMeter(
  tally: TallyView,
  scene: ClusterViewScene,
  space: Space,
): MeterPlace | undefined {
  const own = scene.members.find(({ member }) => member.name === tally.member);
  if (own === undefined) return undefined;
  const { place, radius } = own;
  const side = scene.regions.find(({ box }) => contains(box, discBox(place, 1)));
  const traffic = [...scene.members, ...scene.clients]
    .filter((other) => other !== own)
    .flatMap((other) => ALONG.map((share) => between(place, other.place, share)));
  const labels = scene.members
    .filter((other) => other !== own)
    .flatMap(({ lines }) => lines.map((line) => grow(lineBox(line), CLEAR_MARGIN, 0)));
  const penaltyOf = (box: Box, anchor: Point, isNamed: boolean): number => {
    const pointer = between(anchor, nearestIn(box, place), 0.5);
    const gap = gapTo(box, place);
    const otherGap = Math.min(
      ...scene.members.filter((each) => each !== own).map((each) => gapTo(box, each.place)),
    );
    const isUnclear = otherGap < gap + CLEAR_MARGIN || labels.some((each) => overlap(box, each));
    return (
      COST.covering * traffic.filter((each) => touchesDisc(box, each, 12)).length +
      COST.behind * Number(space.boxes.some((each) => touchesDisc(each, pointer, 6))) +
      COST.misleading * Number(otherGap < gap) +
      COST.unnamed * Number(!isNamed && isUnclear)
    );
  };
  let best: MeterPlace | undefined;
  let least = Infinity;
  const unfit = [isElection(tally) ? 'narrow' : 'cells', ...(scene.isCompact ? ['full'] : [])];
  for (const size of SIZES.filter(({ form }) => !unfit.includes(form)))
    for (const distance of DISTANCES) {
      const base = distance + size.cost;
      if (base >= least) break;
      for (const wanted of boxesAround(place, radius + RING_GAP + distance, size)) {
        // Above or below a member at the edge of its side, a meter fits only off center.
        const left = side
          ? clamp(wanted.left, side.box.left + 2, side.box.right - size.width - 2)
          : wanted.left;
        const box = { ...wanted, left, right: left + size.width };
        if (!isFree(grow(box, 2), space) || (side && !contains(side.box, box))) continue;
        const anchor = anchorOf(own, box);
        const cost = base + penaltyOf(box, anchor, size.isNamed);
        if (cost >= least) continue;
        [best, least] = [
          { form: size.form, isNamed: size.isNamed, box, pointer: pointerPath(anchor, box, scene) },
          cost,
        ];
      }
    }
  return best;
}

/** The last search in each space. Timers and counts change far more often than the geometry. */
const searches = new WeakMap<
  Space,
  {
    readonly key: string;
    readonly places: readonly (MeterPlace | undefined)[];
    readonly space: Space;
  }
>();

interface Meters {
  readonly meters: readonly MeterShape[];
  readonly space: Space;
}

/** Moves each meter of a glide's destination along with its member. */
function followMembers(
  scene: ClusterViewScene,
  destination: ClusterViewScene,
  tallies: readonly TallyView[],
): Meters {
  let { space } = scene;
  const meters = placeMeters(destination, tallies).meters.map((meter) => {
    const at = scene.members.findIndex(({ member }) => member.name === meter.tally.member);
    const [own, end] = [elementAt(scene.members, at), elementAt(destination.members, at).place];
    const box = shift(meter.box, { x: own.place.x - end.x, y: own.place.y - end.y });
    if (!isFree(box, space)) return { ...meter, box, pointer: '', isHidden: true };
    space = occupy(space, [box]);
    return { ...meter, box, pointer: pointerPath(anchorOf(own, box), box, scene) };
  });
  return { meters, space };
}

/** Returns the meters that fit, and the space that they leave. */
export function placeMeters(scene: ClusterViewScene, tallies: readonly TallyView[]): Meters {
  if (scene.glide !== undefined) return followMembers(scene, scene.glide.destination, tallies);
  const key = JSON.stringify([
    tallies.map((tally) => [tally.member, isElection(tally)]),
    scene.members.map(({ place, radius }) => [place, radius]),
    scene.clients.map(({ place }) => place),
  ]);
  let found = searches.get(scene.space);
  if (found?.key !== key) {
    let { space } = scene;
    const places = tallies.map((tally) => {
      const place = placeMeter(tally, scene, space);
      if (place !== undefined) space = occupy(space, [place.box]);
      return place;
    });
    found = { key, places, space };
    searches.set(scene.space, found);
  }
  const requests = scene.clients.flatMap(({ request }) => request ?? []);
  const meters = found.places.flatMap((place, at) =>
    place ? { ...place, tally: elementAt(tallies, at), requests } : [],
  );
  return { meters, space: found.space };
}
