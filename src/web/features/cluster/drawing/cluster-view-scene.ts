/**
 * The static part of the cluster view: members, links, partition lines and clients. See
 * message-place.ts for messages.
 */

import { assertDefined } from '#base/assert.ts';
import type { ClientView, Frame } from '#protocol/frame.ts';
import {
  clientShape,
  clientSlots,
  rankClients,
  type ClientShape,
  type ClientSlot,
} from '#web/features/cluster/drawing/client-layout.ts';
import { fontSizes, occupy, type Space } from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import { cutCurves } from '#web/features/cluster/drawing/cut-line.ts';
import { labelCuts, type CutShape } from '#web/features/cluster/drawing/cut-label.ts';
import { linkShapes, type LinkShape } from '#web/features/cluster/drawing/link-shapes.ts';
import { sideShades, type SideShade } from '#web/features/cluster/drawing/shades/side-shades.ts';
import { between, round, rounded } from '#web/shared/drawing/point.ts';
import {
  layOutRing,
  spaceAround,
  type RingLayout,
  type RingOptions,
} from '#web/features/cluster/drawing/ring-layout.ts';
import type { MemberShape } from '#web/features/cluster/drawing/cluster-view-shape.ts';

export interface ClusterViewScene {
  readonly ring: RingLayout;
  readonly members: readonly MemberShape[];
  readonly links: readonly LinkShape[];
  readonly cuts: readonly CutShape[];
  readonly shades: readonly SideShade[];
  readonly clients: readonly ClientShape[];
  /** The note that all links share, which is shown only once. */
  readonly everyLink: string;
  /** The space that is left for the labels of messages. */
  readonly space: Space;
}

export interface SceneOptions extends RingOptions {
  /** The label of a partition line. */
  readonly cutLabel?: string;
}

/** A learner's radius relative to a voter's. */
const LEARNER = 0.78;
/** With more links than this, an identical note is shown once instead of on each link. */
const NOTES_MAX = 2;
/** Fraction of the distance that a note moves toward the center of a narrow ring. */
const NOTE_INWARDS = 0.3;
const CACHE_MAX = 32;

/** Returns a cache for a layout search. Most frames change the scene, but not its geometry. */
function createCache<T>(): (key: string, compute: () => T) => T {
  const entries = new Map<string, { readonly value: T }>();
  return (key, compute) => {
    const entry = entries.get(key) ?? { value: compute() };
    if (entries.size >= CACHE_MAX) entries.clear();
    entries.set(key, entry);
    return entry.value;
  };
}

const cachedRing = createCache<RingLayout>();
const cachedClients = createCache<readonly ClientSlot[] | undefined>();
const cachedCurves = createCache<readonly CutShape['curve'][]>();
const cachedCuts = createCache<Pick<ClusterViewScene, 'cuts' | 'space'>>();

/** Places as many clients as fit, in their original order. */
function placeClients(
  ring: RingLayout,
  ringKey: string,
  clients: readonly ClientView[],
): readonly ClientSlot[] {
  for (let kept = rankClients(clients); kept.length > 0; kept = kept.slice(0, -1)) {
    const names = clients.map(({ name }) => name).filter((name) => kept.includes(name));
    const slots = cachedClients(ringKey + JSON.stringify(names), () => clientSlots(ring, names));
    if (slots !== undefined) return slots;
  }
  return [];
}

/** Lays out a frame at `width` × `height` pixels. */
export function clusterViewScene(
  frame: Pick<Frame, 'members' | 'clients' | 'links' | 'partition'>,
  width: number,
  height: number,
  options: SceneOptions = {},
): ClusterViewScene {
  const names = frame.members.map(({ name }) => name);
  const ringKey = JSON.stringify([names, width, height, options]);
  const ring = cachedRing(ringKey, () => layOutRing(names, width, height, options));
  const members = frame.members.map((member, at): MemberShape => {
    const { place, radius, label, crown } = assertDefined(ring.slots[at], 'a slot');
    return { member, place, label, crown, radius: round(radius * (member.learner ? LEARNER : 1)) };
  });

  const slots = placeClients(ring, ringKey, frame.clients);
  const clients = slots.map((slot) => {
    const client = frame.clients.find(({ name }) => name === slot.name);
    return clientShape(slot, assertDefined(client, slot.name), members);
  });

  const cutKey = ringKey + JSON.stringify(frame.partition);
  const { cuts, space } = cachedCuts(cutKey + JSON.stringify(slots.map(({ name }) => name)), () => {
    const free = occupy(
      spaceAround(ring),
      slots.map(({ box }) => box),
    );
    const curves = cachedCurves(cutKey, () => cutCurves(ring, names, frame.partition));
    const shapes = labelCuts(curves, options.cutLabel ?? '', fontSizes(ring.largeText).cut, free);
    const labels = shapes.flatMap(({ label }) => label?.box ?? []);
    return { cuts: shapes, space: occupy(free, labels) };
  });

  // In a narrow view, names sit below the members, next to the outer links.
  const links = linkShapes(members, frame).map((link) =>
    ring.compact
      ? { ...link, middle: rounded(between(link.middle, ring.centre, NOTE_INWARDS)) }
      : link,
  );
  const [first] = links;
  const alike =
    links.length > NOTES_MAX &&
    first !== undefined &&
    first.note !== '' &&
    links.every((link) => link.note === first.note);
  return {
    ring,
    members,
    links: alike ? links.map((link) => ({ ...link, note: '' })) : links,
    cuts,
    shades: sideShades(members, frame.partition),
    clients,
    everyLink: alike ? first.note : '',
    space,
  };
}
