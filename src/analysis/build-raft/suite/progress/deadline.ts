/** The time by which a healthy group must make progress. */

import type { HealthyGroup } from '#analysis/build-raft/suite/progress/healthy-group.ts';
import {
  startsElection,
  winsElection,
} from '#analysis/build-raft/suite/progress/stalled-election.ts';

export const DEADLINE_MS = 30_000;
const LONGEST_DEADLINE_MS = 120_000;
/** Faster elections get so many tries within the deadline that bad luck is no excuse. */
const SLOW_ELECTION_MS = 1000;
/** Timeouts of 2 s, the longest that the contract allows, give about 15 elections. */
const FEWEST_ELECTIONS = 10;
const RECENT_MS = 5000;
/** An early winner may be deposed by a timer that was already about to expire. */
const MOST_WINS = 2;

/** Whether elections keep happening, slowly and without a lasting winner. */
function isElectingSlowly(group: HealthyGroup, now: number): boolean {
  const calls = group.calls();
  const starts = calls.filter(startsElection);
  const latest = new Map<string, number>();
  for (const { member, at } of starts) {
    if (at - (latest.get(member) ?? -Infinity) <= SLOW_ELECTION_MS) return false;
    latest.set(member, at);
  }
  return (
    starts.length >= FEWEST_ELECTIONS &&
    starts.some(({ at }) => now - at < RECENT_MS) &&
    calls.filter(winsElection).length <= MOST_WINS
  );
}

export class Deadline {
  private readonly since: number;
  #ms = DEADLINE_MS;

  constructor(since: number) {
    this.since = since;
  }

  get at(): number {
    return this.since + this.#ms;
  }

  /** The time that was allowed, extensions included. */
  get seconds(): number {
    return this.#ms / 1000;
  }

  /**
   * Allows more time if the group may only be unlucky, and returns whether it did. With timeouts of
   * 1.8 to 2 s, members with outdated logs can time out first in every round for 30 s.
   */
  extend(group: HealthyGroup): boolean {
    if (this.#ms >= LONGEST_DEADLINE_MS || !isElectingSlowly(group, this.at)) return false;
    this.#ms += DEADLINE_MS;
    return true;
  }
}
