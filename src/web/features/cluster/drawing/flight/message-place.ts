/** Positions messages between sender and receiver according to virtual time. */

import type { Loss } from '#web/features/cluster/drawing/flight/feed-marks.ts';
import { shownClientName } from '#protocol/lesson-picture.ts';
import {
  contains,
  discBox,
  isFree,
  occupy,
  type Space,
} from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import type { MessageOverflowView, MessageView } from '#protocol/frame.ts';
import {
  offsetRight,
  between,
  round,
  rounded,
  towards,
  type Point,
} from '#web/shared/drawing/point.ts';
import {
  RING_GAP,
  type Box,
  type MemberDisc,
} from '#web/features/cluster/drawing/cluster-view-shape.ts';

/** Message shapes. Several message kinds can share one. */
export type MessageForm =
  | 'append'
  | 'ack'
  | 'nack'
  | 'vote'
  | 'vote-yes'
  | 'vote-no'
  | 'heartbeat'
  | 'snapshot'
  | 'client'
  | 'client-answer'
  | 'other';

/** The members and clients that messages travel between. */
interface MessageEnds {
  readonly regions: readonly { readonly box: Box }[];
  readonly members: readonly MemberDisc[];
  readonly clients: readonly { readonly name: string; readonly place: Point }[];
}

export interface MessageShape {
  readonly message: MessageView;
  readonly form: MessageForm;
  readonly place: Point;
  /** The path of a message that will be lost ends where that happens. */
  readonly path: readonly [Point, Point];
  /** Whether the message was lost at this position. */
  readonly lost: boolean;
  /** The side of a partition that the message cannot leave. */
  readonly side?: Box | undefined;
  /** Whether there is room for a trail behind a lost message. */
  readonly hasTrail?: boolean;
}

export type LossMark = Pick<MessageShape, 'place' | 'path' | 'hasTrail'>;

/** Messages with the same shape and direction, drawn as one with a count. */
export interface BundleShape {
  readonly key: string;
  readonly from: string;
  readonly to: string;
  readonly form: MessageForm;
  readonly place: Point;
  readonly count: number;
  readonly entries: number;
}

/** Messages in flight, drawn individually or in bundles (see {@link BUNDLE_FROM}). */
export interface MessageLayout {
  readonly shapes: readonly MessageShape[];
  readonly bundles: readonly BundleShape[];
}

/**
 * With more messages in flight than this, those with the same direction and shape are bundled. Lost
 * messages are never bundled.
 */
export const BUNDLE_FROM = 48;
/** Position of each shape's bundle, as a fraction of the way from sender to receiver. */
const BUNDLE_AT: Readonly<Record<MessageForm, number>> = {
  append: 0.42,
  ack: 0.42,
  nack: 0.26,
  vote: 0.3,
  'vote-yes': 0.3,
  'vote-no': 0.26,
  heartbeat: 0.16,
  snapshot: 0.6,
  client: 0.42,
  'client-answer': 0.42,
  other: 0.7,
};

/**
 * Pixels that messages keep to the right of their path, so that requests and responses pass each
 * other.
 */
const KEEP_RIGHT = 5;
/** The length of the shortest path, in pixels. */
const PATH_MIN = 2;

const FORMS: Readonly<Record<MessageView['kind'], MessageForm>> = {
  append: 'append',
  'append-ack': 'ack',
  'append-nack': 'nack',
  heartbeat: 'heartbeat',
  'heartbeat-ack': 'heartbeat',
  vote: 'vote',
  'vote-grant': 'vote-yes',
  'vote-refusal': 'vote-no',
  'pre-vote': 'vote',
  'pre-vote-grant': 'vote-yes',
  'pre-vote-refusal': 'vote-no',
  snapshot: 'snapshot',
  'timeout-now': 'other',
  forward: 'client',
  'read-index': 'other',
  'read-index-answer': 'other',
  'non-raft': 'client',
  call: 'client',
  reply: 'client-answer',
  'watch-event': 'client-answer',
};

export const messageForm = (kind: MessageView['kind']): MessageForm => FORMS[kind];

/** Returns the figure that stands for a client. Several of a lesson's clients can share one. */
export const drawnClient = <T extends { readonly name: string }>(
  clients: readonly T[],
  name: string,
): T | undefined =>
  clients.find((each) => each.name === name) ??
  clients.find((each) => each.name === shownClientName(name));

/** Returns the position of a member or client, and the gap that messages keep from it. */
function endOf(
  scene: MessageEnds,
  name: string,
): { readonly place: Point; readonly gap: number } | undefined {
  const shape = scene.members.find(({ member }) => member.name === name);
  if (shape !== undefined) return { place: shape.place, gap: shape.radius + RING_GAP };
  const client = drawnClient(scene.clients, name);
  return client && { place: client.place, gap: 14 };
}

/** Returns the start and end of a message's path, or undefined if one of them is not drawn. */
function messagePath(
  scene: MessageEnds,
  { from, to }: Pick<MessageView, 'from' | 'to'>,
): readonly [Point, Point] | undefined {
  const [a, b] = [endOf(scene, from), endOf(scene, to)];
  if (a === undefined || b === undefined) return undefined;
  // Gaps that overlap would reverse the path, so the smaller one gives way.
  const room = Math.hypot(b.place.x - a.place.x, b.place.y - a.place.y) - PATH_MIN;
  const [before, after] =
    a.gap < b.gap ? [Math.min(a.gap, room - b.gap), b.gap] : [a.gap, Math.min(b.gap, room - a.gap)];
  return [towards(a.place, b.place, before), towards(b.place, a.place, after)];
}

