/**
 * An index of all members' log observations, with helpers for searching them and building events.
 */

import { elementAt } from '#base/assert.ts';
import type { EventKind, IncidentEvent } from '#analysis/incident/incident.ts';
import type { LogObservation, AttributedLogs } from '#analysis/incident/log/observations.ts';
import type { LogEvent } from '#analysis/incident/log/log-event.ts';

type OfType<T extends LogEvent['type']> = LogObservation<Extract<LogEvent, { readonly type: T }>>;

/** Maximum number of lines that an event cites. */
const LINES_MAX = 12;

export class ObservationIndex {
  private readonly byType = new Map<LogEvent['type'], LogObservation[]>();
  private readonly byMember = new Map<string, LogObservation[]>();

  constructor(
    /** In time order. */
    readonly signs: readonly LogObservation[],
    readonly speakers: AttributedLogs,
    /** In milliseconds. */
    readonly electionTimeout: number,
  ) {
    for (const sign of signs) {
      push(this.byType, sign.told.type, sign);
      push(this.byMember, sign.member, sign);
    }
  }

  all<T extends LogEvent['type']>(type: T): readonly OfType<T>[] {
    const observations: readonly object[] = this.byType.get(type) ?? [];
    // The index is keyed by this exact type.
    return observations as readonly OfType<T>[];
  }

  /** Returns the observations from a member's own log. */
  own(member: string): readonly LogObservation[] {
    return this.byMember.get(member) ?? [];
  }

  hasLog(member: string): boolean {
    return this.byMember.has(member);
  }
}

/** Returns the items between two times, inclusive. The input must be in time order. */
export function within<T extends { readonly at: number }>(
  signs: readonly T[],
  from: number,
  to: number,
): readonly T[] {
  return signs.slice(firstFrom(signs, from), firstFrom(signs, to, true));
}

/** Returns the first matching item at or after a time. */
export function findFrom<T extends { readonly at: number }>(
  signs: readonly T[],
  from: number,
  fits: (sign: T) => boolean,
): T | undefined {
  for (let place = firstFrom(signs, from); ; place++) {
    const sign = signs[place];
    if (sign === undefined || fits(sign)) return sign;
  }
}

/** Returns the index of the first item at or after a time, or strictly after it with `isAfter`. */
export function firstFrom(
  signs: readonly { readonly at: number }[],
  instant: number,
  isAfter = false,
): number {
  let [low, high] = [0, signs.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    const { at } = elementAt(signs, middle);
    if (at < instant || (isAfter && at === instant)) low = middle + 1;
    else high = middle;
  }
  return low;
}

function push<K>(map: Map<K, LogObservation[]>, key: K, sign: LogObservation): void {
  const list = map.get(key);
  if (list === undefined) map.set(key, [sign]);
  else list.push(sign);
}

type Extra = Partial<Omit<IncidentEvent, 'what' | 'member' | 'lines' | 'toldBy'>>;

/** Builds an event from observations. Its times default to those of the first one. */
export function eventOf(
  what: EventKind,
  member: string,
  signs: readonly LogObservation[],
  extra: Extra = {},
): IncidentEvent {
  const first = signs[0];
  const toldBy = [...new Set(signs.map((sign) => sign.member))];
  const lines = signs.slice(0, LINES_MAX).map(({ ref }) => ref);
  const [at, from, to] = [
    extra.at ?? first?.at ?? 0,
    extra.from ?? first?.from ?? 0,
    extra.to ?? first?.to ?? 0,
  ];
  return {
    what,
    member,
    isSuggested: signs.some(({ isGuess }) => isGuess),
    ...extra,
    at,
    from,
    to,
    toldBy,
    lines,
  };
}
