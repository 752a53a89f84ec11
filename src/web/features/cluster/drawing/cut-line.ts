/**
 * Draws a partition as lines. Adjacent members on the same side form a run. Each run outside the
 * largest side is cut off by a curve that starts and ends outside the ring. If a side has
 * several runs, such curves would cross its working links, so side-shades.ts draws it instead.
 */

import { cutCurve, type CutCurve, type CutRun } from '#web/features/cluster/drawing/cut-path.ts';
import type { RingLayout } from '#web/features/cluster/drawing/ring-layout.ts';

/** Member names for each side of a partition. */
type Sides = readonly (readonly string[])[];

/**
 * Returns the runs of adjacent members on the same side, each as a first ring position and a count.
 */
function runsOf(
  sideAt: readonly number[],
): readonly { readonly first: number; readonly count: number; readonly side: number }[] {
  const count = sideAt.length;
  const start = sideAt.findIndex((side, at) => side !== sideAt[(at + count - 1) % count]);
  if (start < 0) return [];
  const runs: { first: number; count: number; side: number }[] = [];
  for (let step = 0; step < count; step += 1) {
    const at = (start + step) % count;
    const side = sideAt[at] ?? -1;
    const last = runs.at(-1);
    if (last !== undefined && last.side === side) last.count += 1;
    else runs.push({ first: at, count: 1, side });
  }
  return runs;
}

/** Returns each member's side. An unlisted member forms its own side. */
const sideNumbers = (names: readonly string[], sides: Sides): readonly number[] =>
  names.map((name, at) => {
    const side = sides.findIndex((each) => each.includes(name));
    return side < 0 ? sides.length + at : side;
  });

/** Returns whether the members of some side are not neighbors. */
export function isScattered(names: readonly string[], sides: Sides): boolean {
  const sideAt = sideNumbers(names, sides);
  return runsOf(sideAt).length > new Set(sideAt).size;
}

/**
 * Returns the runs of members that a partition separates from its largest side, or none if a side
 * is scattered.
 * @param names All members, in ring order.
 */
export function cutRuns(names: readonly string[], sides: Sides): readonly CutRun[] {
  if (sides.length < 2 || isScattered(names, sides)) return [];
  const sideAt = sideNumbers(names, sides);
  const sizes = new Map<number, number>();
  for (const side of sideAt) sizes.set(side, (sizes.get(side) ?? 0) + 1);
  const home = [...sizes].sort((a, b) => b[1] - a[1])[0]?.[0];
  return runsOf(sideAt).filter((run) => run.side !== home);
}

export const cutCurves = (
  ring: RingLayout,
  names: readonly string[],
  sides: Sides,
): readonly CutCurve[] => cutRuns(names, sides).flatMap((run) => cutCurve(ring, run) ?? []);
