/** The parts of a lesson's picture that do not move: members, links and partition lines. */

import { mean } from 'd3';
import { elementAt } from '#base/assert.ts';
import type { Frame, MemberView } from '#protocol/frame.ts';
import { between, offsetRight, rounded, towards, type Point } from '#web/shared/drawing/point.ts';
import {
  boxAt,
  discBox,
  isFree,
  occupy,
  textWidth,
  type Space,
} from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import type { Box } from '#web/features/cluster/drawing/cluster-view-shape.ts';
import { cutRuns, isScattered } from '#web/features/cluster/drawing/cut-line.ts';
import { linkShapes, type LinkShape } from '#web/features/cluster/drawing/link-shapes.ts';
import { placeMessages } from '#web/features/cluster/drawing/message-place.ts';
import { freeBoxNear } from '#web/features/course/picture/drawing/free-box.ts';
import type { MemberText, PictureWords } from '#web/features/course/picture/drawing/member-text.ts';
import { sidesOf } from '#web/features/course/picture/drawing/membership.ts';
import {
  spaceOf,
  type PictureLayout,
  type PictureSlot,
} from '#web/features/course/picture/drawing/picture-layout.ts';

export interface PictureMember extends PictureSlot {
  readonly member: MemberView;
  readonly text: MemberText;
}

/** The size of a partition's side, or the settings of a slow link. */
export interface PictureNote {
  readonly kind: 'side' | 'link';
  readonly text: string;
  readonly box: Box;
}

export interface PictureScene {
  readonly layout: PictureLayout;
  readonly members: readonly PictureMember[];
  readonly links: readonly LinkShape[];
  /** SVG paths of the partition lines. */
  readonly cuts: readonly string[];
  readonly notes: readonly PictureNote[];
  /** The space that is left for the labels of messages. */
  readonly space: Space;
}

/** How far a partition line extends beyond the ring, in pixels. */
const OVERHANG = { wide: 44, compact: 16 } as const;
const NOTE = { font: 13, height: 20, padding: 7 } as const;
/** Where a link's note may go, as fractions of the link. */
const NOTE_ALONG = [0.5, 0.38, 0.62, 0.26, 0.74];
/** The room that a paused message needs around its center, in pixels. */
export const DOT_RADIUS = 10;

interface SceneFrame extends Pick<Frame, 'members' | 'links' | 'partition'> {
  /** The messages that are drawn while time is paused. Notes keep clear of them. */
  readonly paused?: Pick<Frame, 'messages' | 'now'> | undefined;
}

export const centerOf = (slots: readonly Pick<PictureSlot, 'place'>[]): Point => ({
  x: mean(slots, ({ place }) => place.x) ?? 0,
  y: mean(slots, ({ place }) => place.y) ?? 0,
});

/** Returns a curve that enters the ring before a run of members and leaves it after them. */
function cutPath(
  { slots, isCompact, height }: PictureLayout,
  first: number,
  count: number,
): string {
  const center = centerOf(slots);
  const gateBefore = (at: number): readonly string[] => {
    const a = elementAt(slots, (at + slots.length - 1) % slots.length).place;
    const b = elementAt(slots, at % slots.length).place;
    const middle = between(a, b, 0.5);
    const overhang = OVERHANG[isCompact ? 'compact' : 'wide'];
    // Between two members, the middle is the center, which gives no direction.
    const outside =
      slots.length === 2
        ? offsetRight(middle, a, b, -2 * overhang)
        : towards(middle, center, -overhang);
    const inBox = { x: outside.x, y: Math.max(4, Math.min(outside.y, height - 4)) };
    return [inBox, middle, between(middle, center, 0.85)]
      .map(rounded)
      .map(({ x, y }) => `${x} ${y}`);
  };
  const [start, entry, firstControl] = gateBefore(first);
  const [end, exit, secondControl] = gateBefore(first + count);
  return `M${start}L${entry}C${firstControl} ${secondControl} ${exit}L${end}`;
}

/** Shortens a link's note: `→ 40ms ← 60ms` has no direction in a drawing. */
const shortNote = (note: string): string =>
  note
    .replace(/^[→←] /, '')
    .replace(' ← ', ' / ')
    .replaceAll('ms..', '–')
    .replaceAll('ms', ' ms');

/** @param voters if given, each side of a partition is labeled with its share of them */
export function pictureScene(
  layout: PictureLayout,
  frame: SceneFrame,
  texts: readonly MemberText[],
  voters: readonly string[] | undefined,
  words: PictureWords,
): PictureScene {
  const members = frame.members.map((member, at) => ({
    ...elementAt(layout.slots, at),
    member,
    text: elementAt(texts, at),
  }));
  const inCluster = members.filter(({ text }) => !text.isRemoved);
  const links = linkShapes(inCluster, frame);
  const names = frame.members.map(({ name }) => name);
  const cuts = cutRuns(names, frame.partition).map((run) => cutPath(layout, run.first, run.count));

  const { messages = [], now = 0 } = frame.paused ?? {};
  const dots = placeMessages({ members, clients: [] }, { messages, crowd: [] }, now, {
    still: false,
  }).shapes.map(({ place }) => discBox(place, DOT_RADIUS));
  let space = occupy(spaceOf(layout), dots);
  const notes: PictureNote[] = [];
  const addNote = (kind: PictureNote['kind'], text: string, spots: readonly Point[]): void => {
    const size = { width: textWidth(text, NOTE.font) + 2 * NOTE.padding, height: NOTE.height };
    const box =
      spots
        .map(({ x, y }) => boxAt(x - size.width / 2, y - size.height / 2, size.width, size.height))
        .find((each) => isFree(each, space)) ?? freeBoxNear(elementAt(spots, 0), size, space);
    if (box === undefined) return;
    notes.push({ kind, text, box });
    space = occupy(space, [boxAt(box.left - 2, box.top - 2, size.width + 4, size.height + 4)]);
  };
  if (voters !== undefined)
    for (const side of sidesOf(frame)) {
      const size = side.filter((name) => voters.includes(name)).length;
      const own = members.filter(({ member }) => side.includes(member.name));
      // The center of members that are not neighbors would be on another side.
      const rest = names.filter((name) => !side.includes(name));
      const near = centerOf(isScattered(names, [side, rest]) ? own.slice(0, 1) : own);
      addNote('side', words.picture.side(size, voters.length), [near]);
    }
  const slow = links.filter(({ note, severed }) => note !== '' && !severed);
  const common = slow[0]?.note ?? '';
  if (slow.length > 2 && links.every(({ note }) => note === common))
    addNote('link', words.page.stage.everyLink(shortNote(common)), [centerOf(members)]);
  else
    for (const { note, a, b } of slow)
      addNote(
        'link',
        shortNote(note),
        NOTE_ALONG.map((share) => between(a, b, share)),
      );
  return { layout, members, links, cuts, notes, space };
}
