/** Reads the vote requests that members ignored because their leader's lease had not expired. */

import { perFacts, type Facts } from '#analysis/diagnose/facts/facts.ts';
import { episodesOf } from '#analysis/diagnose/rules/recurring.ts';
import type { Occurrence } from '#analysis/logs/messages/log-message.ts';
import { VOTE_REFUSED } from '#analysis/logs/messages/raft.ts';
import { groupBy } from '#base/group-by.ts';

/** Requests that are closer than this many milliseconds are one election, or were queued. */
const SAME_ELECTION = 400;
/** Requests that are further apart than this many milliseconds are unrelated. */
export const GAP_MAX = 15_000;
/** A lease outlasts a failed leader by one election timeout, which allows at most two elections. */
const ELECTIONS_MIN = 3;
/** In milliseconds. Three elections take at least this long with the default timeout. */
export const DURATION_MIN = 2000;

/**
 * Raft ignores a vote request within an election timeout of a message from the leader. That does
 * not prove that there is a leader, because etcd does not tick while it waits for an fsync.
 */
export const ignoredRequests = (facts: Facts): Occurrence[] =>
  facts.occurrences(VOTE_REFUSED).filter(({ values }) => values.action === 'ignored');

/** Returns whether one candidate's requests show several elections in a row. */
export function isPersistent(requests: readonly Occurrence[]): boolean {
  let [first, previous, elections] = [0, -Infinity, 0];
  for (const time of requests.flatMap((one) => one.time ?? []).toSorted((a, b) => a - b)) {
    if (time - previous < SAME_ELECTION) continue;
    if (time - previous > GAP_MAX) [first, elections] = [time, 0];
    previous = time;
    if (++elections >= ELECTIONS_MIN && time - first >= DURATION_MIN) return true;
  }
  return false;
}

/** The samples of a very long log do not show the pauses. */
export const isSampled = (requests: readonly Occurrence[]): boolean =>
  requests.some(({ count }) => count > 1);

/** Groups one candidate's requests by the member that ignored them, and by its term. */
export const seriesOf = (requests: readonly Occurrence[]): Occurrence[][] => [
  ...groupBy(requests, ({ values }) => `${values.selfId} ${values.term}`).values(),
];

/** Returns the milliseconds between the elections in a series. */
export const intervalsOf = (series: readonly Occurrence[]): number[] =>
  series
    .map(({ time = NaN }, at) => time - (series[at - 1]?.time ?? NaN))
    .filter((gap) => gap >= SAME_ELECTION);

/** A log may lack the election timeout, but no interval is twice as long as another. */
function longestIntervalOf(series: readonly Occurrence[]): number {
  const shortest = intervalsOf(series).reduce((a, b) => Math.min(a, b), Infinity);
  return 2 * Math.max(DURATION_MIN, shortest);
}

/**
 * Returns each run of lines, oldest first, throughout which their writer kept one lease.
 * A longer pause than between two elections ends a run, because it may be an outage.
 */
export const leasesOf = perFacts((facts): Occurrence[][] =>
  [...groupBy(ignoredRequests(facts), ({ values }) => values.peerId).values()]
    .flatMap(seriesOf)
    .flatMap((series) =>
      episodesOf(series, isSampled(series) ? Infinity : longestIntervalOf(series)),
    )
    .filter((lines) => isSampled(lines) || isPersistent(lines)),
);
