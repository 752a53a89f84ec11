/** Layout of the links between members, including cuts and other faults. */

import { mean } from 'd3';
import type { LocaleMessages } from '#i18n/en/page.ts';
import type { Frame, LinkView } from '#protocol/frame.ts';
import { between, offsetRight, rounded, towards, type Point } from '#web/shared/drawing/point.ts';
import {
  isFree,
  occupy,
  textBox,
  textWidth,
  type Space,
} from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import {
  RING_GAP,
  type Box,
  type MemberDisc,
} from '#web/features/cluster/drawing/cluster-view-shape.ts';

/** A link between two members. `severed` means that both directions are cut. */
export interface LinkShape {
  readonly from: string;
  readonly to: string;
  readonly a: Point;
  readonly b: Point;
  readonly severed: boolean;
  /** Set if only one direction is cut: `there` for `from` → `to`, and `back` for the reverse. */
  readonly oneWay: 'there' | 'back' | undefined;
  /** Whether a partition separates the two members. The divider is drawn instead of the link. */
  readonly isAcross: boolean;
  readonly idle: boolean;
  /** Other non-default settings, such as latency or loss. Empty if there are none. */
  readonly note: string;
}

/** Combines the notes of both directions. */
function noteOf(links: readonly LinkView[], a: string, b: string): string {
  const there = links.find((link) => link.from === a && link.to === b)?.note ?? '';
  const back = links.find((link) => link.from === b && link.to === a)?.note ?? '';
  if (there === back) return there;
  return there === '' ? `← ${back}` : back === '' ? `→ ${there}` : `→ ${there} ← ${back}`;
}

const isCut = (links: readonly LinkView[], from: string, to: string): boolean =>
  links.some((link) => link.cut && link.from === from && link.to === to);

export const linkEnds = (from: MemberDisc, to: MemberDisc): Pick<LinkShape, 'a' | 'b'> => ({
  a: rounded(towards(from.place, to.place, from.radius + RING_GAP)),
  b: rounded(towards(to.place, from.place, to.radius + RING_GAP)),
});

/** Returns one link per pair of members. */
export function linkShapes(
  shapes: readonly MemberDisc[],
  { links, partition }: Pick<Frame, 'links' | 'partition'>,
): readonly LinkShape[] {
  return shapes.flatMap((from, at) =>
    shapes.slice(at + 1).map((to): LinkShape => {
      const [one, other] = [from.member.name, to.member.name];
      const [there, back] = [isCut(links, one, other), isCut(links, other, one)];
      return {
        from: one,
        to: other,
        ...linkEnds(from, to),
        severed: there && back,
        oneWay: there === back ? undefined : there ? 'there' : 'back',
        isAcross: partition.filter((side) => side.includes(one) || side.includes(other)).length > 1,
        idle: from.member.life !== 'up' || to.member.life !== 'up',
        note: noteOf(links, one, other),
      };
    }),
  );
}

export interface LinkNote extends Point {
  readonly text: string;
  readonly box: Box;
}

/** Shortens a link's note: `→ 40ms ← 60ms` has no direction in a drawing. */
const shortNote = (note: string): string =>
  note
    .replace(/^[→←] /, '')
    .replace(' ← ', ' / ')
    .replaceAll('ms..', '–')
    .replaceAll('ms', ' ms');

/** Places the links' notes where they cover nothing. A note that all links share appears once. */
export function linkNotes(
  links: readonly LinkShape[],
  space: Space,
  size: number,
  { stage }: LocaleMessages,
): readonly LinkNote[] {
  const notes: LinkNote[] = [];
  const add = (text: string, spots: readonly Point[]): void => {
    const free = occupy(
      space,
      notes.map(({ box }) => box),
    );
    const note = [4, -10, 18, -24, 32]
      .flatMap((drop) => spots.map(({ x, y }) => rounded({ x, y: y + drop })))
      .map((at) => ({ ...at, text, box: textBox({ ...at, anchor: 'middle' }, text, size) }))
      .find(({ box }) => isFree(box, free));
    if (note !== undefined) notes.push(note);
  };
  // A note is beside its link, because messages travel on it.
  const along = ({ a, b, note }: LinkShape): readonly Point[] => {
    const steepness = Math.abs(b.y - a.y) / Math.max(1, Math.hypot(b.x - a.x, b.y - a.y));
    const distance = 18 + (steepness * textWidth(shortNote(note), size)) / 2;
    return [-distance, distance, 0].flatMap((offset) =>
      [0.5, 0.35, 0.65].map((share) => offsetRight(between(a, b, share), a, b, offset)),
    );
  };
  const noted = links.filter(({ note, severed, isAcross }) => note !== '' && !severed && !isAcross);
  const common = noted[0]?.note ?? '';
  if (noted.length > 2 && links.every(({ note }) => note === common)) {
    const middle = (axis: 'x' | 'y'): number =>
      mean(noted, ({ a, b }) => (a[axis] + b[axis]) / 2) ?? 0;
    add(stage.everyLink(shortNote(common)), [
      { x: middle('x'), y: middle('y') },
      ...noted.flatMap(along),
    ]);
  } else for (const link of noted) add(shortNote(link.note), along(link));
  return notes;
}
