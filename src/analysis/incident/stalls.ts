/**
 * Disks that were slow, and processes that stood still: both hold up a leader's heartbeats, and the lines around them
 * tell which it was.
 */

import type { IncidentEvent } from '#analysis/incident/incident.ts';
import type { LogObservation } from '#analysis/incident/log/members.ts';
import { eventOf, type LogRecord } from '#analysis/incident/record.ts';

/** A time in which something was held up. */
interface Delay {
  readonly from: number;
  readonly to: number;
  readonly sign: LogObservation;
}

/** Milliseconds. What is further apart is not of one cause, unless it had lasted long. */
const APART = 2500;
/** The lines of one late heartbeat, one for each follower, lie within this time. */
const BATCH = 300;

function delaysOf(record: LogRecord, member: string): readonly Delay[] {
  const heartbeat = record.electionTimeout / 10;
  const delays: Delay[] = [];
  for (const sign of record.own(member)) {
    const { told, at } = sign;
    if (told.type === 'slow-sync') delays.push({ from: at - told.took, to: at, sign });
    // etcd complains from two heartbeats on; a few milliseconds more are a busy machine.
    if (told.type === 'heartbeat-late' && told.over >= heartbeat)
      delays.push({ from: at - told.over - 2 * heartbeat, to: at, sign });
  }
  return delays;
}

/** Delays that belong together: the longer it has lasted, the longer it may be quiet in between. */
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

const isSync = ({ sign }: Delay): boolean => sign.told.type === 'slow-sync';

function stallsOf(record: LogRecord, member: string): readonly IncidentEvent[] {
  return episodes(delaysOf(record, member)).flatMap((delays): readonly IncidentEvent[] => {
    const [first, last] = [delays[0], delays.at(-1)];
    if (first === undefined || last === undefined) return [];
    const signs = delays.map(({ sign }) => sign);
    const [at, until] = [first.from, Math.max(...delays.map(({ to }) => to))];
    const batches = delays.filter(
      ({ to }, i) => i === 0 || to > (delays[i - 1]?.to ?? 0) + BATCH,
    ).length;
    const slow = (isSuggested: boolean): IncidentEvent =>
      eventOf('disk-slow', member, signs, { at, from: at, to: at, until, isSuggested });
    if (delays.some(isSync)) return [slow(false)];
    if (batches >= 3) return [slow(true)];
    // A flush of the disk that takes so long is told by a line of its own: the whole process stood still.
    if (batches > 1 || until - at < record.electionTimeout) return [];
    return [
      eventOf('freeze', member, signs, { at, from: at, to: at + record.electionTimeout / 10 }),
      eventOf('thaw', member, signs, { at: until }),
    ];
  });
}

export const findStalls = (record: LogRecord): readonly IncidentEvent[] =>
  record.speakers.members.flatMap((member) => stallsOf(record, member));
