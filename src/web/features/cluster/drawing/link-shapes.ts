/** Layout of the links between members, including cuts and other faults. */

import type { Frame, LinkView } from '#protocol/frame.ts';
import { between, rounded, towards, type Point } from '#web/shared/drawing/point.ts';
import { RING_GAP, type MemberDisc } from '#web/features/cluster/drawing/cluster-view-shape.ts';

/** A link between two members. `severed` means that both directions are cut. */
export interface LinkShape {
  readonly from: string;
  readonly to: string;
  readonly a: Point;
  readonly b: Point;
  readonly severed: boolean;
  /** Set if only one direction is cut: `there` for `from` → `to`, and `back` for the reverse. */
  readonly oneWay: 'there' | 'back' | undefined;
  readonly idle: boolean;
  /** Other non-default settings, such as latency or loss. Empty if there are none. */
  readonly note: string;
  /** Position of the note, near the middle of the link. */
  readonly middle: Point;
}

/** Combines the notes of both directions. */
function noteOf(links: readonly LinkView[], a: string, b: string): string {
  const there = links.find((link) => link.from === a && link.to === b)?.note ?? '';
  const back = links.find((link) => link.from === b && link.to === a)?.note ?? '';
  if (there === back) return there;
  return there === '' ? `← ${back}` : back === '' ? `→ ${there}` : `→ ${there} ← ${back}`;
}

function cutWay(links: readonly LinkView[], a: string, b: string): LinkShape['oneWay'] {
  const there = links.some((link) => link.cut && link.from === a && link.to === b);
  const back = links.some((link) => link.cut && link.from === b && link.to === a);
  return there === back ? undefined : there ? 'there' : 'back';
}

/**
 * Returns whether two members are fully disconnected, by a partition or by cuts in both directions.
 */
function isSevered(
  links: readonly LinkView[],
  sides: readonly (readonly string[])[],
  a: string,
  b: string,
): boolean {
  const sideA = sides.find((side) => side.includes(a));
  if (sides.length > 1 && !(sideA?.includes(b) ?? false)) return true;
  return [`${a} ${b}`, `${b} ${a}`].every((way) =>
    links.some((link) => link.cut && `${link.from} ${link.to}` === way),
  );
}

/** Returns one link per pair of members. */
export function linkShapes(
  shapes: readonly MemberDisc[],
  { links, partition }: Pick<Frame, 'links' | 'partition'>,
): readonly LinkShape[] {
  return shapes.flatMap((from, at) =>
    shapes.slice(at + 1).map((to): LinkShape => {
      const [one, other] = [from.member.name, to.member.name];
      const severed = isSevered(links, partition, one, other);
      const a = towards(from.place, to.place, from.radius + RING_GAP);
      const b = towards(to.place, from.place, to.radius + RING_GAP);
      return {
        from: one,
        to: other,
        a: rounded(a),
        b: rounded(b),
        severed,
        oneWay: severed ? undefined : cutWay(links, one, other),
        idle: from.member.life !== 'up' || to.member.life !== 'up',
        note: noteOf(links, one, other),
        // Off-center, since most links cross in the middle.
        middle: rounded(between(a, b, 0.4)),
      };
    }),
  );
}
