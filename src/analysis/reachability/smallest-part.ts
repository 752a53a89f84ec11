/** Minimizes an impossible state while keeping it impossible. */

import {
  isDescribed,
  unknownMember,
  type SketchMember,
  type StateSketch,
} from '#analysis/reachability/state-sketch.ts';
import type { Rule } from '#analysis/reachability/rules.ts';

/**
 * Returns a part that is impossible on its own. Removing any member, mark or last entry makes it
 * reachable or undecided. If possible, it violates the same rule as the whole.
 * @param ruleOf returns the rule that forbids a state, if any
 */
export function smallestPart(
  drawing: StateSketch,
  ruleOf: (part: StateSketch) => Rule | undefined,
): StateSketch {
  const rule = ruleOf(drawing);
  // The violation needs a longer search than parts are allowed.
  if (rule === undefined) return drawing;
  const part = shrink(
    shrink(drawing, (smaller) => ruleOf(smaller) === rule),
    (smaller) => ruleOf(smaller) !== undefined,
  );
  // If one or two logs suffice, omit the other members.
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

/** Returns less specific versions of a member, the least specific first. */
function lessOf(member: SketchMember): readonly SketchMember[] {
  const { name, log, leads, term, isDead, committed } = member;
  if (!isDescribed(member)) return [];
  const said = [
    unknownMember(name),
    ...(leads === undefined ? [] : [{ ...member, leads: undefined }]),
    ...(term === undefined ? [] : [{ ...member, term: undefined }]),
    ...(isDead ? [{ ...member, isDead: false }] : []),
    // Its term alone may be enough, regardless of its log.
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
