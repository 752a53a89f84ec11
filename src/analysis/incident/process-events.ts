/**
 * Finds starts, stops and kills from each process's own log and from its peers' connection events.
 */

import type { IncidentEvent } from '#analysis/incident/incident.ts';
import { showsElectionsSince, type Leadership } from '#analysis/incident/leaders.ts';
import type { LogObservation } from '#analysis/incident/log/observations.ts';
import {
  eventOf,
  findFrom,
  firstFrom,
  within,
  type ObservationIndex,
} from '#analysis/incident/observation-index.ts';
import { STREAM_TIMEOUT } from '#analysis/logs/messages/links.ts';

/** Allowed clock difference between two machines, in milliseconds. */
export const NEAR = 500;
/**
 * A member that reconnects within this many milliseconds did not restart; only a connection broke.
 */
const RECONNECT = 1000;

/** Closed connections whose peer was still running. */
type LinkFailures = ReadonlySet<LogObservation>;

/** One process lifetime in a member's own log. */
interface Run {
  /** Its startup lines. Empty if the log starts later. */
  readonly begin: readonly LogObservation[];
  readonly observations: readonly LogObservation[];
}

const isBegin = ({ logged }: LogObservation): boolean =>
  logged.type === 'boot' || logged.type === 'start' || logged.type === 'cluster';

/** Splits a member's observations at each process start. */
function runsOf(own: readonly LogObservation[]): readonly Run[] {
  const runs: { begin: LogObservation[]; observations: LogObservation[] }[] = [];
  let last: { begin: LogObservation[]; observations: LogObservation[] } | undefined;
  for (const observation of own) {
    const hasStarted = last?.begin.some(({ logged }) => logged.type === 'start') ?? false;
    const isNew =
      isBegin(observation) &&
      ((last?.observations.length ?? 0) > 0 || (observation.logged.type === 'boot' && hasStarted));
    if (last === undefined || isNew) runs.push((last = { begin: [], observations: [] }));
    if (isBegin(observation)) last.begin.push(observation);
    else last.observations.push(observation);
  }
  return runs;
}

/**
 * Returns the peers' evidence that a process ended: its connections closed, cleanly or not, and
 * none remained.
 */
function seenEnding(
  record: ObservationIndex,
  linkFailures: LinkFailures,
  member: string,
  from: number,
  to: number,
): readonly LogObservation[] {
  const seen = within(record.all('stream-lost'), from, to).filter(
    // Healthy members close their connections to one that they remove.
    ({ about, member: by, at }) => about === member && by !== member && !isRemoved(record, by, at),
  );
  const first = seen.find((loss) => {
    const { at } = loss;
    // A starting member rejects connections until it knows its peers.
    const isBack = within(record.all('stream-up'), at, Math.min(at + RECONNECT, to - NEAR)).some(
      (up) => up.about === member && up.at > at,
    );
    const isNew = within(record.all('stream-up'), to - NEAR, at).some(
      (up) => up.about === member && up.member === loss.member,
    );
    return (
      isClosed(loss) &&
      !isBack &&
      !isNew &&
      within(seen, at - NEAR, at + RECONNECT).some((other) => other.logged.isGone) &&
      !linkFailures.has(loss)
    );
  });
  return first === undefined
    ? []
    : seen.filter(
        ({ logged, at }) =>
          logged.loss !== 'silent' && at >= first.at && at <= first.at + RECONNECT,
      );
}

export const isClosed = ({ logged }: LogObservation): boolean =>
  logged.type === 'stream-lost' && (logged.loss === 'broken' || logged.loss === 'goodbye');

const isBroken = ({ logged }: LogObservation): boolean =>
  logged.type === 'stream-lost' && logged.loss === 'broken';

/** Returns the first new connection from a peer to the member after `from`. */
const backAfter = (
  record: ObservationIndex,
  member: string,
  from: number,
): LogObservation | undefined =>
  findFrom(
    record.all('stream-up'),
    from,
    ({ about, member: by, at }) => about === member && by !== member && at > from,
  );

/** Returns whether the member was removed at about that time, which also closes its connections. */
const isRemoved = (record: ObservationIndex, member: string, at: number): boolean =>
  record
    .all('member-removed')
    .some(
      (observation) => observation.about === member && Math.abs(observation.at - at) < RECONNECT,
    );

/**
 * Infers the end of a process that did not log its own shutdown.
 * @param last its last line
 * @param next the first line of the following process
 * @param from the earliest time at which it may have ended
 */
