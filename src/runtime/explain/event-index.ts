/** Index of decoded trace events by ID, cause and order, used to build explanations. */

import { eventActor, type EventId } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import type { DecisionName } from '#base/manual-action.ts';
import type { ActorNames } from '#runtime/frame/actor-names.ts';
import { FeedBuilder, type EventListener } from '#runtime/feed/feed.ts';
import type { RaftEvent, RaftEventType } from '#etcd/raft/event.ts';
import type { TraceEvent, TraceKind } from '#etcd/trace/event.ts';
import type { FeedItem } from '#protocol/feed.ts';

interface IndexedEventBase {
  readonly id: EventId;
  readonly cause: EventId;
  /** Virtual µs. */
  readonly at: number;
  readonly actor: number;
  /** Position in the index. */
  readonly place: number;
  /** Description such as `put foo bar`. May be empty. */
  readonly label: string;
}

/** A non-Raft event from the simulator, a member or a client. */
export interface IndexedTraceEvent extends IndexedEventBase {
  readonly trace: Exclude<TraceEvent, { readonly type: 'raft' }>;
  readonly raft: undefined;
}

/** An event from a member's Raft node. */
export interface IndexedRaftEvent extends IndexedEventBase {
  readonly trace: undefined;
  readonly raft: RaftEvent;
}

export type IndexedEvent = IndexedTraceEvent | IndexedRaftEvent;
export type TraceOf<K extends TraceKind> = Extract<TraceEvent, { readonly type: K }>;
export type RaftOf<K extends RaftEventType> = Extract<RaftEvent, { readonly type: K }>;
/** A matched event and its typed payload. */
export interface EventMatch<E> {
  readonly known: IndexedEvent;
  readonly event: E;
}

/** The delivery of a message that the user decided how to handle. */
export interface DecidedMessage extends EventMatch<TraceOf<'message-delivered'>> {
  readonly does: DecisionName;
  /** Undefined if the send event is no longer retained. */
  readonly sent: TraceOf<'message-sent'> | undefined;
}

/** Mutable; owned by a trace window. */
export class EventIndex implements EventListener {
  readonly #feed: FeedBuilder;
  readonly #all: IndexedEvent[] = [];
  readonly #byId = new Map<number, IndexedEvent>();
  readonly #byCause = new Map<number, IndexedEvent[]>();
  readonly #byType = new Map<string, IndexedEvent[]>();
  readonly #itemById = new Map<number, FeedItem>();
  readonly #choices: DecidedMessage[] = [];

  constructor(actorNames: ActorNames) {
    this.#feed = new FeedBuilder(actorNames, 0, [], this);
  }

  get size(): number {
    return this.#all.length;
  }

