/**
 * Searches for a run that reaches a sketch, working backward from its last term.
 *
 * A Raft run can be reordered term by term. A member's term never decreases and it ignores messages
 * from older terms, so everything in one term can be placed before all later ones. A term then
 * reduces to its leader, its voters, and how much of the leader's log each member has afterward.
 *
 * Going backward, each member has a set of logs that it may have had. One that accepted the
 * leader's entries may have had almost any log before (§5.3: conflicting entries are truncated, and
 * the rest stay). These sets are independent, so the search is exact: if it finds no run, none
 * exists. Leaders that left no entries may have led unsketched terms between and after the others.
 */

import { assertDefined, elementAt } from '#base/assert.ts';
import { lastTermOf, type StateSketch } from '#analysis/reachability/state-sketch.ts';
import { bit, type Prefixes } from '#analysis/reachability/prefixes.ts';

/**
 * A term that had a leader. Logs are indexes into {@link Prefixes}, and members are indexes into
 * the sketch.
 */
export interface WonElection {
  /** Terms after the highest sketched one are numbered consecutively. */
  readonly term: number;
  readonly leader: number;
  readonly voters: readonly number[];
  readonly base: number;
  readonly log: number;
  /** The prefix that a majority had in this term, containing the last entry marked as committed. */
  readonly committed: number | undefined;
  /** The members that had it. */
  readonly holders: readonly number[];
  /** For each member, the set of logs that it may have at the end of the term. */
  readonly after: readonly bigint[];
}

export type PathSearchResult =
  | { readonly type: 'found'; readonly elections: readonly WonElection[] }
  | { readonly type: 'none' }
  | { readonly type: 'undecided'; readonly steps: number };

export interface SearchRules {
  /**
   * Whether leaders start with their own entry, as in etcd, which any follower they reach accepts.
   */
  readonly emptyEntry: boolean;
  /** A term whose leader needs no votes. Used to test whether missing votes are the obstacle. */
  readonly unasked?: number;
  readonly stepsMax: number;
}

type Sets = readonly bigint[];
type Next = (sets: Sets, chosen: readonly number[]) => boolean;

class OutOfSteps extends Error {}

/** Searches for a run that reaches a sketch that already satisfies the static rules. */
export function findPathToSketch(
  drawing: StateSketch,
  prefixes: Prefixes,
  rules: SearchRules,
): PathSearchResult {
  const search = new Search(drawing, prefixes, rules);
  try {
    // Runs with fewer leaders that left no entries are simpler and faster to find.
    for (const spare of rules.emptyEntry ? [0] : [0, 1, 2, Infinity]) {
      const elections = search.run(spare);
      if (elections !== undefined) return { type: 'found', elections };
    }
    return { type: 'none' };
  } catch (error) {
    if (error instanceof OutOfSteps) return { type: 'undecided', steps: rules.stepsMax };
    throw error;
  }
}

class Search {
  readonly #drawing: StateSketch;
  readonly #prefixes: Prefixes;
  readonly #rules: SearchRules;
  /** Number of votes that a leader needs besides its own. */
  readonly #others: number;
  readonly #committed: number | undefined;
  /** The last term that each member can have taken part in. */
  readonly #lastTerms: readonly number[];
  readonly #tried = new Set<string>();
  /** Latest first. */
  readonly #elections: WonElection[] = [];
  #steps = 0;

  constructor(drawing: StateSketch, prefixes: Prefixes, rules: SearchRules) {
    this.#drawing = drawing;
    this.#prefixes = prefixes;
    this.#rules = rules;
    this.#lastTerms = drawing.map(lastTermOf);
    this.#others = Math.floor(drawing.length / 2);
    const [longest] = drawing
      .filter(({ committed }) => committed > 0)
      .sort((a, b) => b.committed - a.committed);
    if (longest?.log !== undefined)
      this.#committed = prefixes.indexOf(longest.log.slice(0, longest.committed));
  }

