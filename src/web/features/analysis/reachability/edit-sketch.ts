/** Immutable edits to a state sketch. */

import {
  ENTRIES_MAX,
  HOLE,
  MEMBERS_MAX,
  TERM_MAX,
  unknownMember,
  type StateSketch,
  type SketchMember,
} from '#analysis/reachability/state-sketch.ts';

/** A member index and an entry index, both 0-based. */
export interface Cell {
  readonly member: number;
  readonly entry: number;
}

function change(
  drawing: StateSketch,
  member: number,
  by: (one: SketchMember, log: readonly number[]) => Partial<SketchMember>,
): StateSketch {
  return drawing.map((one, at) => (at === member ? { ...one, ...by(one, one.log ?? []) } : one));
}

/** Removes trailing holes and ensures that the commit index does not point at a hole. */
function tidy(log: readonly number[], committed: number): Partial<SketchMember> {
  const end = log.findLastIndex((term) => term !== HOLE) + 1;
  const rest = log.slice(0, end);
  let most = Math.min(committed, end);
  while (most > 0 && rest[most - 1] === HOLE) most--;
  return { log: rest, committed: most };
}

/** @param term Pass {@link HOLE} to mark the entry as missing. */
export const withTerm = (
  drawing: StateSketch,
  { member, entry }: Cell,
  term: number,
): StateSketch =>
  change(drawing, member, ({ committed }, log) =>
    tidy(log.with(entry, term <= HOLE ? HOLE : Math.min(TERM_MAX, term)), committed),
  );

export const withoutEntry = (drawing: StateSketch, { member, entry }: Cell): StateSketch =>
  change(drawing, member, ({ committed }, log) =>
    tidy(log.toSpliced(entry, 1), entry < committed ? committed - 1 : committed),
  );

/**
 * Commits up to an entry, or up to the previous one if the entry was already the last committed.
 */
export const withCommitted = (drawing: StateSketch, { member, entry }: Cell): StateSketch =>
  change(drawing, member, ({ committed }, log) =>
    tidy(log, committed === entry + 1 ? entry : entry + 1),
  );

/** Appends an entry with the same term as the last. */
export const withEntry = (drawing: StateSketch, member: number): StateSketch =>
  change(drawing, member, ({ leads }, log) =>
    log.length < ENTRIES_MAX ? { log: [...log, log.at(-1) ?? leads ?? 1] } : {},
  );

/**
 * @param role The term that the member leads, `any` if it may or may not be the leader, or
 * `unknown` if its log is unconstrained.
 */
export const withRole = (
  drawing: StateSketch,
  member: number,
  role: number | 'any' | 'unknown',
): StateSketch =>
  change(drawing, member, (_one, log) =>
    role === 'unknown'
      ? { leads: undefined, term: undefined, log: undefined, committed: 0 }
      : { leads: role === 'any' ? undefined : role, term: undefined, log },
  );

/** Sets the member's current term, whether or not it is the leader. */
export const withOwnTerm = (drawing: StateSketch, member: number, term: number): StateSketch =>
  change(drawing, member, () => ({ leads: undefined, term }));

export const withDeath = (drawing: StateSketch, member: number, isDead: boolean): StateSketch =>
  change(drawing, member, () => ({ isDead }));

export function withMember(drawing: StateSketch): StateSketch {
  const names = new Set(drawing.map(({ name }) => name));
  let number = 1;
  while (names.has(`S${number}`)) number++;
  return drawing.length < MEMBERS_MAX
    ? [...drawing, { ...unknownMember(`S${number}`), log: [1] }]
    : drawing;
}

/** Removes a member, unless it is the only one. */
export const withoutMember = (drawing: StateSketch, member: number): StateSketch =>
  drawing.length > 1 ? drawing.toSpliced(member, 1) : drawing;
