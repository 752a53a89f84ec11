/**
 * Tracks in-flight messages for rendering and for adaptive speed. Each Raft message is decoded once
 * and cached while in flight.
 */

import type { NodeId } from '#base/brand.ts';
import type { ActorNames } from '#runtime/frame/actor-names.ts';
import {
  carriedEntries,
  messageEntries,
  messageFields,
  messageKind,
  requestedEntry,
} from '#runtime/frame/message-text.ts';
import { WatchResponse } from '#etcd/api/gen/rpc.ts';
import { WatchService } from '#etcd/api/rpc.ts';
import { openEnvelope } from '#etcd/server/contract/envelope.ts';
import { decodeMessage } from '#etcd/raft/codec/message-codec.ts';
import { MESSAGE_TYPES } from '#etcd/raft/message.ts';
import type { ScheduledEvent, SimEvent, InFlightMessage } from '#sim/state/event-queue.ts';
import { FIRST_CLIENT } from '#sim/state/links.ts';
import type { MessageOverflowView, MessageView } from '#protocol/frame.ts';

/**
 * An in-flight message that the user is likely to follow. `endsAt` is when it arrives or is lost,
 * in virtual µs.
 */
export interface FollowedMessage {
  readonly id: number;
  readonly endsAt: number;
  /** Whether it carries a client's write or requests a vote, so that its text should be read. */
  readonly isNotable?: boolean;
}

/** Maximum number of messages drawn. Under load, those that arrive first are kept. */
const DRAWN_MAX = 200;

const RAFT_TYPES: ReadonlySet<string> = new Set(MESSAGE_TYPES);

interface CachedMessage {
  /** Undefined if the message is not drawn. */
  readonly view: MessageView | undefined;
  readonly followed: boolean;
}

/** Mutable. Owned by the simulation worker. */
export class FlightView {
  readonly #actorNames: ActorNames;
  /** Not keyed by event ID, which a response shares with the end of its call. */
  #known = new Map<InFlightMessage, CachedMessage>();
  /**
   * Highest index acknowledged between each pair of members. Used to avoid following repeated
   * acknowledgments.
   */
  readonly #acked = new Map<string, number>();

  constructor(actorNames: ActorNames) {
    this.#actorNames = actorNames;
  }

  /** Collects the in-flight messages from the simulator's event queue. */
  look(
    entries: readonly ScheduledEvent[],
    methodOf: (client: number, call: number) => string | undefined,
  ): {
    readonly messages: readonly MessageView[];
    readonly crowd: readonly MessageOverflowView[];
    readonly followed: readonly FollowedMessage[];
  } {
    const known = new Map<InFlightMessage, CachedMessage>();
    const messages: MessageView[] = [];
    const followed: FollowedMessage[] = [];
    for (const { at, item } of entries) {
      const flight = flightOf(item);
      if (flight === undefined) continue;
      const key = flight.sent * 2 + (flight.lost === undefined ? 0 : 1);
      const one = this.#known.get(flight) ?? this.#describe(item, flight, methodOf);
      known.set(flight, one);
      if (one.view === undefined) continue;
      messages.push(one.view);
      if (one.followed) followed.push({ id: key, endsAt: at, isNotable: isNotable(one.view) });
    }
    this.#known = known;
    let crowd: readonly MessageOverflowView[] = [];
    if (messages.length > DRAWN_MAX) {
      messages.sort((a, b) => a.arrivesAt - b.arrivesAt);
      crowd = crowdOf(messages.splice(DRAWN_MAX));
    }
    messages.sort((a, b) => a.sentAt - b.sentAt || a.id - b.id);
    return { messages, crowd, followed };
  }

