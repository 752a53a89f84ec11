/**
 * Exhaustive search for an order of concurrent operations that explains all responses (Wing and
 * Gong 1993), with the memoization that Knossos and Porcupine use (Lowe 2017). It picks an
 * operation that could come next and backtracks if the rest cannot be ordered. The same set of
 * operations and state is never tried twice.
 *
 * The search is exact for any model but exponential in the worst case, so it has a limit and
 * reports reaching it.
 */

import { elementAt } from '#base/assert.ts';

/** An operation as a time interval, in any unit. */
export interface Interval<Input, Output> {
  readonly invokedAt: number;
  /**
   * Infinity if the outcome is unknown. The operation may then take effect at any time after it
   * starts, or never.
   */
  readonly returnedAt: number;
  readonly input: Input;
  /** Undefined if the outcome is unknown, in which case any response is accepted. */
  readonly output: Output | undefined;
  /** Equivalence key for unknown outcomes. Operations with the same key have the same effect. */
  readonly likeness?: string | undefined;
}

export interface Model<State, Input, Output> {
  readonly initial: State;
  /**
   * Returns the state after an operation, or undefined if its output is impossible in this state.
   */
  step(state: State, input: Input, output: Output | undefined): State | undefined;
  /** Returns a string that uniquely identifies the state. */
  name(state: State): string;
}

export type OrderSearchResult =
  /** `order` lists the operations' indexes in a valid order. */
  | { readonly type: 'ordered'; readonly order: readonly number[] }
  /**
   * `best` is the longest order found. `stuck` lists the operations that had started by then, none
   * of which can come next.
   */
  | {
      readonly type: 'impossible';
      readonly best: readonly number[];
      readonly stuck: readonly number[];
    }
  | { readonly type: 'undecided'; readonly steps: number };

/** The start or end of an operation, in a doubly linked list sorted by time. */
interface Entry {
  readonly op: number;
  /** The matching end entry, or undefined if this is one. */
  readonly end: Entry | undefined;
  next: Entry | undefined;
  previous: Entry | undefined;
}

/** Default step limit. */
export const SEARCH_STEPS_MAX = 2_000_000;

/**
 * Maximum number of memoized states. Storing more costs more than the steps do, and a JavaScript
 * Set holds at most about 16 million entries.
 */
const TRIED_MAX = 5_000_000;

/** Searches for a valid order. */
export function searchOrder<State, Input, Output>(
  operations: readonly Interval<Input, Output>[],
  model: Model<State, Input, Output>,
  stepsMax = SEARCH_STEPS_MAX,
): OrderSearchResult {
  const head = timeline(operations);
  const needed = operations.filter(({ returnedAt }) => returnedAt !== Infinity).length;
  const taken = new Uint16Array(Math.ceil(operations.length / 16));
  const twins = earlierTwins(operations);
  const tried = new Set<string>();
  const stack: { readonly entry: Entry; readonly state: State }[] = [];
  let state = model.initial;
  let [answered, steps] = [0, 0];
  let best: readonly number[] = [];
  let stuck: readonly number[] = [];
  for (let entry = head.next; answered < needed;) {
    if (entry?.end !== undefined) {
      if (++steps > stepsMax || tried.size > TRIED_MAX) return { type: 'undecided', steps };
      const op = operations[entry.op];
      const twin = twins[entry.op] ?? -1;
      const isInTurn = twin < 0 || ((taken[twin >> 4] ?? 0) & (1 << (twin & 15))) !== 0;
      const after =
        op === undefined || !isInTurn ? undefined : model.step(state, op.input, op.output);
      // An operation with an unknown outcome and no effect can be assumed not to have happened.
      const isIdle =
        op?.returnedAt === Infinity &&
        after !== undefined &&
        model.name(after) === model.name(state);
      if (
        op !== undefined &&
        after !== undefined &&
        !isIdle &&
        isNew(tried, taken, entry.op, model.name(after))
      ) {
        stack.push({ entry, state });
        flip(taken, entry.op);
        if (op.returnedAt !== Infinity) answered++;
        state = after;
        lift(entry);
        entry = head.next;
      } else entry = entry.next;
      continue;
    }
    // Reached the end of an operation that has not been ordered, so backtrack.
    if (stack.length >= best.length) {
      best = stack.map((one) => one.entry.op);
      stuck = openBefore(head, entry);
    }
    const last = stack.pop();
    if (last === undefined) return { type: 'impossible', best, stuck };
    flip(taken, last.entry.op);
    if (operations[last.entry.op]?.returnedAt !== Infinity) answered--;
    state = last.state;
    unlift(last.entry);
    entry = last.entry.next;
  }
  return { type: 'ordered', order: stack.map(({ entry }) => entry.op) };
}

