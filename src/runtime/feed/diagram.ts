/**
 * Records the run as flights and spans for the space-time diagram. It receives the events that the
 * feed decodes. Under heavy load, the feed skips routine events, which leaves gaps (see
 * refill-diagram.ts). The oldest records are dropped first.
 */

import { eventActor, eventIdFromNumber, nodeId, type EventId } from '#base/brand.ts';
import { isDown, type ProcessStatus } from '#base/process-status.ts';
import type { ActorNames } from '#runtime/frame/actor-names.ts';
import { sentKind } from '#runtime/frame/message-text.ts';
import type { RaftEvent } from '#etcd/raft/event.ts';
import { FIRST_CLIENT } from '#sim/state/links.ts';
import { isGone } from '#runtime/frame/membership.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import type { TraceEvent } from '#etcd/trace/event.ts';
import type { MemberRole, MessageView } from '#protocol/frame.ts';
import type {
  AppliedRecord,
  FlightRecord,
  SpaceTimeData,
  HistoryQuery,
  LifeRecord,
  RoleRecord,
  SaveRecord,
} from '#protocol/space-time.ts';

/** Retention limits for heartbeats and for all other flights. */
const HEARTBEATS_MAX = 2_000;
const FLIGHTS_MAX = 6_000;
const SPANS_MAX = 3_000;
/** Saves that take this long outlive the others, of which traffic adds thousands per second. */
const STALL_MICROS = 100_000;
/** Maximum flights per response. The newest are kept. */
export const RESPONSE_FLIGHTS_MAX = 1_500;
/** Maximum send times to track for messages that have not arrived yet. */
const SENT_MAX = 10_000;

/** A save, with the key that identifies its completion. */
interface OpenSave extends SaveRecord {
  readonly actor: number;
  readonly op: number;
}

type Mutable<T> = { -readonly [K in keyof T]: T[K] };

const isHeartbeat = (kind: MessageView['kind']): boolean =>
  kind === 'heartbeat' || kind === 'heartbeat-ack';

const saveKey = (actor: number, op: number): number => op * FIRST_CLIENT + actor;

/** Removes and returns the oldest tenth of a list that exceeds the limit. */
function bound<T>(list: T[], limit: number): readonly T[] {
  return list.length > limit ? list.splice(0, Math.ceil(limit / 10)) : [];
}

/**
 * Bounds a list of changes, but keeps the state in which the dropped ones left each lane.
 * @returns the time up to which changes were dropped, or 0
 */
function boundChanges<T extends RoleRecord | LifeRecord>(list: T[]): number {
  const dropped = bound(list, SPANS_MAX);
  const at = dropped.at(-1)?.at;
  if (at === undefined) return 0;
  list.unshift(...new Map(dropped.map((last) => [last.lane, { ...last, at }])).values());
  return at;
}

/** Joins two lists, unless the later one may have dropped records, which would leave a hole. */
const joined = <T>(earlier: readonly T[], later: T[], limit: number): T[] =>
  later.length >= limit - Math.ceil(limit / 10) ? later : [...earlier, ...later];

/** Returns when a flight was recorded. A client's message is recorded only once it arrives. */
const recordedAt = ({ kind, sentAt, endedAt }: FlightRecord): number =>
  kind === 'call' || kind === 'reply' ? (endedAt ?? sentAt) : sentAt;

/** Mutable; owned by a run. */
export class HistoryBuilder {
  readonly #actorNames: ActorNames;
  #heartbeats: Mutable<FlightRecord>[] = [];
  #flights: Mutable<FlightRecord>[] = [];
  readonly #open = new Map<EventId, Mutable<FlightRecord>>();
  #roles: RoleRecord[] = [];
  #lives: LifeRecord[] = [];
  #saves: OpenSave[] = [];
  /** Long saves that are older than all of the above. */
  #stalls: OpenSave[] = [];
  readonly #saving = new Map<number, Mutable<OpenSave>>();
  #applied: AppliedRecord[] = [];
  /** Send times of messages between clients and members, by event ID. */
  readonly #sent = new Map<EventId, number>();
  #clients = new Set<string>();
  readonly #terms = new Map<number, number>();
  #since: number | undefined;
  /** The time up to which role or status changes have been dropped. */
  #droppedUntil = 0;
  /** The ends of flights and saves that began before {@link since}, for {@link adopt}. */
  readonly #flightEnds = new Map<number, Pick<FlightRecord, 'endedAt' | 'lost'>>();
  readonly #saveEnds = new Map<number, number>();
  /** The times of the first and last skipped events. */
  #gaps = { from: Infinity, to: -Infinity };

