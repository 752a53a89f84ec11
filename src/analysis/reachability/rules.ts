/** Static Raft rules that a state can violate regardless of how it arose (paper §5, figure 3). */

import { elementAt } from '#base/assert.ts';
import { HOLE, type StateSketch } from '#analysis/reachability/state-sketch.ts';

/** Rule names as printed. The last two require the search. */
export const RULES = [
  'no-holes',
  'terms-never-fall',
  'one-past',
  'one-leader',
  'own-term',
  'leader-runs',
  'leader-has-its-term',
  'committed-stays',
  'majority-elects',
] as const;
export type Rule = (typeof RULES)[number];

/** A member's entry, 1-based. Entry 0 refers to the member itself, such as its leadership. */
export interface SketchLocation {
  readonly member: number;
  readonly entry: number;
}

/** A rule violation. Members are indexes into the sketch. */
export interface RuleViolation extends SketchLocation {
  readonly rule: Rule;
  /** The location that it contradicts, if any. */
  readonly other: SketchLocation | undefined;
  /** The term involved. */
  readonly term: number;
}

type Found = RuleViolation | undefined;
const NO_ENTRY = -1;

/** Returns the first violated rule, in the order of {@link RULES}. */
export function findRuleViolation(drawing: StateSketch): Found {
  return (
    withinLogs(drawing) ??
    betweenMembers(drawing, onePast) ??
    betweenMembers(drawing, oneLeader) ??
    ofMembers(drawing) ??
    ofLeaders(drawing) ??
    betweenMembers(drawing, oneCommitted)
  );
}

function withinLogs(drawing: StateSketch): Found {
  for (const [member, { log = [] }] of drawing.entries()) {
    const hole = log.indexOf(HOLE);
    if (hole !== NO_ENTRY)
      return { rule: 'no-holes', member, entry: hole + 1, other: undefined, term: 0 };
  }
  for (const [member, { log = [] }] of drawing.entries()) {
    const fall = log.findIndex((term, i) => term < (log[i - 1] ?? 0));
    if (fall !== NO_ENTRY)
      return {
        rule: 'terms-never-fall',
        member,
        entry: fall + 1,
        other: { member, entry: fall },
        term: elementAt(log, fall),
      };
  }
  return undefined;
}

/** Checks each pair of members. */
function betweenMembers(
  drawing: StateSketch,
  ask: (drawing: StateSketch, a: number, b: number) => Found,
): Found {
  for (let b = 1; b < drawing.length; b++)
    for (let a = 0; a < b; a++) {
      const found = ask(drawing, a, b);
      if (found !== undefined) return found;
    }
  return undefined;
}

/**
 * Checks that logs with entries from the same term agree before them. One leader wrote those
 * entries, and its log only grew.
 */
function onePast(drawing: StateSketch, a: number, b: number): Found {
  const [one = [], two = []] = [drawing[a]?.log, drawing[b]?.log];
  for (const term of new Set(one)) {
    const [first, second] = [one.indexOf(term), two.indexOf(term)];
    if (
      second === NO_ENTRY ||
      (first === second && one.slice(0, first).every((before, i) => before === two[i]))
    )
      continue;
    return {
      rule: 'one-past',
      member: b,
      entry: second + 1,
      other: { member: a, entry: first + 1 },
      term,
    };
  }
  return undefined;
}

function oneLeader(drawing: StateSketch, a: number, b: number): Found {
  const term = drawing[b]?.leads;
  if (term === undefined || drawing[a]?.leads !== term) return undefined;
  return { rule: 'one-leader', member: b, entry: 0, other: { member: a, entry: 0 }, term };
}

/**
 * Checks that a leader's term is the one it leads, and that no member has entries from a term later
 * than its own.
 */
function ofMembers(drawing: StateSketch): Found {
  for (const [member, { leads, term: own, isDead, log = [] }] of drawing.entries()) {
    const last = leads ?? own;
    if (last === undefined) continue;
    const later = log.findIndex((term) => term > last);
    if (later !== NO_ENTRY)
      return {
        rule: 'own-term',
        member,
        entry: later + 1,
        other: { member, entry: 0 },
        term: elementAt(log, later),
      };
    if (own !== undefined && own !== last)
      return { rule: 'own-term', member, entry: 0, other: undefined, term: own };
    if (isDead && leads !== undefined)
      return { rule: 'leader-runs', member, entry: 0, other: undefined, term: leads };
  }
  return undefined;
}

function ofLeaders(drawing: StateSketch): Found {
  for (const [leader, { leads, log = [] }] of drawing.entries()) {
    if (leads === undefined) continue;
    for (const [member, { log: theirs = [] }] of drawing.entries()) {
      const missing = theirs.findIndex((term, i) => term === leads && i >= log.length);
      if (missing !== NO_ENTRY)
        return {
          rule: 'leader-has-its-term',
          member,
          entry: missing + 1,
          other: { member: leader, entry: 0 },
          term: leads,
        };
    }
  }
  return undefined;
}

/** Checks that all committed entries are prefixes of one log. */
function oneCommitted(drawing: StateSketch, a: number, b: number): Found {
  const [one, two] = [drawing[a], drawing[b]];
  const both = Math.min(one?.committed ?? 0, two?.committed ?? 0);
  for (let i = 0; i < both; i++)
    if (one?.log?.[i] !== two?.log?.[i])
      return {
        rule: 'committed-stays',
        member: b,
        entry: i + 1,
        other: { member: a, entry: i + 1 },
        term: two?.log?.[i] ?? 0,
      };
  return undefined;
}
