/**
 * Decides whether the logs show the members that a leaderless member could not reach running.
 * If they do not, a partition is only one explanation, and those members are reported as silent.
 */

import { isRaftMessage } from '#analysis/incident/contact.ts';
import type { IncidentEvent } from '#analysis/incident/incident.ts';
import { showsElectionsSince } from '#analysis/incident/leaders.ts';
import type { LogObservation } from '#analysis/incident/log/observations.ts';
import {
  eventOf,
  findFrom,
  within,
  type ObservationIndex,
} from '#analysis/incident/observation-index.ts';

/** A period in which some members campaigned without a result. */
export interface Stranding {
  readonly from: number;
  /** Bounds on the time when they lost contact with the others. */
  readonly lost: { readonly from: number; readonly to: number };
  /** Their own lines in the period, in time order. */
  readonly lines: readonly LogObservation[];
  /** Their step-downs and elections. */
  readonly troubles: readonly LogObservation[];
  /** The leader, if it was one of them, so that the others had to elect a new one. */
  readonly leader: string | undefined;
}

const ELECTING: ReadonlySet<LogObservation['logged']['type']> = new Set([
  'campaign',
  'vote-given',
  'leader-lost',
  'no-quorum',
]);

const NEW_PROCESS: ReadonlySet<LogObservation['logged']['type']> = new Set([
  'killed',
  'boot',
  'start',
]);

/** Returns whether some members' lines show a leader that was elected without their votes. */
const showsLeader = (lines: readonly LogObservation[]): boolean =>
  lines.some(({ logged }) => logged.type === 'leader') &&
  lines.every(({ logged, member, about }) => logged.type !== 'vote-given' || about === member);

/**
 * Returns whether a member's lines show an election since that of the stranded leader. It can
 * be over before that leader steps down, and leave the member with nothing more to log.
 */
function holdsElection(own: readonly LogObservation[], { from, troubles }: Stranding): boolean {
  const joined = own.findLastIndex(
    ({ logged, about, at }) =>
      logged.type === 'leader' && at < from && troubles.some(({ member }) => member === about),
  );
  return own.slice(joined + 1).some(({ logged }) => ELECTING.has(logged.type));
}

/** Returns the events of a member's silence, or none if the logs show it running. */
function silenceOf(
  record: ObservationIndex,
  member: string,
  stranding: Stranding,
): readonly IncidentEvent[] {
  const { from, lost, lines, troubles, leader } = stranding;
  const timeout = record.electionTimeout;
  const own = record.own(member);
  const next = findFrom(own, from, () => true);
  if (holdsElection(within(own, lost.from, next?.at ?? Infinity), stranding)) return [];
  const bounds = { ...lost, at: (lost.from + lost.to) / 2, isSuggested: true };
  if (next !== undefined && !NEW_PROCESS.has(next.logged.type)) {
    if (next.at < from + timeout || !own.some(isRaftMessage)) return [];
    if (showsElectionsSince(record, member, lost.to, leader) && next.logged.type !== 'line')
      return [
        eventOf('freeze', member, [next, ...troubles], { ...bounds, silence: next.at - lost.to }),
        eventOf('thaw', member, [next], { isSuggested: true }),
      ];
  }
  const heard = lines.find((one) => one.about === member && isRaftMessage(one));
  if (heard !== undefined && heard.at < from + timeout) return [];
  const messages = lines.filter((one) => one.about === member);
  if (showsLeader(messages)) return [];
  const back = heard ?? lines.find((one) => one.logged.type === 'leader');
  return [
    eventOf('silent', member, troubles, bounds),
    ...(back === undefined
      ? []
      : [eventOf('heal', member, [back], { from: lost.to, isSuggested: true })]),
  ];
}

/** Returns the events of each voter's silence, or none if the logs show any of them running. */
export function findSilences(
  record: ObservationIndex,
  others: readonly string[],
  stranding: Stranding,
): readonly (readonly IncidentEvent[])[] {
  // A majority that keeps its leader may log nothing during a partition, so silence is no evidence.
  if (stranding.leader === undefined && others.some((member) => record.hasLog(member))) return [];
  const configuration = within(record.all('configuration'), -Infinity, stranding.from).at(-1);
  // A learner never starts an election.
  const learners = new Set(configuration?.logged.learners.map((id) => record.speakers.nameOf(id)));
  const all = others
    .filter((member) => !learners.has(member))
    .map((member) => silenceOf(record, member, stranding));
  return all.every((events) => events.length > 0) ? all : [];
}
