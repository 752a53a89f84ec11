/**
 * A state of a Raft cluster as somebody draws it: members, the terms of their entries, who leads, who is dead, what is
 * committed. What is not drawn is not asked: an entry without a mark may be committed or not, and a member that is not
 * said to lead may do so.
 */

export interface DrawnMember {
  readonly name: string;
  /** It leads in this term, now. */
  readonly leads: number | undefined;
  /** It has come to this term and to no later one; undefined: to any, or to the one that it leads. */
  readonly term: number | undefined;
  /** It does not run. Its log and its term are those on its disk. */
  readonly isDead: boolean;
  /** Terms of its entries, {@link HOLE} where one is missing; undefined: its log may be any. */
  readonly log: readonly number[] | undefined;
  /** So many of its entries, from the first on, are said to be committed. */
  readonly committed: number;
}

/** A whole cluster. */
export type StateSketch = readonly DrawnMember[];

export const HOLE = 0;

/** What a drawing may hold; people draw less. */
export const MEMBERS_MAX = 9;
export const ENTRIES_MAX = 20;
export const TERM_MAX = 20;

/** A member of which nothing is known. */
export const unknownMember = (name: string): DrawnMember => ({
  name,
  leads: undefined,
  term: undefined,
  isDead: false,
  log: undefined,
  committed: 0,
});

/** Something is said of it. */
export const isDescribed = ({ leads, term, isDead, log }: DrawnMember): boolean =>
  log !== undefined || leads !== undefined || term !== undefined || isDead;

/** The last term that a member can have had a part in. */
export const lastTermOf = ({ leads = Infinity, term = Infinity }: DrawnMember): number =>
  Math.min(leads, term);

/** Members of the cluster that one or two drawn logs are taken from. */
const WHOLE = [0, 3, 5];

/** One log or two are part of a cluster: the others may have any. */
export function wholeCluster(drawn: StateSketch): StateSketch {
  const size = WHOLE[drawn.length] ?? drawn.length;
  const names = new Set(drawn.map(({ name }) => name));
  const others: DrawnMember[] = [];
  for (let number = 1; drawn.length + others.length < size; number++) {
    const name = `other-${number}`;
    if (!names.has(name)) others.push(unknownMember(name));
  }
  return [...drawn, ...others];
}
