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
  /** In time order. */
  readonly observations: readonly LogObservation[];
  readonly speakers: AttributedLogs;
  /** In milliseconds. */
  readonly electionTimeout: number;
  /** The time of each member's first line, whatever it says. */
  private readonly firstLines = new Map<string, number>();
  private readonly byType = new Map<LogEvent['type'], LogObservation[]>();
  private readonly byMember = new Map<string, LogObservation[]>();

  constructor(
    observations: readonly LogObservation[],
    speakers: AttributedLogs,
    electionTimeout: number,
  ) {
    for (const { member, at } of observations)
      if (!this.firstLines.has(member)) this.firstLines.set(member, at);
    this.observations = observations.filter(
      ({ logged }) => logged.type !== 'line' || logged.isFirst !== true,
    );
    this.speakers = speakers;
    this.electionTimeout = electionTimeout;
    for (const observation of this.observations) {
      push(this.byType, observation.logged.type, observation);
      push(this.byMember, observation.member, observation);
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

  /**
   * Returns the time at which a member's log begins, or Infinity if there is none. An earlier lack
   * of lines is no evidence, because the member was either quiet or its lines were cut off.
   */
  since(member: string): number {
    return this.firstLines.get(member) ?? Infinity;
  }
}

/** Returns the items between two times, inclusive. The input must be in time order. */
export function within<T extends { readonly at: number }>(
  observations: readonly T[],
  from: number,
  to: number,
): readonly T[] {
  return observations.slice(firstFrom(observations, from), firstFrom(observations, to, true));
}

/** Returns the first matching item at or after a time. */
export function findFrom<T extends { readonly at: number }>(
  observations: readonly T[],
  from: number,
  fits: (observation: T) => boolean,
): T | undefined {
  for (let place = firstFrom(observations, from); ; place++) {
    const observation = observations[place];
    if (observation === undefined || fits(observation)) return observation;
  }
}

/** Returns the index of the first item at or after a time, or strictly after it with `isAfter`. */
export function firstFrom(
  observations: readonly { readonly at: number }[],
  instant: number,
  isAfter = false,
): number {
  let [low, high] = [0, observations.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    const { at } = elementAt(observations, middle);
    if (at < instant || (isAfter && at === instant)) low = middle + 1;
    else high = middle;
  }
  return low;
}

function push<K>(map: Map<K, LogObservation[]>, key: K, observation: LogObservation): void {
  const list = map.get(key);
  if (list === undefined) map.set(key, [observation]);
  else list.push(observation);
}

type Extra = Partial<Omit<IncidentEvent, 'what' | 'member' | 'lines' | 'toldBy'>>;

/** Builds an event from observations. Its times default to those of the first one. */
export function eventOf(
  what: EventKind,
  member: string,
  observations: readonly LogObservation[],
  extra: Extra = {},
): IncidentEvent {
  const first = observations[0];
  const toldBy = [...new Set(observations.map((observation) => observation.member))];
  const lines = observations.slice(0, LINES_MAX).map(({ ref }) => ref);
  const [at, from, to] = [
    extra.at ?? first?.at ?? 0,
    extra.from ?? first?.from ?? 0,
    extra.to ?? first?.to ?? 0,
  ];
  return {
    what,
    member,
    isSuggested: observations.some(({ isGuess }) => isGuess),
    ...extra,
    at,
    from,
    to,
    toldBy,
    lines,
  };
}
