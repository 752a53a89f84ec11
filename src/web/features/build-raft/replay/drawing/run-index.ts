/** Prepares a recorded run once, so that any of its events can be shown quickly. */

import { timerDrift, type TimerDrift } from '#analysis/build-raft/explain/timer-drift.ts';
import { elementAt } from '#base/assert.ts';
import type { ClientRequest, PersistentState, RaftState } from '#protocol/build-raft/handler.ts';
import type { PacketInFlight } from '#protocol/build-raft/live.ts';
import type { HandlerRan, RecordedRun, RunEvent } from '#protocol/build-raft/run.ts';
import {
  addInFlight,
  finalPackets,
  traceFlights,
  type Flight,
  type Flights,
} from '#web/features/build-raft/replay/drawing/flights.ts';

export interface MemberRecord {
  readonly name: string;
  readonly isUp: boolean;
  /** Undefined until it first starts. While it is down, the state just before the crash. */
  readonly state: RaftState | undefined;
  /** The saved state, if the run uses the manual disk. */
  readonly disk?: PersistentState | undefined;
  /** In virtual ms, assuming an accurate clock. */
  readonly timers: readonly { readonly name: string; readonly from: number; readonly to: number }[];
  /** The RequestVoteReply messages received in the current term, by sender. */
  readonly votes: Readonly<Record<string, boolean>>;
}

/** The members and the clients' unanswered requests right after an event. */
export interface ClusterRecord {
  readonly members: readonly MemberRecord[];
  readonly requests: readonly ClientRequest[];
}

export interface RunIndex extends RecordedRun {
  readonly positions: ReadonlyMap<number, number>;
  /** These two are in the order of the events. */
  readonly records: readonly ClusterRecord[];
  readonly flights: Flights;
  /** The flights without the packets still in flight, from which the next index continues. */
  readonly traced: Flights;
  readonly clients: readonly string[];
  readonly hasEntries: boolean;
}

function afterHandler(member: MemberRecord, ran: HandlerRan): MemberRecord {
  const { event, before, after, at } = ran;
  const timers = new Map(member.timers.map((timer) => [timer.name, timer]));
  if (event.type === 'timer') timers.delete(event.name);
  for (const effect of ran.effects) {
    if (effect.type === 'cancelTimer') timers.delete(effect.name);
    if (effect.type === 'setTimer')
      timers.set(effect.name, { name: effect.name, from: at, to: at + effect.ms });
  }
  const term = after.persistent.currentTerm;
  let votes = before.persistent.currentTerm === term ? member.votes : {};
  if (event.type === 'message' && event.message.type === 'RequestVoteReply') {
    const { term: voteTerm, voteGranted } = event.message;
    if (voteTerm === term) votes = { ...votes, [event.from]: voteGranted === true };
  }
  return {
    name: member.name,
    isUp: true,
    state: after,
    disk: ran.disk,
    timers: [...timers.values()],
    votes,
  };
}

function afterEvent({ members, requests }: ClusterRecord, event: RunEvent): ClusterRecord {
  if (event.type === 'invoke' || event.type === 'response') {
    if (event.type === 'response' && !event.reply.ok) return { members, requests };
    const others = requests.filter(({ clientId }) => clientId !== event.request.clientId);
    return { members, requests: event.type === 'invoke' ? [...others, event.request] : others };
  }
  const change = (member: MemberRecord): MemberRecord =>
    event.type === 'crash'
      ? { ...member, isUp: false, disk: event.disk, timers: [], votes: {} }
      : afterHandler(member, event);
  return {
    members: members.map((member) => (member.name === event.member ? change(member) : member)),
    requests,
  };
}

/**
 * @param inFlight the packets that a live run's network still carries
 * @param earlier the index of the run's first events, which saves work while a live run grows
 */
export function indexRun(
  run: RecordedRun,
  inFlight?: readonly PacketInFlight[],
  earlier?: RunIndex,
): RunIndex {
  const { members, events } = run;
  const positions = new Map(earlier?.positions);
  const records = [...(earlier?.records ?? [])];
  const clients = new Set(earlier?.clients);
  let hasEntries = earlier?.hasEntries ?? false;
  const unstarted = members.map((name) => ({
    name,
    isUp: false,
    state: undefined,
    timers: [],
    votes: {},
  }));
  for (const event of events.slice(records.length)) {
    positions.set(event.id, records.length);
    records.push(afterEvent(records.at(-1) ?? { members: unstarted, requests: [] }, event));
    if (event.type === 'invoke') clients.add(event.request.clientId);
    hasEntries ||= event.type === 'handler' && event.after.persistent.log.length > 1;
  }
  const traced = traceFlights(events, positions, earlier?.traced ?? []);
  const flights = addInFlight(events, positions, traced, inFlight ?? finalPackets(run, traced));
  return {
    ...run,
    positions,
    records,
    flights,
    traced,
    clients: [...clients].sort(),
    hasEntries,
  };
}

/** Returns the position of the last event at or before a time, or else of the first event. */
export const positionAt = ({ events }: RecordedRun, at: number): number =>
  Math.max(
    0,
    events.findLastIndex((event) => event.at <= at),
  );

/** Returns how the clock differed, if the event is a timer that fired early or late. */
export const driftAt = (
  { events, positions }: RunIndex,
  position: number,
): TimerDrift | undefined =>
  timerDrift(elementAt(events, position), (id) => events[positions.get(id) ?? -1]);

/** Returns the flights of an event that nobody received. */
export const lostFlights = (index: RunIndex, position: number): readonly Flight[] =>
  elementAt(index.flights, position).filter(
    // An unreceived reply may just have come too late for the client.
    ({ arrivesAt, content }) => arrivesAt === undefined && content !== 'reply',
  );
