/**
 * Ends a message storm long before it reaches the limit on messages. Chatty code is legitimate, so
 * all of these must hold:
 * - A follower lacks entries of its leader.
 * - Two of the leader's timeouts have each started an exchange of 20 round trips with it, so the
 *   traffic keeps growing.
 * - The same few messages recur, and neither state changes, except that nextIndex may alternate.
 * - Neither member is waiting for its disk or for an earlier timer.
 * A leader may also count its heartbeats in `extra`, or accept requests. A counter can act as a
 * timer, so the exchanges must then be far more numerous, and outlast the longest election timeout.
 */

import {
  endlessExchange,
  exchangeEndingWith,
} from '#analysis/build-raft/rules/causes/exchanges.ts';
import { timeoutSet } from '#analysis/build-raft/rules/causes/history.ts';
import { isSameEntry } from '#analysis/build-raft/rules/entries.ts';
import type { Observation, RunSoFar } from '#analysis/build-raft/rules/run-so-far.ts';
import { elementAt } from '#base/assert.ts';
import type { RaftState } from '#protocol/build-raft/handler.ts';
import type { HandlerRan } from '#protocol/build-raft/run.ts';
import type { Violation } from '#protocol/build-raft/verdict.ts';

const MESSAGES = 40;
const EXCHANGES = 2;
const EXCHANGES_WITH_COUNTER = 12;
const LONGEST_TIMEOUT_MS = 2000;
/** The number of different deliveries. With more, the members may be searching for an index. */
const VARIETY = 8;

const summaryOf = ({ persistent, volatile }: RaftState, hasExtra: boolean): string =>
  JSON.stringify([
    persistent,
    { ...volatile, nextIndex: undefined, extra: hasExtra && volatile.extra },
  ]);

function isBehind(follower: RaftState, { persistent, volatile }: RaftState): boolean {
  const { log, currentTerm } = persistent;
  return (
    volatile.role === 'leader' &&
    follower.persistent.currentTerm === currentTerm &&
    !isSameEntry(follower.persistent.log[log.length - 1], log.at(-1))
  );
}

/**
 * Returns the latest calls of two members, as far back as they only repeat themselves.
 * @param mayCount whether a call may carry a counter, or advance one of the leader's
 */
function idleCalls(
  { events }: RunSoFar,
  leader: string,
  follower: string,
  mayCount: (call: HandlerRan) => boolean,
): HandlerRan[] {
  const pair = [leader, follower];
  const calls: HandlerRan[] = [];
  const deliveries = new Set<string>();
  for (let at = events.length - 1; at >= 0; at--) {
    const call = elementAt(events, at);
    if (call.type !== 'handler' || !pair.includes(call.member)) continue;
    const { event, before, after } = call;
    if (event.type === 'start' || event.type === 'persisted') break;
    // A client that keeps retrying makes the leader's log grow.
    const isRetry = event.type === 'request' && call.member === leader && mayCount(call);
    const hasExtra = call.member === follower || !mayCount(call);
    if (!isRetry && summaryOf(before, hasExtra) !== summaryOf(after, hasExtra)) break;
    if (event.type === 'message' && !mayCount(call) && pair.includes(event.from))
      deliveries.add(JSON.stringify([event, before.volatile.nextIndex[follower]]));
    if (deliveries.size > VARIETY) break;
    calls.push(call);
  }
  return calls.toReversed();
}

/** Returns the leader's timeouts that started a long exchange within these calls. */
function longExchanges(calls: readonly HandlerRan[], leader: string): number[] {
  const chains = new Map<number | undefined, { readonly root: number; readonly length: number }>();
  const roots = new Set<number>();
  for (const { id, member, event, cause } of calls) {
    if (event.type === 'timer' && member === leader) chains.set(id, { root: id, length: 0 });
    const chain = event.type === 'message' ? chains.get(cause) : undefined;
    if (chain === undefined) continue;
    chains.set(id, { root: chain.root, length: chain.length + 1 });
    if (chain.length + 1 === MESSAGES) roots.add(chain.root);
  }
  return [...roots];
}

/** Returns the time that a member's timers have measured since a call. Its clock may be slow. */
function ownTimeSince(calls: readonly HandlerRan[], member: string, first: number): number {
  const own = calls.filter((call) => call.member === member && call.id >= first);
  const byId = new Map<number | undefined, HandlerRan>(own.map((call) => [call.id, call]));
  const totals = new Map<string, number>();
  for (const { event, cause } of own) {
    if (event.type !== 'timer') continue;
    const set = byId.get(cause);
    const ms = set && timeoutSet(set, event.name);
    if (ms !== undefined) totals.set(event.name, (totals.get(event.name) ?? 0) + ms);
  }
  return Math.max(0, ...totals.values());
}

export class EndlessExchange {
  /** For each call that answered a message, the number of messages in a row that led to it. */
  readonly #lengths = new Map<number | undefined, number>();
  /** Each member's number of background writes whose `onPersisted` has not run yet. */
  readonly #writes = new Map<string, number>();
  /** Keeps the cost of looking back proportional to the length of the run. */
  #nextLookAt = 0;

  check({ run, call }: Observation): Violation | undefined {
    // The measures of step 7 have their own limits and explanations.
    if (run.step === 7) return undefined;
    this.#countWrites(call);
    const { event, member: leader } = call;
    if (event.type !== 'message' || !call.effects.some(({ type }) => type === 'send'))
      return undefined;
    const length = (this.#lengths.get(call.cause) ?? 0) + 1;
    this.#lengths.set(call.id, length);
    if (length < MESSAGES || run.events.length < this.#nextLookAt) return undefined;

    const pair = run.members.filter(({ id }) => id === leader || id === event.from);
    if (!pair.some(({ id, state }) => id !== leader && isBehind(state, call.after)))
      return undefined;
    if (pair.some(({ id }) => this.#writes.get(id) !== 0)) return undefined;
    const calls = idleCalls(run, leader, event.from, (one) => this.#precedesRepetition(one));
    const unchanged = idleCalls(run, leader, event.from, () => false);
    this.#nextLookAt = run.events.length + calls.length / 2;
    const all = longExchanges(calls, leader);
    const hasOutlasted =
      all.length >= EXCHANGES_WITH_COUNTER &&
      ownTimeSince(calls, leader, Math.min(...all)) > LONGEST_TIMEOUT_MS;
    const roots = hasOutlasted ? all : longExchanges(unchanged, leader);
    const since = Math.min(...roots);
    const isWaiting = pair.some(({ timers }) =>
      [...timers.values()].some(({ setBy }) => setBy < since),
    );
    if (roots.length < EXCHANGES || isWaiting) return undefined;
    const exchange = exchangeEndingWith(call, new Map(calls.map((one) => [one.id, one])));
    return exchange && endlessExchange(run, exchange);
  }

  /** Whether a call handles anything other than the third or a later message of an exchange. */
  #precedesRepetition({ event, cause }: HandlerRan): boolean {
    return event.type !== 'message' || (this.#lengths.get(cause) ?? 0) < 2;
  }

  #countWrites({ member, event, effects }: HandlerRan): void {
    let count = event.type === 'start' ? 0 : (this.#writes.get(member) ?? 0);
    if (event.type === 'persisted') count--;
    for (const { type } of effects) if (type === 'persistLater') count++;
    this.#writes.set(member, count);
  }
}