const sideAt = ({ regions }: MessageEnds, point: Point): Box | undefined =>
  regions.find(({ box }) => contains(box, discBox(point, 0)))?.box;

/** Returns the share of a path at which it leaves its side of a partition, if it does. */
function sideExit(scene: MessageEnds, [start, end]: MessageShape['path']): number | undefined {
  const side = sideAt(scene, start);
  if (side === undefined || contains(side, discBox(end, 0))) return undefined;
  const share = (from: number, to: number, low: number, high: number): number =>
    from === to ? 1 : ((to > from ? high : low) - from) / (to - from);
  return Math.min(
    share(start.x, end.x, side.left, side.right),
    share(start.y, end.y, side.top, side.bottom),
  );
}

/** With `still` (reduced motion), messages stay at the midpoint instead of moving. */
export interface PlaceOptions {
  readonly still: boolean;
}

/**
 * Positions the messages in flight at `now` (µs). A lost message stops where it was lost and stays
 * crossed out until it would have arrived.
 */
export function placeMessages(
  scene: MessageEnds,
  {
    messages,
    crowd,
  }: { readonly messages: readonly MessageView[]; readonly crowd: readonly MessageOverflowView[] },
  now: number,
  options: PlaceOptions,
): MessageLayout {
  const shapes: MessageShape[] = [];
  for (const message of messages) {
    const path = messagePath(scene, message);
    if (path === undefined || now < message.sentAt || now > message.arrivesAt) continue;
    const [start, end] = path;
    const way = Math.max(1, message.arrivesAt - message.sentAt);
    const gone = options.still ? 0.5 : Math.min(1, (now - message.sentAt) / way);
    const lost = message.lost !== undefined && (options.still || gone >= message.lost.at);
    // A message that a partition stops must never appear on the other side.
    const exit = message.lost?.reason === 'cut' ? sideExit(scene, path) : undefined;
    const stretch = exit !== undefined && message.lost?.at ? exit / message.lost.at : 1;
    const on = between(
      start,
      end,
      message.lost === undefined ? gone : stretch * Math.min(gone, message.lost.at),
    );
    const place = offsetRight(on, start, end, KEEP_RIGHT);
    shapes.push({
      message,
      form: FORMS[message.kind],
      place: { x: round(place.x), y: round(place.y) },
      path: message.lost?.at ? [start, between(start, end, stretch * message.lost.at)] : path,
      lost,
      side: exit === undefined ? sideAt(scene, on) : sideAt(scene, start),
    });
  }
  if (shapes.length + crowd.length <= BUNDLE_FROM) return { shapes, bundles: [] };
  return bundled(shapes, crowd, scene);
}

function bundled(
  shapes: readonly MessageShape[],
  crowd: readonly MessageOverflowView[],
  scene: MessageEnds,
): MessageLayout {
  const ways = new Map<
    string,
    {
      from: string;
      to: string;
      form: MessageForm;
      count: number;
      entries: number;
      shapes: MessageShape[];
    }
  >();
  const wayOf = (from: string, to: string, form: MessageForm) => {
    const key = `${from}>${to}:${form}`;
    const way = ways.get(key) ?? { from, to, form, count: 0, entries: 0, shapes: [] };
    ways.set(key, way);
    return way;
  };
  for (const shape of shapes) {
    if (shape.lost) continue;
    const way = wayOf(shape.message.from, shape.message.to, shape.form);
    way.count++;
    way.entries += shape.message.entries;
    way.shapes.push(shape);
  }
  for (const { from, to, kind, count } of crowd) wayOf(from, to, FORMS[kind]).count += count;
  const alone = shapes.filter(({ lost }) => lost).slice(-BUNDLE_FROM);
  const bundles: BundleShape[] = [];
  for (const [key, { from, to, form, count, entries, shapes: own }] of ways) {
    if (count === 1) {
      alone.push(...own);
      continue;
    }
    const path = messagePath(scene, { from, to });
    if (path === undefined) continue;
    const [start, end] = path;
    const place = offsetRight(between(start, end, BUNDLE_AT[form]), start, end, 2 * KEEP_RIGHT);
    bundles.push({
      key,
      from,
      to,
      form,
      place: { x: round(place.x), y: round(place.y) },
      count,
      entries,
    });
  }
  return { shapes: alone, bundles };
}

export const fitsTrail = ({ place, path }: LossMark, space: Space): boolean =>
  [14, 26].every((back) => isFree(discBox(towards(place, path[0], back), 3), space));

/** Returns a mark close to where each lost message ended, and the space that the marks leave. */
export function placeLosses(
  scene: MessageEnds,
  losses: readonly Pick<Loss, 'from' | 'to' | 'reason'>[],
  free: Space,
): { readonly marks: readonly LossMark[]; readonly space: Space } {
  let space = free;
  const marks = losses.flatMap((loss) => {
    const path = messagePath(scene, loss);
    if (path === undefined) return [];
    // A cut link has its own cross in the middle.
    const end =
      sideExit(scene, path) ?? (loss.reason === 'dead' || loss.reason === 'tls' ? 0.92 : 0.38);
    const place = [0, -6, 12, 24, 40]
      .map((back) =>
        between(...path, end - back / Math.hypot(path[1].x - path[0].x, path[1].y - path[0].y)),
      )
      .map((on) => rounded(offsetRight(on, ...path, KEEP_RIGHT)))
      .find((each) => isFree(discBox(each, 6), free));
    // One mark stands for all losses at the same place.
    if (place === undefined || !isFree(discBox(place, 6), space)) return [];
    space = occupy(space, [discBox(place, 10)]);
    return { place, path, hasTrail: fitsTrail({ place, path }, free) };
  });
  return { marks, space };
}