  run(spare: number): readonly WonElection[] | undefined {
    this.#tried.clear();
    const all = (1n << BigInt(this.#prefixes.logs.length)) - 1n;
    const sets = this.#drawing.map(({ log, term }) => {
      if (log !== undefined) return bit(this.#prefixes.indexOf(log));
      return term === undefined ? all : this.#prefixes.before(term + 1);
    });
    return this.#back(this.#prefixes.top + 1, sets, this.#committed !== undefined, spare)
      ? this.#numbered()
      : undefined;
  }

  /** Returns the elections in order, numbering the terms after the sketched ones. */
  #numbered(): readonly WonElection[] {
    const { top } = this.#prefixes;
    let next = top + 1;
    return this.#elections
      .toReversed()
      .map((one) => (one.term > top ? { ...one, term: next++ } : one));
  }

  /**
   * Returns whether a run reaches these sets at the end of a term.
   * @param owed whether an entry still has to be committed
   * @param spare how many leaders may leave no entries
   */
  #back(term: number, sets: Sets, owed: boolean, spare: number): boolean {
    const { led, top } = this.#prefixes;
    if (term === 0) return !owed && sets.every((set) => (set & 1n) !== 0n);
    if (!this.#isNew(term, sets, owed, spare)) return false;
    const here = led.get(term);
    if (here !== undefined) {
      return this.#lead(term, here, sets, owed, (before, stillOwed) =>
        this.#back(term - 1, before, stillOwed, spare),
      );
    }
    const unled = sets.map((set) => set & this.#prefixes.before(term));
    if (!unled.includes(0n) && this.#back(term - 1, unled, owed, spare)) return true;
    if (spare === 0) return false;
    // Any number of terms may follow the sketched ones.
    const earlier = term > top ? term : term - 1;
    const next = (before: Sets, stillOwed: boolean): boolean =>
      this.#back(earlier, before, stillOwed, spare - 1);
    return this.#prefixes.logs.some((log, number) => {
      if (log.at(-1) === term) {
        const base = this.#prefixes.indexOf(log.slice(0, -1));
        return owed && this.#lead(term, { base, log: number, leader: undefined }, sets, owed, next);
      }
      return (
        (log.at(-1) ?? 0) < term &&
        this.#lead(term, { base: number, log: number, leader: undefined }, sets, owed, next)
      );
    });
  }

  /**
   * Returns the logs possible before a term. The term after the sketched ones represents many, so a
   * pending commit may have happened in an earlier one of them.
   */
  #before(term: number, owed: boolean): bigint {
    return this.#prefixes.before(owed && term > this.#prefixes.top ? term + 1 : term);
  }

  #isNew(term: number, sets: Sets, owed: boolean, spare: number): boolean {
    if (++this.#steps > this.#rules.stepsMax) throw new OutOfSteps();
    const key = `${term} ${owed} ${spare} ${sets
      .map((set, member) => this.#nameOf(set, member))
      .sort()
      .join(' ')}`;
    if (this.#tried.has(key)) return false;
    this.#tried.add(key);
    return true;
  }

  /** Returns a key that is equal for interchangeable members. */
  #nameOf(set: bigint, member: number): string {
    const { leads, term } = assertDefined(this.#drawing[member], 'member');
    return `${set.toString(36)}${leads === undefined ? '' : `/${leads}`}${term === undefined ? '' : `,${term}`}`;
  }

  /** Returns whether a member's sketched term is too low for it to have taken part in this one. */
  #isGone(member: number, term: number): boolean {
    return (this.#lastTerms[member] ?? Infinity) < term;
  }

  /** Tries each leader for a term, with and without committing the pending entry in it. */
  #lead(
    term: number,
    {
      base,
      log,
      leader,
    }: { readonly base: number; readonly log: number; readonly leader: number | undefined },
    sets: Sets,
    owed: boolean,
    next: (before: Sets, owed: boolean) => boolean,
  ): boolean {
    const seen = new Set<string>();
    for (const [member, set] of sets.entries()) {
      if (
        (leader !== undefined && leader !== member) ||
        (set & bit(log)) === 0n ||
        this.#isGone(member, term)
      )
        continue;
      const name = this.#nameOf(set, member);
      if (seen.has(name)) continue;
      seen.add(name);
      const ends = sets.with(member, bit(log));
      const found =
        this.#elect(
          { term, leader: member, base, log, committed: undefined, holders: [], after: ends },
          owed,
          (before) => next(before, owed),
        ) ||
        (owed && this.#commit(term, member, base, log, ends, (before) => next(before, false)));
      if (found) return true;
    }
    return false;
  }

  /**
   * Tries committing the pending entry in this term. A majority must have it and an entry from the
   * term itself (§5.4.2).
   */
  #commit(
    term: number,
    leader: number,
    base: number,
    log: number,
    sets: Sets,
    next: (before: Sets) => boolean,
  ): boolean {
    const { logs, within } = this.#prefixes;
    const owed = assertDefined(this.#committed, 'entry to commit');
    if (((within[log] ?? 0n) & bit(owed)) === 0n || log === base) return false;
    const whole = logs[log] ?? [];
    const committed = this.#prefixes.indexOf(
      whole.slice(0, Math.max(logs[owed]?.length ?? 0, (logs[base]?.length ?? 0) + 1)),
    );
    const beyond = this.#prefixes.beyond[committed] ?? 0n;
    return this.#choose(sets, leader, term, beyond, (after, others) =>
      this.#elect(
        { term, leader, base, log, committed, holders: [leader, ...others], after },
        false,
        next,
      ),
    );
  }

  /**
   * Returns whether a majority could elect the leader, given their possible logs before the term.
   */
  #elect(
    election: Omit<WonElection, 'voters'>,
    owed: boolean,
    next: (before: Sets) => boolean,
  ): boolean {
    const { term, leader, base, log, after } = election;
    if (this.#rules.emptyEntry && base === log) return false;
    const before = after.map((set, member) =>
      member === leader
        ? bit(base)
        : this.#isGone(member, term)
          ? set
          : this.#beforeTaking(this.#before(term, owed), base, log, set),
    );
    // A leader that leaves no entries is only useful if it updated a follower.
    const isIdle =
      base === log &&
      !this.#prefixes.led.has(term) &&
      before.every((set, member) => member === leader || set === after[member]);
    if (isIdle || before.includes(0n)) return false;
    const end: Next = (sets, voters) => {
      this.#elections.push({ ...election, voters });
      if (next(sets)) return true;
      this.#elections.pop();
      return false;
    };
    if (this.#rules.unasked === term) return end(before, []);
    return this.#choose(before, leader, term, this.#prefixes.behind[base] ?? 0n, end);
  }

  /**
   * Returns the logs that a member may have had before a term, given its possible logs at the end.
   * @param earlier the logs that could exist before the term
   */
  #beforeTaking(earlier: bigint, base: number, log: number, set: bigint): bigint {
    const { logs, within, shared } = this.#prefixes;
    const known = this.#rules.emptyEntry ? (within[base] ?? 0n) : 0n;
    const taken = set & (within[log] ?? 0n) & ~known;
    let length = 0;
    for (const [number, { length: one }] of logs.entries())
      if ((taken & bit(number)) !== 0n && one > length) length = one;
    let before = set & earlier;
    // It accepted entries up to this length, so it previously lacked some of them.
    for (const [number, common] of (shared[log] ?? []).entries())
      if (common < length) before |= bit(number) & earlier;
    return before;
  }

  /**
   * Chooses enough other members for a majority and narrows their sets. Members that already fit
   * come first.
   */
  #choose(sets: Sets, leader: number, term: number, mask: bigint, next: Next): boolean {
    const fitting: number[] = [];
    const narrowed: number[] = [];
    for (const [member, set] of sets.entries()) {
      if (member === leader || this.#isGone(member, term) || (set & mask) === 0n) continue;
      ((set & ~mask) === 0n ? fitting : narrowed).push(member);
    }
    const chosen = fitting.slice(0, this.#others);
    const pick = (from: number, now: Sets, members: readonly number[]): boolean => {
      if (members.length === this.#others) return next(now, members);
      const seen = new Set<string>();
      for (let place = from; place < narrowed.length; place++) {
        const member = elementAt(narrowed, place);
        const set = now[member] ?? 0n;
        const name = this.#nameOf(set, member);
        if (seen.has(name)) continue;
        seen.add(name);
        if (pick(place + 1, now.with(member, set & mask), [...members, member])) return true;
      }
      return false;
    };
    return pick(0, sets, chosen);
  }
}
