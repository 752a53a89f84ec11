/**
 * The search for a way that leads to a drawing, backwards from its last term to the beginning.
 *
 * A run of Raft can be told term by term: a member's term never falls, and it ignores messages of older ones, so
 * whatever happens in a term can be put before all that happens in later ones. What is left of a term is who led it,
 * who voted, and whose log is how much of the leader's afterwards. Going back, each member has a set of logs that it
 * may have had; one that took the leader's entries may have had almost any before (§5.3: what contradicts them goes,
 * the rest stays). Sets of a way are independent of each other, so the search is exact: where it ends without a way,
 * there is none. Leaders without entries of their own, in terms that are not drawn, may have led between and after the
 * others.
 */

import { assertDefined } from '#base/assert.ts';
import { lastTermOf, type StateSketch } from '#analysis/reachability/state-sketch.ts';
import { bit, type Prefixes } from '#analysis/reachability/prefixes.ts';

/** A term that somebody led. Logs are numbers of {@link Prefixes}, members are places in the drawing. */
export interface Election {
  /** Above the highest that is drawn, in order, for terms that follow it. */
  readonly term: number;
  readonly leader: number;
  readonly voters: readonly number[];
  readonly base: number;
  readonly log: number;
  /** The log that a majority had in this term, with the last entry that is said to be committed. */
  readonly committed: number | undefined;
  /** Who had it. */
  readonly holders: readonly number[];
  /** By member: logs of which it has one at the end of the term. */
  readonly after: readonly bigint[];
}

export type Way =
  | { readonly type: 'found'; readonly elections: readonly Election[] }
  | { readonly type: 'none' }
  | { readonly type: 'undecided'; readonly steps: number };

export interface SearchRules {
  /** Leaders begin with an entry of their own, as etcd's do, and followers that hear of one take it. */
  readonly emptyEntry: boolean;
  /** This term's leader needs no votes: to find out whether it is they that are missing. */
  readonly unasked?: number;
  readonly stepsMax: number;
}

type Sets = readonly bigint[];
type Next = (sets: Sets, chosen: readonly number[]) => boolean;

class OutOfSteps extends Error {}

/** Looks for a way to a drawing that keeps the rules that hold for any state. */
export function findWay(drawing: StateSketch, prefixes: Prefixes, rules: SearchRules): Way {
  const search = new Search(drawing, prefixes, rules);
  try {
    // Ways without leaders that left nothing are the plainest, and found soonest.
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
  /** Votes of others that a leader needs. */
  readonly #others: number;
  readonly #committed: number | undefined;
  /** By member: the last term that it can have had a part in. */
  readonly #lastTerms: readonly number[];
  readonly #tried = new Set<string>();
  /** From the last to the first. */
  readonly #elections: Election[] = [];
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

  run(spare: number): readonly Election[] | undefined {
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

  /** From the first to the last, with numbers for those after the drawn ones. */
  #numbered(): readonly Election[] {
    const { top } = this.#prefixes;
    let next = top + 1;
    return this.#elections
      .toReversed()
      .map((one) => (one.term > top ? { ...one, term: next++ } : one));
  }

  /**
   * Whether a way leads to these sets at the end of a term.
   * @param owed an entry is still to be committed.
   * @param spare leaders that may leave nothing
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
    // Any number of terms may follow those that are drawn.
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
   * Logs that there may be before a term. The one after all others stands for many: while an entry is owed, it may have
   * been committed in an earlier one.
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

  /** The same for members that are interchangeable. */
  #nameOf(set: bigint, member: number): string {
    const { leads, term } = assertDefined(this.#drawing[member], 'member');
    return `${set.toString(36)}${leads === undefined ? '' : `/${leads}`}${term === undefined ? '' : `,${term}`}`;
  }

  /** Whoever leads in a term that is drawn, or is in it, has heard of no later one. */
  #isGone(member: number, term: number): boolean {
    return (this.#lastTerms[member] ?? Infinity) < term;
  }

  /** Tries each leader of a term, and whether the owed entry was committed in it. */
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

  /** A majority had the owed entry in this term, and one of the term itself (§5.4.2). */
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

  /** Whether a majority could elect the leader, given what their logs may have been before the term. */
  #elect(
    election: Omit<Election, 'voters'>,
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
    // A leader that leaves nothing must at least have brought somebody up to date.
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

  /** What a member may have had before a term at whose end it has one of a set. @param earlier logs that there were */
  #beforeTaking(earlier: bigint, base: number, log: number, set: bigint): bigint {
    const { logs, within, shared } = this.#prefixes;
    const known = this.#rules.emptyEntry ? (within[base] ?? 0n) : 0n;
    const taken = set & (within[log] ?? 0n) & ~known;
    let length = 0;
    for (const [number, { length: one }] of logs.entries())
      if ((taken & bit(number)) !== 0n && one > length) length = one;
    let before = set & earlier;
    // It took entries up to this length, of which it had not all.
    for (const [number, common] of (shared[log] ?? []).entries())
      if (common < length) before |= bit(number) & earlier;
    return before;
  }

  /** Narrows the sets of as many others as a majority needs; those that fit anyway come first. */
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
        const member = narrowed[place] ?? 0;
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