  constructor(actorNames: ActorNames) {
    this.#actorNames = actorNames;
  }

  /** The time after which events were recorded, in virtual µs. */
  get since(): number {
    return this.#since ?? 0;
  }

  /**
   * Starts the lanes from the members' state.
   * @param at time of the run's last step, or -1 before the first
   */
  begin(at: number, members: readonly SimMember[]): void {
    this.#since = Math.max(0, at);
    if (at < 0) return;
    for (const member of members) {
      const { actor, name: lane, life, status } = member;
      this.#lives.push({ lane, at, life, ...(isGone(member, members) && { isRemoved: true }) });
      if (status === undefined) continue;
      this.#roles.push({ lane, at, role: status.role, term: status.term });
      this.#terms.set(actor, status.term);
    }
  }

  /**
   * Records a trace event.
   * @param label short description of the event
   */
  add(event: TraceEvent, label: string): void {
    this.#since ??= event.at;
    switch (event.type) {
      case 'message-sent':
        return this.#send(event, label);
      case 'message-delivered':
        return this.#end(event.sent, event.at, false);
      case 'message-lost':
        return this.#end(event.sent, event.at, true);
      case 'call-opened':
      case 'call-sent':
      case 'request-answered':
      case 'watch-delivered':
        return this.#note(event.id, event.at);
      case 'call-delivered':
        return this.#call(event, label);
      case 'save-submitted':
        // Only fsynced writes take time.
        return event.sync ? this.saveStarted(eventActor(event.id), event.op, event.at) : undefined;
      case 'save-completed':
        return this.saveEnded(eventActor(event.id), event.op, event.at);
      case 'applied':
        this.#applied.push({ lane: this.#laneOf(event.id), at: event.at, index: event.index });
        return void bound(this.#applied, SPANS_MAX);
      case 'member-started':
        return this.#live(event.member, event.at, 'up');
      case 'member-killed':
      case 'crash-point-reached':
        return this.#live(event.member, event.at, 'dead');
      case 'member-crashed':
        return this.#live(event.member, event.at, 'crashed');
      case 'member-stopped':
        return this.#live(event.member, event.at, 'dead', true);
      case 'member-frozen':
        return this.#live(event.member, event.at, 'frozen');
      case 'member-thawed':
        return this.#live(event.member, event.at, 'up');
      default:
    }
  }

  /** Drops the flights in progress, which would otherwise seem never to end. */
  skipped(at: number): void {
    this.#gaps.from = Math.min(this.#gaps.from, at);
    this.#gaps.to = at;
    if (this.#open.size === 0) return;
    this.#flights = this.#flights.filter(({ endedAt }) => endedAt !== undefined);
    this.#heartbeats = this.#heartbeats.filter(({ endedAt }) => endedAt !== undefined);
    this.#open.clear();
  }

  /** Returns whether events in a time range may have been skipped. */
  hasGapIn({ from, to }: HistoryQuery): boolean {
    return this.#gaps.from <= to && this.#gaps.to >= from;
  }

  /** Records a Raft event. */
  addRaft(id: EventId, at: number, event: RaftEvent): void {
    const role = roleOf(event);
    if (role === undefined) return;
    const actor = eventActor(id);
    const term =
      'term' in event && typeof event.term === 'number'
        ? event.term
        : (this.#terms.get(actor) ?? 0);
    this.#terms.set(actor, term);
    this.#roles.push({ lane: this.#laneOf(id), at, role, term });
    this.#droppedUntil = Math.max(this.#droppedUntil, boundChanges(this.#roles));
  }

  /**
   * Returns the flights and spans that overlap a time range, with the role and status changes up to
   * its end.
   */
  history({ from, to, heartbeats }: HistoryQuery): SpaceTimeData {
    const touches = (flight: FlightRecord): boolean =>
      flight.sentAt <= to && (flight.endedAt ?? to) >= from;
    const flights = [...this.#flights, ...(heartbeats ? this.#heartbeats : [])]
      .filter(touches)
      .sort((a, b) => a.sentAt - b.sentAt);
    return {
      since: Math.max(this.since, this.#droppedUntil),
      members: Array.from({ length: this.#actorNames.members }, (_, i) =>
        this.#actorNames.actorName(i + 1),
      ),
      clients: [...this.#clients],
      flights: flights.slice(-RESPONSE_FLIGHTS_MAX),
      roles: this.#roles.filter((record) => record.at <= to),
      lives: this.#lives.filter((record) => record.at <= to),
      saves: [...this.#stalls, ...this.#saves]
        .filter((save) => save.from <= to && (save.to ?? to) >= from)
        .map(({ lane, from: began, to: ended }) => ({ lane, from: began, to: ended })),
      applied: this.#applied.filter((record) => record.at >= from && record.at <= to),
    };
  }

  /**
   * Replaces the records up to `at` (virtual µs) with those of a builder that reaches further back.
   * Anything in progress at that time ends as this builder sees it end, since the other may have
   * followed a different branch.
   */
  adopt(earlier: HistoryBuilder, at: number): void {
    if (earlier.since > Math.min(at, this.since)) return;
    this.#since = earlier.#since;
    this.#droppedUntil = Math.max(this.#droppedUntil, Math.min(at, earlier.#droppedUntil));
    this.#open.clear();
    this.#flights = this.#joinFlights(earlier.#flights, this.#flights, at, FLIGHTS_MAX);
    this.#heartbeats = this.#joinFlights(earlier.#heartbeats, this.#heartbeats, at, HEARTBEATS_MAX);
    this.#adoptSaves([...earlier.#stalls, ...earlier.#saves], at);
    const join = <T extends { readonly at: number }>(theirs: readonly T[], own: T[]): T[] =>
      joined(
        theirs.filter((record) => record.at <= at),
        own.filter((record) => record.at > at),
        SPANS_MAX,
      );
    // Otherwise the other builder no longer knows the lanes' state at that time.
    if (earlier.#droppedUntil <= at) {
      this.#roles = join(earlier.#roles, this.#roles);
      this.#lives = join(earlier.#lives, this.#lives);
    }
    this.#applied = join(earlier.#applied, this.#applied);
    if (earlier.#gaps.from <= at)
      this.#gaps = {
        from: Math.min(earlier.#gaps.from, this.#gaps.from),
        to: Math.max(earlier.#gaps.to, this.#gaps.to),
      };
    for (const [event, sent] of earlier.#sent) if (sent <= at) this.#sent.set(event, sent);
    this.#clients = new Set([...earlier.#clients, ...this.#clients]);
  }

  #joinFlights(
    theirs: readonly FlightRecord[],
    own: Mutable<FlightRecord>[],
    at: number,
    limit: number,
  ): Mutable<FlightRecord>[] {
    const known = new Map(own.map((flight) => [flight.id, flight]));
    const earlier = theirs.flatMap((flight) => {
      if (recordedAt(flight) > at) return [];
      if ((flight.endedAt ?? Infinity) <= at) return [flight];
      const end = known.get(flight.id) ?? this.#flightEnds.get(flight.id);
      // Its end may be among the skipped events.
      if (end === undefined && this.#gaps.to > at) return [];
      return [{ ...flight, endedAt: end?.endedAt, lost: end?.lost ?? false }];
    });
    const later = own.filter((flight) => recordedAt(flight) > at);
    const flights = joined(earlier, later, limit);
    for (const flight of flights)
      if (flight.endedAt === undefined) this.#open.set(eventIdFromNumber(flight.id), flight);
    return flights;
  }

  #adoptSaves(theirs: readonly OpenSave[], at: number): void {
    const own = [...this.#stalls, ...this.#saves];
    const earlier = theirs.flatMap((save) => {
      if (save.from > at) return [];
      if ((save.to ?? Infinity) <= at) return [save];
      const { lane, actor, op, from } = save;
      const known = own.find((each) => each.lane === lane && each.op === op && each.from === from);
      if (known !== undefined) return [known];
      const down = this.#lives.find((each) => each.lane === lane && each.at > at && isDown(each));
      const to = Math.min(this.#saveEnds.get(saveKey(actor, op)) ?? Infinity, down?.at ?? Infinity);
      const copy = { ...save, to: to === Infinity ? undefined : to };
      if (copy.to === undefined) this.#saving.set(saveKey(actor, op), copy);
      return [copy];
    });
    this.#stalls = [];
    this.#saves = [...earlier, ...own.filter(({ from }) => from > at)];
  }

  #laneOf(id: EventId): string {
    return this.#actorNames.actorName(eventActor(id));
  }

  #note(id: EventId, at: number): void {
    if (this.#sent.size > SENT_MAX) this.#sent.clear();
    this.#sent.set(id, at);
  }

  #send(event: Extract<TraceEvent, { readonly type: 'message-sent' }>, label: string): void {
    const kind = sentKind(event);
    if (kind === undefined) return;
    const flight: Mutable<FlightRecord> = {
      id: event.id,
      kind,
      from: this.#laneOf(event.id),
      to: this.#actorNames.nodeName(nodeId(event.to)),
      sentAt: event.at,
      endedAt: undefined,
      lost: false,
      term: event.term,
      entries: event.entries,
      label,
    };
    const list = isHeartbeat(kind) ? this.#heartbeats : this.#flights;
    list.push(flight);
    bound(list, isHeartbeat(kind) ? HEARTBEATS_MAX : FLIGHTS_MAX);
    if (this.#open.size > SENT_MAX) this.#open.clear();
    this.#open.set(event.id, flight);
  }

  #end(sent: number, at: number, lost: boolean): void {
    const flight = this.#open.get(eventIdFromNumber(sent));
    if (flight === undefined) {
      if (this.since > 0 && this.#flightEnds.size < SENT_MAX)
        this.#flightEnds.set(sent, { endedAt: at, lost });
      return;
    }
    flight.endedAt = at;
    flight.lost = lost;
    this.#open.delete(eventIdFromNumber(sent));
  }

  #call(event: Extract<TraceEvent, { readonly type: 'call-delivered' }>, label: string): void {
    if (
      event.what === 'end' ||
      event.what === 'half-close' ||
      event.what === 'cancel' ||
      event.what === 'window'
    )
      return;
    const client = this.#actorNames.actorName(event.client);
    const member = this.#actorNames.actorName(event.member);
    if (event.client < FIRST_CLIENT) return;
    this.#clients.add(client);
    const back = event.what === 'reply';
    this.#flights.push({
      id: event.id,
      kind: back ? 'reply' : 'call',
      from: back ? member : client,
      to: back ? client : member,
      sentAt: this.#sent.get(event.cause) ?? event.at,
      endedAt: event.at,
      lost: false,
      term: 0,
      entries: 0,
      label,
    });
    bound(this.#flights, FLIGHTS_MAX);
  }

  saveStarted(actor: number, op: number, at: number): void {
    const lane = this.#actorNames.actorName(actor);
    const save: Mutable<OpenSave> = { lane, from: at, to: undefined, actor, op };
    this.#saves.push(save);
    for (const old of bound(this.#saves, SPANS_MAX))
      if ((old.to ?? Infinity) - old.from >= STALL_MICROS) this.#stalls.push(old);
    bound(this.#stalls, SPANS_MAX);
    this.#saving.set(saveKey(actor, op), save);
  }

  saveEnded(actor: number, op: number, at: number): void {
    const key = saveKey(actor, op);
    const save = this.#saving.get(key);
    if (save !== undefined) save.to = at;
    else if (this.since > 0 && this.#saveEnds.size < SENT_MAX && !this.#saveEnds.has(key))
      this.#saveEnds.set(key, at);
    this.#saving.delete(key);
  }

  #live(member: number, at: number, life: ProcessStatus, isRemoved?: true): void {
    const lane = this.#actorNames.actorName(member);
    this.#lives.push({ lane, at, life, ...(isRemoved && { isRemoved }) });
    this.#droppedUntil = Math.max(this.#droppedUntil, boundChanges(this.#lives));
    if (!isDown({ life })) return;
    for (const [key, save] of this.#saving) {
      if (save.lane !== lane) continue;
      save.to = at;
      this.#saving.delete(key);
    }
  }
}

function roleOf(event: RaftEvent): MemberRole | undefined {
  switch (event.type) {
    case 'became-follower':
      return 'follower';
    case 'became-pre-candidate':
      return 'pre-candidate';
    case 'became-candidate':
      return 'candidate';
    case 'became-leader':
      return 'leader';
    default:
      return undefined;
  }
}
