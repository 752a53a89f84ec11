/** What can be left out of an impossible state so that it stays impossible. */

import {
  isDescribed,
  unknownMember,
  type DrawnMember,
  type StateSketch,
} from '#analysis/reachability/state-sketch.ts';
import type { Rule } from '#analysis/reachability/rules.ts';

/**
 * A part that is impossible by itself: without any member, mark or last entry of it the rest could be, or nobody knows.
 * It breaks the rule of the whole if there is such a one.
 * @param ruleOf which rule forbids a state, if any does
 */
export function smallestPart(
  drawing: StateSketch,
  ruleOf: (part: StateSketch) => Rule | undefined,
): StateSketch {
  const rule = ruleOf(drawing);
  // Found by a longer search than parts get.
  if (rule === undefined) return drawing;
  const part = shrink(
    shrink(drawing, (smaller) => ruleOf(smaller) === rule),
    (smaller) => ruleOf(smaller) !== undefined,
  );
  // One log or two say enough by themselves: the others need not be named.
  const known = part.filter(isDescribed);
  return known.length <= 2 && ruleOf(known) === ruleOf(part) ? known : part;
}

function shrink(drawing: StateSketch, isWrong: (part: StateSketch) => boolean): StateSketch {
  for (const [place, member] of drawing.entries()) {
    for (const less of lessOf(member)) {
      const smaller = drawing.with(place, less);
      if (isWrong(smaller)) return shrink(smaller, isWrong);
    }
  }
  return drawing;
}

/** A member with less said of it, the least first. */
function lessOf(member: DrawnMember): readonly DrawnMember[] {
  const { name, log, leads, term, isDead, committed } = member;
  if (!isDescribed(member)) return [];
  const said = [
    unknownMember(name),
    ...(leads === undefined ? [] : [{ ...member, leads: undefined }]),
    ...(term === undefined ? [] : [{ ...member, term: undefined }]),
    ...(isDead ? [{ ...member, isDead: false }] : []),
    // Its own term may say enough, whatever its log is.
    ...(log === undefined || leads !== undefined
      ? []
      : [{ ...member, log: undefined, committed: 0 }]),
  ];
  if (log === undefined) return said;
  const shorter = log.slice(0, -1);
  return [
    ...said,
    ...(committed === 0
      ? []
      : [
          { ...member, committed: 0 },
          { ...member, committed: committed - 1 },
        ]),
    ...(log.length === 0
      ? []
      : [{ ...member, log: shorter, committed: Math.min(committed, shorter.length) }]),
  ];
}
