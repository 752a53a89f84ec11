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

/** Mutable; owned by a run. */
export class HistoryBuilder {
  readonly #actorNames: ActorNames;
  #heartbeats: Mutable<FlightRecord>[] = [];
  #flights: Mutable<FlightRecord>[] = [];
  readonly #open = new Map<EventId, Mutable<FlightRecord>>();
  readonly #roles: RoleRecord[] = [];
  readonly #lives: LifeRecord[] = [];
  readonly #saves: OpenSave[] = [];
  /** Long saves that are older than all of the above. */
  readonly #stalls: OpenSave[] = [];
  readonly #saving = new Map<number, Mutable<OpenSave>>();
  readonly #applied: AppliedRecord[] = [];
  /** Send times of messages between clients and members, by event ID. */
  readonly #sent = new Map<EventId, number>();
  readonly #clients = new Set<string>();
  readonly #terms = new Map<number, number>();
  #since: number | undefined;
  /** The times of the first and last skipped events. */
  #gaps = { from: Infinity, to: -Infinity };

  constructor(actorNames: ActorNames) {
    this.#actorNames = actorNames;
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
      case 'member-stopped':
        return this.#live(event.member, event.at, 'crashed');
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
    bound(this.#roles, SPANS_MAX);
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
      since: this.#since ?? 0,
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
   * Copies another builder's records up to `at` (virtual µs), after which this one receives events.
   * Anything in progress at that time is reopened, since it may now end differently.
   */
  adopt(earlier: HistoryBuilder, at: number): void {
    this.#since = earlier.#since;
    if (earlier.#gaps.from <= at) this.#gaps = { ...earlier.#gaps };
    const flights = (from: readonly FlightRecord[]): Mutable<FlightRecord>[] =>
      from
        .filter(({ sentAt }) => sentAt <= at)
        .map((flight) =>
          (flight.endedAt ?? Infinity) <= at
            ? flight
            : { ...flight, endedAt: undefined, lost: false },
        );
    this.#flights.unshift(...flights(earlier.#flights));
    this.#heartbeats.unshift(...flights(earlier.#heartbeats));
    for (const flight of [...this.#flights, ...this.#heartbeats])
      if (flight.endedAt === undefined) this.#open.set(eventIdFromNumber(flight.id), flight);
    this.#roles.unshift(...earlier.#roles.filter((record) => record.at <= at));
    this.#lives.unshift(...earlier.#lives.filter((record) => record.at <= at));
    this.#applied.unshift(...earlier.#applied.filter((record) => record.at <= at));
    for (const save of [...earlier.#stalls, ...earlier.#saves]) {
      if (save.from > at) continue;
      const own = (save.to ?? Infinity) <= at ? save : { ...save, to: undefined };
      this.#saves.push(own);
      if (own.to === undefined) this.#saving.set(saveKey(own.actor, own.op), own);
    }
    for (const [event, sent] of earlier.#sent) if (sent <= at) this.#sent.set(event, sent);
    for (const client of earlier.#clients) this.#clients.add(client);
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
    if (flight === undefined) return;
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
    this.#saving.delete(key);
  }

  #live(member: number, at: number, life: ProcessStatus): void {
    const lane = this.#actorNames.actorName(member);
    this.#lives.push({ lane, at, life });
    bound(this.#lives, SPANS_MAX);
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
