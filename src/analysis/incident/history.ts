/** Looks up leaderships and process events by time, without scanning all of them. */

import type { IncidentEvent } from '#analysis/incident/incident.ts';
import type { Leadership } from '#analysis/incident/leaders.ts';
import { firstFrom } from '#analysis/incident/observation-index.ts';
import { isDown, LIFE } from '#analysis/incident/process-events.ts';

export interface KnownEvents {
  readonly leaderships: readonly Leadership[];
  /** Process starts, stops and stalls. */
  readonly events: readonly IncidentEvent[];
}

interface Timed {
  readonly at: number;
}

/** Each list is in time order. */
interface MemberHistory {
  readonly wins: readonly Leadership[];
  readonly lives: readonly IncidentEvent[];
  readonly freezes: readonly IncidentEvent[];
  /** The time at which it was first added, or -Infinity if it was a member before. */
  readonly joinedAt: number;
  /** For each event, the latest end of it and all earlier ones. */
  readonly ends: readonly (Timed & { readonly until: number })[];
}

const byTime = (a: Timed, b: Timed): number => a.at - b.at;
const latest = <T extends Timed>(items: readonly T[], at: number): T | undefined =>
  items[firstFrom(items, at, true) - 1];

export class History {
  private readonly known: KnownEvents;
  /** The leaderships that began before all later terms, which puts them in time order. */
  private readonly leaderships: Leadership[] = [];
  private readonly members = new Map<string, MemberHistory>();

  constructor(known: KnownEvents) {
    this.known = known;
    for (const one of known.leaderships) {
      while ((this.leaderships.at(-1)?.at ?? -Infinity) > one.at) this.leaderships.pop();
      this.leaderships.push(one);
    }
  }

  leadershipAt(at: number): Leadership | undefined {
    return latest(this.leaderships, at);
  }

  wasElected(member: string, from: number, to: number): boolean {
    return (latest(this.of(member).wins, to)?.at ?? -Infinity) >= from;
  }

  /** Returns whether a leader's process has restarted since its election. */
  hasRestarted({ leader, at: elected }: Leadership, at: number): boolean {
    const last = latest(this.of(leader).lives, at);
    return last?.what === 'start' && last.at > elected;
  }

  /** Returns whether any event of a member overlaps a period. */
  hasEvent(member: string, from: number, to: number): boolean {
    return (latest(this.of(member).ends, to)?.until ?? -Infinity) >= from;
  }

  /** Returns false if a member is known to be down, frozen or not yet added. */
  runs(member: string, at: number): boolean {
    const { lives, freezes, joinedAt } = this.of(member);
    return at >= joinedAt && !isDown(lives, member, at) && latest(freezes, at)?.what !== 'freeze';
  }

  private of(member: string): MemberHistory {
    const cached = this.members.get(member);
    if (cached !== undefined) return cached;
    const own = this.known.events.filter((event) => event.member === member).toSorted(byTime);
    let until = -Infinity;
    const history = {
      wins: this.known.leaderships.filter(({ leader }) => leader === member).toSorted(byTime),
      lives: own.filter(({ what }) => LIFE.has(what)),
      freezes: own.filter(({ what }) => what === 'freeze' || what === 'thaw'),
      joinedAt: own[0]?.what === 'member-add' ? own[0].at : -Infinity,
      ends: own.map((event) => {
        until = Math.max(until, event.until ?? event.at);
        return { at: event.at, until };
      }),
    };
    this.members.set(member, history);
    return history;
  }
}
