/**
 * A member in a user's sketch of a Raft cluster: its entries' terms, leadership, liveness and
 * committed prefix. Anything not sketched is unconstrained: an unmarked entry may be committed, and
 * a member not marked as leader may be one.
 */

export interface SketchMember {
  readonly name: string;
  /** The term in which it is currently leader. */
  readonly leads: number | undefined;
  /** Its current term. Undefined means any term, or the one it leads. */
  readonly term: number | undefined;
  /** Whether it is down. Its log and term are then those on disk. */
  readonly isDead: boolean;
  /** Its entries' terms, with {@link HOLE} for a missing entry. Undefined means any log. */
  readonly log: readonly number[] | undefined;
  /** Number of leading entries marked as committed. */
  readonly committed: number;
}

/** A sketch of a whole cluster. */
export type StateSketch = readonly SketchMember[];

export const HOLE = 0;

/** Size limits for a sketch, well above what users typically draw. */
export const MEMBERS_MAX = 9;
export const ENTRIES_MAX = 20;
export const TERM_MAX = 20;

/** Returns a member with no constraints. */
export const unknownMember = (name: string): SketchMember => ({
  name,
  leads: undefined,
  term: undefined,
  isDead: false,
  log: undefined,
  committed: 0,
});

/** Returns a sketch that constrains only the members' logs. */
export const sketchOfLogs = (logs: readonly Pick<SketchMember, 'name' | 'log'>[]): StateSketch =>
  logs.map(({ name, log }) => ({ ...unknownMember(name), log }));

/** Returns whether the member has any constraints. */
export const isDescribed = ({ leads, term, isDead, log }: SketchMember): boolean =>
  log !== undefined || leads !== undefined || term !== undefined || isDead;

/** Returns the last term that a member can have taken part in. */
export const lastTermOf = ({ leads = Infinity, term = Infinity }: SketchMember): number =>
  Math.min(leads, term);

/** Assumed cluster size, indexed by the number of sketched members. */
const WHOLE = [0, 3, 5];

/** Pads a sketch of one or two members with unconstrained ones to form a cluster. */
export function wholeCluster(drawn: StateSketch): StateSketch {
  const size = WHOLE[drawn.length] ?? drawn.length;
  const names = new Set(drawn.map(({ name }) => name));
  const others: SketchMember[] = [];
  for (let number = 1; drawn.length + others.length < size; number++) {
    const name = `other-${number}`;
    if (!names.has(name)) others.push(unknownMember(name));
  }
  return [...drawn, ...others];
}
