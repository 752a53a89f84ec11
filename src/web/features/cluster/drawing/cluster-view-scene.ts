/**
 * The static part of the cluster view: members, links, partition lines and clients. See
 * message-place.ts for messages.
 */

import type { Frame } from '#protocol/frame.ts';
import { clientShapes, type ClientShape } from '#web/features/cluster/drawing/client-layout.ts';
import { cutShapes, type CutShape } from '#web/features/cluster/drawing/cut-line.ts';
import { placeCutLabel } from '#web/features/cluster/drawing/cut-label.ts';
import {
  isSevered,
  linkShapes,
  type LinkShape,
} from '#web/features/cluster/drawing/link-shapes.ts';
import { crownPlace, placeNames } from '#web/features/cluster/drawing/member-label.ts';
import { between, round, rounded } from '#web/shared/drawing/point.ts';
import {
  layOutRing,
  type RingLayout,
  type RingOptions,
} from '#web/features/cluster/drawing/ring-layout.ts';
import type { MemberShape } from '#web/features/cluster/drawing/cluster-view-shape.ts';

export interface ClusterViewScene {
  readonly ring: RingLayout;
  readonly members: readonly MemberShape[];
  readonly links: readonly LinkShape[];
  readonly cuts: readonly CutShape[];
  readonly clients: readonly ClientShape[];
  /** The note that all links share, which is shown only once. */
  readonly everyLink: string;
}

/** A learner's radius relative to a voter's. */
const LEARNER = 0.78;
/** With more links than this, an identical note is shown once instead of on each link. */
const NOTES_MAX = 2;
/** Fraction of the distance that a note moves toward the center of a narrow ring. */
const NOTE_INWARDS = 0.3;

/** Lays out a frame at `width` × `height` pixels. */
export function clusterViewScene(
  frame: Pick<Frame, 'members' | 'clients' | 'links' | 'partition'>,
  width: number,
  height: number,
  options: RingOptions = {},
): ClusterViewScene {
  const { members, partition } = frame;
  const ring = layOutRing(members.length, width, height, options);
  const names = members.map((member) => member.name);
  const apart = (a: string | undefined, b: string | undefined): boolean =>
    isSevered([], partition, a ?? '', b ?? '');
  // On a larger ring, the next member occupies the space to the right.
  const cutLeft =
    members.length <= 7 && apart(names[0], names.at(-1)) && !apart(names[0], names[1]);
  const discs = members.map((member, at) => ({
    member,
    place: ring.members[at] ?? ring.centre,
    radius: member.learner ? round(ring.nodeRadius * LEARNER) : ring.nodeRadius,
  }));
  const named = placeNames(ring, discs, cutLeft);
  const shapes = named.map((shape): MemberShape => {
    const others = named.filter((other) => other !== shape);
    return { ...shape, crown: crownPlace(ring, shape, others) };
  });
  // In a narrow view, names sit below the members, next to the outer links.
  const links = linkShapes(shapes, frame).map((link) =>
    ring.compact
      ? { ...link, middle: rounded(between(link.middle, ring.centre, NOTE_INWARDS)) }
      : link,
  );
  const clients = clientShapes(ring, shapes, frame.clients);
  const [note] = links;
  const alike =
    links.length > NOTES_MAX &&
    note !== undefined &&
    links.every((link) => link.note === note.note);
  return {
    ring,
    members: shapes,
    links: alike ? links.map((link) => ({ ...link, note: '' })) : links,
    cuts: cutShapes(ring, shapes, partition).map((cut) =>
      placeCutLabel(cut, shapes, clients, ring),
    ),
    clients,
    everyLink: alike ? note.note : '',
  };
}