/**
 * Maps each operation with an unknown outcome to the previous equivalent one, or -1. The earlier
 * one can always be ordered first.
 */
function earlierTwins(operations: readonly Interval<unknown, unknown>[]): Int32Array {
  const last = new Map<string, number>();
  const twins = new Int32Array(operations.length).fill(-1);
  const inTime = [...operations.keys()].sort(
    (a, b) => elementAt(operations, a).invokedAt - elementAt(operations, b).invokedAt,
  );
  for (const op of inTime) {
    const { likeness, returnedAt } = operations[op] ?? {};
    if (likeness === undefined || returnedAt !== Infinity) continue;
    twins[op] = last.get(likeness) ?? -1;
    last.set(likeness, op);
  }
  return twins;
}

/**
 * Builds the list of starts and ends in time order. On ties, starts come first, since such
 * operations overlap.
 */
function timeline(operations: readonly Interval<unknown, unknown>[]): Entry {
  const events = operations.flatMap(({ invokedAt, returnedAt }, op) => [
    { op, at: invokedAt, isEnd: false },
    { op, at: returnedAt, isEnd: true },
  ]);
  // Compare rather than subtract, because Infinity - Infinity is NaN.
  events.sort((a, b) => (a.at === b.at ? Number(a.isEnd) - Number(b.isEnd) : a.at < b.at ? -1 : 1));
  const head: Entry = { op: -1, end: undefined, next: undefined, previous: undefined };
  const ends = new Map<number, Entry>();
  for (const { op, isEnd } of events)
    if (isEnd) ends.set(op, { op, end: undefined, next: undefined, previous: undefined });
  let last = head;
  for (const { op, isEnd } of events) {
    const end = ends.get(op);
    const entry: Entry =
      isEnd && end !== undefined ? end : { op, end, next: undefined, previous: undefined };
    entry.previous = last;
    last.next = entry;
    last = entry;
  }
  return head;
}

/** Unlinks an operation's start and end. */
function lift({ previous, next, end }: Entry): void {
  if (previous !== undefined) previous.next = next;
  if (next !== undefined) next.previous = previous;
  if (end !== undefined) lift(end);
}

/** Undoes the most recent {@link lift}. */
function unlift(entry: Entry): void {
  if (entry.end !== undefined) unlift(entry.end);
  if (entry.previous !== undefined) entry.previous.next = entry;
  if (entry.next !== undefined) entry.next.previous = entry;
}

const flip = (taken: Uint16Array, op: number): void => {
  taken[op >> 4] = (taken[op >> 4] ?? 0) ^ (1 << (op & 15));
};

/** A bitset word in which all sixteen operations are taken. */
const FULL = 0xffff;

/**
 * Records the taken set plus `op` with this state, and returns whether the combination is new.
 * Usually all early operations are taken and no late ones are, so the key stores only the offset
 * and the words in between.
 */
function isNew(tried: Set<string>, taken: Uint16Array, op: number, state: string): boolean {
  flip(taken, op);
  let [first, end] = [0, taken.length];
  while (first < end && taken[first] === FULL) first++;
  while (end > first && taken[end - 1] === 0) end--;
  const key = `${first} ${String.fromCharCode(...taken.subarray(first, end))} ${state}`;
  flip(taken, op);
  if (tried.has(key)) return false;
  tried.add(key);
  return true;
}

/** Returns the unordered operations that started before an entry. */
function openBefore(head: Entry, entry: Entry | undefined): readonly number[] {
  const open: number[] = [];
  for (let one = head.next; one !== undefined && one !== entry; one = one.next)
    if (one.end !== undefined) open.push(one.op);
  return open;
}
