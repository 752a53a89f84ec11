/**
 * Finds slow disks and stalled processes. Both delay a leader's heartbeats, and the surrounding
 * lines distinguish them.
 */

import { elementAt } from '#base/assert.ts';
import type { IncidentEvent } from '#analysis/incident/incident.ts';
import type { LogObservation } from '#analysis/incident/log/observations.ts';
import { eventOf, type ObservationIndex } from '#analysis/incident/observation-index.ts';
import { HEARTBEAT_ROUND } from '#analysis/logs/messages/server.ts';

/** A period in which a heartbeat or fsync was delayed. */
interface Delay {
  readonly from: number;
  readonly to: number;
  readonly observation: LogObservation;
}

/**
 * Delays more than this many milliseconds apart are separate episodes, unless the episode is
 * already long.
 */
const APART = 2500;

function delaysOf(record: ObservationIndex, member: string): readonly Delay[] {
  const heartbeat = record.electionTimeout / 10;
  const delays: Delay[] = [];
  for (const observation of record.own(member)) {
    const { logged, at } = observation;
    if (logged.type === 'slow-sync') delays.push({ from: at - logged.took, to: at, observation });
    // etcd warns after two heartbeat intervals. A few milliseconds beyond that only indicates a
    // busy machine.
    if (logged.type === 'heartbeat-late' && logged.over >= heartbeat)
      delays.push({ from: at - logged.over - 2 * heartbeat, to: at, observation });
  }
  return delays;
}

/** Groups related delays. Longer episodes tolerate longer gaps. */
function episodes(delays: readonly Delay[]): readonly (readonly Delay[])[] {
  const all: Delay[][] = [];
  let [from, to] = [0, -Infinity];
  for (const delay of delays.toSorted((a, b) => a.from - b.from)) {
    const last = all.at(-1);
    if (last === undefined || delay.from > to + Math.max(APART, (to - from) / 4)) {
      all.push([delay]);
      from = delay.from;
    } else last.push(delay);
    to = Math.max(to, delay.to);
  }
  return all;
}

const isSync = ({ observation }: Delay): boolean => observation.logged.type === 'slow-sync';

function stallsOf(record: ObservationIndex, member: string): readonly IncidentEvent[] {
  return episodes(delaysOf(record, member)).flatMap((delays): readonly IncidentEvent[] => {
    const [first, last] = [delays[0], delays.at(-1)];
    if (first === undefined || last === undefined) return [];
    const observations = delays.map(({ observation }) => observation);
    const [at, until] = [first.from, Math.max(...delays.map(({ to }) => to))];
    const batches = delays.filter(
      ({ to }, i) => i === 0 || to > elementAt(delays, i - 1).to + HEARTBEAT_ROUND,
    ).length;
    const slow = (isSuggested: boolean): IncidentEvent =>
      eventOf('disk-slow', member, observations, { at, from: at, to: at, until, isSuggested });
    if (delays.some(isSync)) return [slow(false)];
    if (batches >= 3) return [slow(true)];
    // An fsync this slow would be logged separately, so the whole process must have stalled.
    if (batches > 1 || until - at < record.electionTimeout) return [];
    return [
      eventOf('freeze', member, observations, {
        at,
        from: at,
        to: at + record.electionTimeout / 10,
      }),
      eventOf('thaw', member, observations, { at: until }),
    ];
  });
}

export const findStalls = (record: ObservationIndex): readonly IncidentEvent[] =>
  record.speakers.members.flatMap((member) => stallsOf(record, member));