function inferUnloggedExit(
  record: ObservationIndex,
  linkFailures: LinkFailures,
  member: string,
  last: LogObservation | undefined,
  next: LogObservation | undefined,
  from = (last?.at ?? -Infinity) - NEAR,
): readonly IncidentEvent[] {
  const to = (next?.at ?? Infinity) + NEAR;
  const killed = within(record.own(member), from, to).filter(
    ({ logged }) => logged.type === 'killed',
  );
  const seen = seenEnding(record, linkFailures, member, from, to);
  const first = seen[0];
  if (first !== undefined) {
    const back = next === undefined ? backAfter(record, member, first.at) : undefined;
    if ((back?.at ?? Infinity) < first.at + RECONNECT || isRemoved(record, member, first.at))
      return [];
    const what = killed.length > 0 || seen.some(isBroken) ? 'kill' : 'stop';
    return [
      eventOf(what, member, [...seen, ...killed, ...(next === undefined ? [] : [next])], {
        isSuggested: false,
      }),
    ];
  }
  if (killed.length > 0) return [eventOf('kill', member, killed)];
  return last === undefined || next === undefined
    ? []
    : [
        eventOf('kill', member, [last, next], {
          at: (last.at + next.at) / 2,
          to: next.at,
          isSuggested: true,
          isTimeGuessed: true,
        }),
      ];
}

/** Infers a member's exits until a time, and its returns, from its peers' connections. */
function seenByOthers(
  record: ObservationIndex,
  linkFailures: LinkFailures,
  member: string,
  until: number,
): readonly IncidentEvent[] {
  const events: IncidentEvent[] = [];
  for (let from = -Infinity; ;) {
    const seen = seenEnding(record, linkFailures, member, from, Infinity);
    const first = seen[0];
    if (first === undefined || first.at >= until) return events;
    const back = backAfter(record, member, first.at);
    if ((back?.at ?? Infinity) > first.at + RECONNECT && !isRemoved(record, member, first.at)) {
      events.push(
        eventOf(seen.some(isBroken) ? 'kill' : 'stop', member, seen, { isSuggested: true }),
      );
      if (back !== undefined)
        events.push(eventOf('start', member, [back], { isSuggested: true, from: first.at }));
    }
    if (back === undefined) return events;
    from = back.at;
  }
}

/** Returns the time before which only its peers can show that a member exited. */
function unloggedUntil(
  record: ObservationIndex,
  leaderships: readonly Leadership[],
  member: string,
): number {
  const since = record.since(member);
  const won = leaderships.findLast(({ leader, at }) => leader === member && at < since);
  // A member that still leads when its log starts has not exited since its election.
  return won !== undefined && showsElectionsSince(record, member, won.at, member) ? won.at : since;
}

/** @param seen its stops and starts before its log starts */
function livesOf(
  record: ObservationIndex,
  linkFailures: LinkFailures,
  member: string,
  seen: readonly IncidentEvent[],
): readonly IncidentEvent[] {
  const runs = runsOf(record.own(member));
  if (runs.length === 0) return seen;
  // An exit from which it had not returned by then is inferred below, with its own lines.
  const startedAt = runs.find(({ begin }) => begin.length > 0)?.begin[0]?.at ?? Infinity;
  const known = seen.findLastIndex(({ what, at }) => what === 'start' && at < startedAt - NEAR) + 1;
  const [events, open] = [seen.slice(0, known), seen[known]];
  for (const [index, { begin, observations }] of runs.entries()) {
    const [started, next] = [begin[0], runs[index + 1]?.begin[0]];
    if (started !== undefined) {
      const back = events.at(-1)?.at ?? -Infinity;
      if (index === 0)
        events.push(...inferUnloggedExit(record, linkFailures, member, undefined, started, back));
      const isForced = begin.some(
        ({ logged }) => logged.type === 'start' && logged.isForced === true,
      );
      events.push(eventOf('start', member, begin, isForced ? { isForced } : {}));
    }
    const ending = observations.filter(({ logged }) => logged.type === 'ending');
    const isCrash = ending.some(({ logged }) => logged.type === 'ending' && logged.how === 'panic');
    const last = observations.findLast(({ logged }) => logged.type !== 'killed') ?? begin.at(-1);
    if (ending.length > 0) events.push(eventOf('stop', member, ending, isCrash ? { isCrash } : {}));
    // The log starts with the last lines of a shutdown.
    else if (started === undefined && open && (last?.at ?? 0) < open.at + STREAM_TIMEOUT)
      events.push(open);
    else events.push(...inferUnloggedExit(record, linkFailures, member, last, next));
  }
  return events;
}

export function findProcessEvents(
  record: ObservationIndex,
  linkFailures: LinkFailures,
  leaderships: readonly Leadership[],
): readonly IncidentEvent[] {
  return record.speakers.members.flatMap((member) => {
    const until = unloggedUntil(record, leaderships, member);
    return livesOf(record, linkFailures, member, seenByOthers(record, linkFailures, member, until));
  });
}

export const LIFE: ReadonlySet<IncidentEvent['what']> = new Set([
  'start',
  'stop',
  'kill',
  'member-remove',
]);

/**
 * Returns whether a member is known to be down at a given time, because it had stopped or not yet
 * started.
 */
export function isDown(lives: readonly IncidentEvent[], member: string, at: number): boolean {
  const isLifeEventOfMember = (event: IncidentEvent): boolean =>
    event.member === member && LIFE.has(event.what);
  for (let place = firstFrom(lives, at, true) - 1; place >= 0; place--) {
    const event = lives[place];
    if (event !== undefined && isLifeEventOfMember(event)) return event.what !== 'start';
  }
  return lives.find(isLifeEventOfMember)?.what === 'start';
}
