/** Computes each member's roles over time, for the incident chart. */

import type { IncidentEvent, MemberRoleLane, RoleSpan } from '#analysis/incident/incident.ts';
import type { ObservationIndex } from '#analysis/incident/observation-index.ts';
import { isDown } from '#analysis/incident/process-events.ts';

const STATES: Partial<Record<IncidentEvent['what'], 'down' | 'cut' | 'frozen' | 'silent'>> = {
  kill: 'down',
  stop: 'down',
  cut: 'cut',
  freeze: 'frozen',
  silent: 'silent',
};
const isState = (role: Turn['role']): boolean =>
  role === 'down' || role === 'cut' || role === 'frozen' || role === 'silent';
const BACK: readonly IncidentEvent['what'][] = ['start', 'heal', 'thaw'];

interface Turn {
  readonly at: number;
  readonly role: RoleSpan['role'] | 'back';
  readonly term: number | undefined;
  readonly isSuggested?: boolean;
}

function laneOf(
  record: ObservationIndex,
  member: string,
  events: readonly IncidentEvent[],
  end: number,
): MemberRoleLane {
  const turns: Turn[] = [];
  /** Returns whether only the other members' logs can show its role after an election. */
  const isUnlogged = ({ at, from }: IncidentEvent): boolean =>
    !record.hasLog(member) || (from < record.since(member) && !isDown(events, member, at));
  for (const observation of record.own(member)) {
    if (observation.logged.type === 'role')
      turns.push({
        at: observation.at,
        role: observation.logged.role,
        term: observation.logged.term,
      });
    else if (observation.logged.type === 'leader' && observation.about !== member)
      turns.push({ at: observation.at, role: 'follower', term: observation.logged.term });
  }
  for (const event of events) {
    if (event.what === 'leader' && isUnlogged(event))
      turns.push({
        at: event.at,
        role: event.member === member ? 'leader' : 'follower',
        term: event.term,
      });
    if (event.member !== member) continue;
    const state = STATES[event.what];
    if (state !== undefined)
      turns.push({ at: event.at, role: state, term: undefined, isSuggested: event.isSuggested });
    else if (BACK.includes(event.what)) turns.push({ at: event.at, role: 'back', term: undefined });
  }
  turns.sort((a, b) => a.at - b.at);
  const spans: RoleSpan[] = [];
  let term = 0;
  let own: RoleSpan['role'] = 'follower';
  // An active fault takes precedence over the role that the member logs.
  let trouble: Turn | undefined;
  for (const [index, turn] of turns.entries()) {
    term = turn.term ?? term;
    if (turn.role === 'back') {
      // A restarted member is a follower, while a partitioned or frozen one keeps its role.
      if (trouble?.role === 'down') own = 'follower';
      trouble = undefined;
    } else if (isState(turn.role)) trouble = turn;
    else own = turn.role;
    const role = trouble === undefined || trouble.role === 'back' ? own : trouble.role;
    const to = turns[index + 1]?.at ?? end;
    const last = spans.at(-1);
    if (last?.role === role && (last.term === term || trouble !== undefined))
      spans[spans.length - 1] = { ...last, to };
    else if (to > turn.at)
      spans.push({ role, term, from: turn.at, to, isSuggested: trouble?.isSuggested ?? false });
  }
  return { member, hasLog: record.hasLog(member), spans };
}

export const findLanes = (
  record: ObservationIndex,
  events: readonly IncidentEvent[],
  end: number,
): readonly MemberRoleLane[] =>
  record.speakers.members.map((member) => laneOf(record, member, events, end));