  #describe(
    item: SimEvent,
    flight: InFlightMessage,
    methodOf: (client: number, call: number) => string | undefined,
  ): CachedMessage {
    const base = {
      id: flight.sent,
      from: this.#actorNames.actorName(flight.from),
      to: this.#actorNames.actorName(flight.to),
      sentAt: flight.sentAt,
      arrivesAt: flight.arrivesAt,
      lost: flight.lost,
      term: 0,
      entries: 0,
      fields: [],
    };
    if (item.type === 'peer') return this.#describePeer(item.message, flight, base);
    const kind = segmentKind(item, methodOf);
    if (kind === undefined) return { view: undefined, followed: false };
    // Slowing down for a successful response would only delay its result.
    const isResponse = kind === 'reply' && item.type === 'reply' && item.reply.type === 'message';
    if (item.type !== 'call' || item.item.type !== 'call')
      return { view: { ...base, kind }, followed: !isResponse };
    const { method, body } = item.item;
    const entry = requestedEntry(method, body);
    return {
      view: { ...base, kind, fields: [['method', method]], ...(entry && { carried: [entry] }) },
      followed: true,
    };
  }

  #describePeer(
    bytes: Uint8Array,
    flight: InFlightMessage,
    base: Omit<MessageView, 'kind'>,
  ): CachedMessage {
    // Members also exchange lease requests, hashes, versions and refusals.
    if (!RAFT_TYPES.has(flight.kind))
      return {
        view: { ...base, kind: 'non-raft', fields: [['type', flight.kind]] },
        followed: true,
      };
    const message = decodeMessage(openEnvelope(bytes).message);
    const kind = messageKind(message);
    if (kind === undefined) return { view: undefined, followed: false };
    const entries = messageEntries(message);
    const nameOf = (id: NodeId): string => this.#actorNames.nodeName(id);
    const view: MessageView = {
      ...base,
      kind,
      term: message.term,
      entries,
      ...(entries > 0 && { carried: carriedEntries(message, nameOf) }),
      fields: messageFields(message, nameOf),
    };
    if (message.type !== 'MsgAppResp' || message.reject)
      return { view, followed: isFollowed(kind, entries) };
    const key = `${flight.from}/${flight.to}`;
    const news = message.index > (this.#acked.get(key) ?? 0);
    if (news) this.#acked.set(key, message.index);
    return { view, followed: news };
  }
}

function crowdOf(messages: readonly MessageView[]): readonly MessageOverflowView[] {
  const counted = new Map<string, MessageOverflowView>();
  for (const { from, to, kind } of messages) {
    const key = `${from}\n${to}\n${kind}`;
    counted.set(key, { from, to, kind, count: (counted.get(key)?.count ?? 0) + 1 });
  }
  return [...counted.values()];
}

function flightOf(item: SimEvent): InFlightMessage | undefined {
  return item.type === 'peer' ||
    item.type === 'call' ||
    item.type === 'reply' ||
    item.type === 'swallowed'
    ? item.flight
    : undefined;
}

const isNotable = ({ kind, carried = [] }: MessageView): boolean =>
  kind === 'vote' || carried.some((entry) => entry.kind === 'normal');

/** Heartbeats and empty appends are drawn, but playback does not slow down for them. */
const isFollowed = (kind: MessageView['kind'], entries: number): boolean =>
  kind !== 'heartbeat' && kind !== 'heartbeat-ack' && (kind !== 'append' || entries > 0);

/**
 * Returns the kind of a call segment. Requests and responses are drawn, but stream terminators are
 * not.
 */
function segmentKind(
  item: SimEvent,
  methodOf: (client: number, call: number) => string | undefined,
): MessageView['kind'] | undefined {
  if (item.type === 'call')
    return item.item.type === 'call' ||
      item.item.type === 'call-message' ||
      item.item.type === 'http'
      ? 'call'
      : undefined;
  if (item.type === 'reply') {
    if (item.reply.type === 'end' && item.reply.code === 0) return undefined;
    const { client, call } = item.reply.id;
    // A watch's stream also carries confirmations, progress reports and errors.
    const hasEvents =
      item.reply.type === 'message' &&
      methodOf(client, call) === WatchService.Watch.path &&
      WatchResponse.decode(item.reply.body).events.length > 0;
    return hasEvents ? 'watch-event' : 'reply';
  }
  if (item.type !== 'swallowed') return undefined;
  return item.flight.from >= FIRST_CLIENT ? 'call' : 'reply';
}
