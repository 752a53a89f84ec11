/** Draws a partition whose sides are interleaved around the ring as one shaded area per side. */

import type { Point } from '#web/shared/drawing/point.ts';
import { RING_GAP, type MemberDisc } from '#web/features/cluster/drawing/cluster-view-shape.ts';
import { isScattered } from '#web/features/cluster/drawing/cut-line.ts';

/** A halo around each member of a side, and a band along the links between them. */
export interface SideShade {
  readonly discs: readonly (Point & { readonly radius: number })[];
  readonly path: string;
}

/** Returns no shades if partition lines can separate the sides. */
export function sideShades(
  members: readonly MemberDisc[],
  sides: readonly (readonly string[])[],
): readonly SideShade[] {
  const names = members.map(({ member }) => member.name);
  if (!isScattered(names, sides)) return [];
  return sides.map((side) => {
    const discs = members
      .filter(({ member }) => side.includes(member.name))
      .map(({ place, radius }) => ({ ...place, radius: radius + RING_GAP + 3 }));
    const links = discs.flatMap((a, at) =>
      discs.slice(at + 1).map((b) => `M${a.x} ${a.y}L${b.x} ${b.y}`),
    );
    return { discs, path: links.join('') };
  });
}
