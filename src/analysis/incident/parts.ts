/**
 * Splits a long incident into parts. A day of faults has more events than the page can draw or a
 * user can read at once.
 */

import type { Incident, IncidentEvent } from '#analysis/incident/incident.ts';
import { isDown } from '#analysis/incident/process-events.ts';

const PART_EVENTS = 200;

/** Returns each part's start time. Terms never decrease within a part. */
export function partStartTimes({ events, successions, from }: Incident): readonly number[] {
  const full = events.filter((_, index) => index > 0 && index % PART_EVENTS === 0);
  const anew = successions.filter(({ cause }) => cause.type === 'anew');
  return [...new Set([from, ...[...full, ...anew].map(({ at }) => at).toSorted((a, b) => a - b)])];
}

/** Returns one part of an incident, by its index in {@link partStartTimes}. */
export function partOf(incident: Incident, part: number): Incident {
  const begins = partStartTimes(incident);
  const [from, to] = [
    part === 0 ? -Infinity : (begins[part] ?? -Infinity),
    begins[part + 1] ?? Infinity,
  ];
  const isIn = (at: number): boolean => at >= from && at < to;
  return {
    ...incident,
    from: Math.max(from, incident.from),
    to: Math.min(to, incident.to),
    events: incident.events.filter(({ at }) => isIn(at)),
    elections: incident.elections.filter((election) => isIn(election.from)),
    successions: incident.successions.filter(({ at }) => isIn(at)),
    lanes: incident.lanes.map((lane) => ({
      ...lane,
      spans: lane.spans.filter((span) => span.to > from && span.from < to),
    })),
  };
}

/**
 * Groups of event kinds in which a member's latest event determines its state. `OVER` lists the
 * kinds that end a fault.
 */
const STATES: readonly (readonly IncidentEvent['what'][])[] = [
  ['cut', 'silent', 'heal'],
  ['kill', 'stop', 'freeze', 'start', 'thaw'],
];
const OVER: ReadonlySet<IncidentEvent['what']> = new Set(['heal', 'start', 'thaw']);

/**
 * Returns the initial members of a recreated cluster: those running at that time, or starting later
 * without being added.
 */
function founders({ lanes, events }: Incident, at: number): readonly string[] {
  return lanes.flatMap(({ member }) => {
    const next = events.find((event) => event.member === member && event.at >= at);
    return (next === undefined ? isDown(events, member, at) : next.what === 'member-add')
      ? []
      : [member];
  });
}

/** Returns the members at a given time, each mapped to its add event if it does not vote yet. */
function membersAt(
  incident: Incident,
  instant: number,
): ReadonlyMap<string, IncidentEvent | undefined> {
  const anew = incident.successions.findLast(
    ({ cause, at }) => cause.type === 'anew' && at <= instant,
  )?.at;
  const initial = anew === undefined ? incident.initial : founders(incident, anew);
  const events = incident.events.filter(({ at }) => at >= (anew ?? -Infinity) && at < instant);
  const members = new Map<string, IncidentEvent | undefined>(
    initial.map((member) => [member, undefined]),
  );
  for (const event of events) {
    const { what, member, isForced = false } = event;
    if (isForced) members.clear();
    if (what === 'member-remove') members.delete(member);
    else if (what === 'member-add') members.set(member, event);
    else if (
      isForced ||
      what === 'member-promote' ||
      (what === 'start' && members.has(member) && members.get(member)?.isLearner !== true)
    )
      members.set(member, undefined);
  }
  return members;
}

/**
 * Returns the incident from a given time on, for reproduction in a new cluster. It starts with the
 * leader and the faults active at that time.
 */
export function resumed(incident: Incident, from: number, to: number): Incident {
  const leader = incident.events.findLast(({ what, at }) => what === 'leader' && at <= from);
  const before = incident.events.filter(({ at }) => at < from);
  const members = [...membersAt(incident, from)];
  const inForce = members.flatMap(([member, added]) => {
    const own = before.filter(
      (event) => event.member === member && event.at >= (added?.at ?? -Infinity),
    );
    const faults = STATES.flatMap(
      (kinds) => own.findLast(({ what }) => kinds.includes(what)) ?? [],
    ).filter(({ what }) => !OVER.has(what));
    const joined =
      added === undefined ? [] : [added, ...own.filter(({ what }) => what === 'start').slice(0, 1)];
    return [...joined, ...faults, ...own.filter(({ until = 0 }) => until > from)];
  });
  const rest = incident.events.filter(
    (event) => event.at >= from && event.at < to && event !== leader,
  );
  return {
    ...incident,
    to: Math.min(to, incident.to),
    initial: members.flatMap(([member, added]) => (added === undefined ? [member] : [])),
    events: [
      ...(leader === undefined ? [] : [leader]),
      ...inForce.toSorted((a, b) => a.at - b.at),
      ...rest,
    ],
    successions: incident.successions.filter(({ at }) => at > from && at < to),
  };
}

/** Returns one part, prepared for reproduction. */
export function reproduciblePart(incident: Incident, part: number): Incident {
  const begins = partStartTimes(incident);
  return resumed(
    incident,
    part === 0 ? -Infinity : (begins[part] ?? Infinity),
    begins[part + 1] ?? Infinity,
  );
}