  /** Indexes the next block of the trace. */
  take(block: Bytes): void {
    for (const item of this.#feed.add(block)) this.#itemById.set(item.id, item);
    this.#feed.take();
  }

  add(event: TraceEvent, label: string): void {
    if (event.type === 'raft') return;
    this.#push({
      id: event.id,
      cause: event.cause,
      at: event.at,
      ...this.#place(event.id),
      label,
      trace: event,
      raft: undefined,
    });
  }

  addRaft(id: EventId, at: number, event: RaftEvent, cause: EventId, label: string): void {
    this.#push({ id, cause, at, ...this.#place(id), label, trace: undefined, raft: event });
  }

  #place(id: EventId): { readonly actor: number; readonly place: number } {
    return { actor: eventActor(id), place: this.#all.length };
  }

  #push(known: IndexedEvent): void {
    this.#all.push(known);
    this.#byId.set(known.id, known);
    append(this.#byType, (known.trace ?? known.raft).type, known);
    if (known.cause !== 0) append(this.#byCause, known.cause, known);
    if (!isTrace(known, ['message-delivered'])) return;
    const does = this.#feed.choices.decisionOn(known.id);
    if (does === undefined) return;
    const sent = this.get(known.trace.sent)?.trace;
    this.#choices.push({
      known,
      event: known.trace,
      does,
      sent: sent?.type === 'message-sent' ? sent : undefined,
    });
  }

  /** Returns the user's last matching decision before a position. */
  lastChoice(
    before: number,
    holds: (choice: DecidedMessage) => boolean,
  ): DecidedMessage | undefined {
    return this.#choices.findLast((choice) => choice.known.place < before && holds(choice));
  }

  /** Returns whether the user's decision, and not a rule, produced a Raft event. */
  isForced({ raft, cause }: IndexedEvent): boolean {
    return raft !== undefined && this.#feed.choices.isForced(raft, cause);
  }

  get(id: number): IndexedEvent | undefined {
    return this.#byId.get(id);
  }

  /** Returns the event's feed item, or undefined if it has none. */
  itemOf(id: number): FeedItem | undefined {
    return this.#itemById.get(id);
  }

  /** Returns the events directly caused by this one, in order. */
  effectsOf(id: number): readonly IndexedEvent[] {
    return this.#byCause.get(id) ?? [];
  }

  /**
   * Returns the position just past the last event at or before a time (virtual µs), for use as a
   * search bound.
   */
  endAt(at: number): number {
    return countWhile(this.#all, (known) => known.at <= at);
  }

  /** Returns the first event at positions [from, to) that satisfies `holds`. */
  first(
    from: number,
    to: number,
    holds: (known: IndexedEvent) => boolean,
  ): IndexedEvent | undefined {
    for (let i = from; i < to; i++) {
      const known = this.#all[i];
      if (known === undefined || holds(known)) return known;
    }
    return undefined;
  }

  /** Returns the last event before a position that satisfies `holds`. */
  last(before: number, holds: (known: IndexedEvent) => boolean): IndexedEvent | undefined {
    for (let i = Math.min(before, this.#all.length) - 1; i >= 0; i--) {
      const known = this.#all[i];
      if (known !== undefined && holds(known)) return known;
    }
    return undefined;
  }

  /**
   * Like `last`, but only searches the given types, which avoids scanning the whole trace for an
   * event that never occurred.
   */
  lastOf(
    before: number,
    types: readonly (TraceKind | RaftEventType)[],
    holds: (known: IndexedEvent) => boolean,
  ): IndexedEvent | undefined {
    let found: IndexedEvent | undefined;
    for (const type of types) {
      const list = this.#byType.get(type) ?? [];
      for (let i = countWhile(list, ({ place }) => place < before) - 1; i >= 0; i--) {
        const known = list[i];
        if (known === undefined || known.place < (found?.place ?? 0)) break;
        if (holds(known)) found = known;
      }
    }
    return found;
  }

  /** Returns the last matching non-Raft event before a position. */
  lastTrace<K extends TraceKind>(
    before: number,
    types: readonly K[],
    holds: (event: TraceOf<K>, known: IndexedEvent) => boolean = () => true,
  ): EventMatch<TraceOf<K>> | undefined {
    const known = this.lastOf(
      before,
      types,
      (each) => isTrace(each, types) && holds(each.trace, each),
    );
    return known !== undefined && isTrace(known, types) ? { known, event: known.trace } : undefined;
  }

  /** Returns a member's last matching Raft event before a position. */
  lastRaft<K extends RaftEventType>(
    before: number,
    actor: number,
    types: readonly K[],
    holds: (event: RaftOf<K>, known: IndexedEvent) => boolean = () => true,
  ): EventMatch<RaftOf<K>> | undefined {
    const known = this.lastOf(
      before,
      types,
      (each) => each.actor === actor && isRaft(each, types) && holds(each.raft, each),
    );
    return known !== undefined && isRaft(known, types) ? { known, event: known.raft } : undefined;
  }

  /** Returns the events at positions [from, to). */
  between(from: number, to: number): readonly IndexedEvent[] {
    return this.#all.slice(Math.max(0, from), Math.max(0, to));
  }

  /** Returns the feed items of the events at positions [from, to). */
  itemsBetween(from: number, to: number): readonly FeedItem[] {
    return this.between(from, to).flatMap(({ id }) => this.itemOf(id) ?? []);
  }

  /** Like `itemsBetween`, but only reads the events of the given types. */
  itemsOf(types: readonly TraceKind[], before: number): readonly FeedItem[] {
    return types
      .flatMap((type) => this.#byType.get(type) ?? [])
      .filter(({ place }) => place < before)
      .sort((a, b) => a.place - b.place)
      .flatMap(({ id }) => this.itemOf(id) ?? []);
  }

  /** Time of the first event in µs. */
  get since(): number {
    return this.#all[0]?.at ?? 0;
  }
}

function append<K>(lists: Map<K, IndexedEvent[]>, key: K, known: IndexedEvent): void {
  const list = lists.get(key);
  if (list === undefined) lists.set(key, [known]);
  else list.push(known);
}

/**
 * Returns the length of the prefix that satisfies `holds`, by binary search. No later item may
 * satisfy it.
 */
function countWhile(
  list: readonly IndexedEvent[],
  holds: (known: IndexedEvent) => boolean,
): number {
  let [lo, hi] = [0, list.length];
  while (lo < hi) {
    const middle = (lo + hi) >> 1;
    const known = list[middle];
    if (known !== undefined && holds(known)) lo = middle + 1;
    else hi = middle;
  }
  return lo;
}

/** Returns whether the event is a non-Raft event of one of these types. */
export function isTrace<K extends TraceKind>(
  known: IndexedEvent,
  types: readonly K[],
): known is IndexedTraceEvent & { readonly trace: Exclude<TraceOf<K>, { readonly type: 'raft' }> } {
  return known.trace !== undefined && isAmong(types, known.trace.type);
}

/** Returns whether the event is a Raft event of one of these types. */
export function isRaft<K extends RaftEventType>(
  known: IndexedEvent,
  types: readonly K[],
): known is IndexedRaftEvent & { readonly raft: RaftOf<K> } {
  return known.raft !== undefined && isAmong(types, known.raft.type);
}

const isAmong = (types: readonly string[], type: string): boolean => types.includes(type);
