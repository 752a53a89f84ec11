/**
 * The decoded events of a stretch of the trace, by id and by cause, in their order: what the answers to "why" are
 * looked up in.
 */

import { eventActor, type EventId } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import type { ActorNames } from '#runtime/frame/actor-names.ts';
import { FeedBuilder, type EventListener } from '#runtime/feed/feed.ts';
import type { RaftEvent, RaftEventType } from '#etcd/raft/event.ts';
import type { TraceEvent, TraceKind } from '#etcd/trace/event.ts';
import type { FeedItem } from '#protocol/feed.ts';

interface KnownBase {
  readonly id: EventId;
  readonly cause: EventId;
  /** Virtual µs. */
  readonly at: number;
  readonly actor: number;
  /** Place in the order of the index. */
  readonly place: number;
  /** What it is about, such as `put foo bar`; may be empty. */
  readonly label: string;
}

/** An event of the world, a member or a client. */
export interface KnownTrace extends KnownBase {
  readonly trace: Exclude<TraceEvent, { readonly type: 'raft' }>;
  readonly raft: undefined;
}

/** An event of a member's Raft core. */
export interface KnownRaft extends KnownBase {
  readonly trace: undefined;
  readonly raft: RaftEvent;
}

export type IndexedEvent = KnownTrace | KnownRaft;
export type TraceOf<K extends TraceKind> = Extract<TraceEvent, { readonly type: K }>;
export type RaftOf<K extends RaftEventType> = Extract<RaftEvent, { readonly type: K }>;
/** A found event with its fields. */
export interface Found<E> {
  readonly known: IndexedEvent;
  readonly event: E;
}

/** Mutable; owned by a window of the trace. */
export class EventIndex implements EventListener {
  readonly #feed: FeedBuilder;
  readonly #all: IndexedEvent[] = [];
  readonly #byId = new Map<number, IndexedEvent>();
  readonly #byCause = new Map<number, IndexedEvent[]>();
  readonly #byType = new Map<string, IndexedEvent[]>();
  readonly #itemById = new Map<number, FeedItem>();

  constructor(actorNames: ActorNames) {
    this.#feed = new FeedBuilder(actorNames, 0, [], this);
  }

  get size(): number {
    return this.#all.length;
  }

  /** Takes a block of the trace that follows what was taken before. */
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
  }

  get(id: number): IndexedEvent | undefined {
    return this.#byId.get(id);
  }

  /** The event as the feed tells it; undefined if the feed is silent about it. */
  itemOf(id: number): FeedItem | undefined {
    return this.#itemById.get(id);
  }

  /** Events that name this one as their cause, in order. */
  effectsOf(id: number): readonly IndexedEvent[] {
    return this.#byCause.get(id) ?? [];
  }

  /** The place after the last event up to and with an instant (virtual µs): a bound for the searches. */
  endAt(at: number): number {
    return countWhile(this.#all, (known) => known.at <= at);
  }

  /** The newest event before a place that `holds` accepts. */
  last(before: number, holds: (known: IndexedEvent) => boolean): IndexedEvent | undefined {
    for (let i = Math.min(before, this.#all.length) - 1; i >= 0; i--) {
      const known = this.#all[i];
      if (known !== undefined && holds(known)) return known;
    }
    return undefined;
  }

  /** The same among events of some types: one that never came is not looked for through the whole trace. */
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

  /** The newest event of the world, a member or a client before a place. */
  lastTrace<K extends TraceKind>(
    before: number,
    types: readonly K[],
    holds: (event: TraceOf<K>, known: IndexedEvent) => boolean = () => true,
  ): Found<TraceOf<K>> | undefined {
    const known = this.lastOf(
      before,
      types,
      (each) => isTrace(each, types) && holds(each.trace, each),
    );
    return known !== undefined && isTrace(known, types) ? { known, event: known.trace } : undefined;
  }

  /** The newest event of a member's core before a place. */
  lastRaft<K extends RaftEventType>(
    before: number,
    actor: number,
    types: readonly K[],
    holds: (event: RaftOf<K>, known: IndexedEvent) => boolean = () => true,
  ): Found<RaftOf<K>> | undefined {
    const known = this.lastOf(
      before,
      types,
      (each) => each.actor === actor && isRaft(each, types) && holds(each.raft, each),
    );
    return known !== undefined && isRaft(known, types) ? { known, event: known.raft } : undefined;
  }

  /** Events from a place on, in order, up to another. */
  between(from: number, to: number): readonly IndexedEvent[] {
    return this.#all.slice(Math.max(0, from), Math.max(0, to));
  }

  /** The instant of the first event, µs. */
  get since(): number {
    return this.#all[0]?.at ?? 0;
  }
}

function append<K>(lists: Map<K, IndexedEvent[]>, key: K, known: IndexedEvent): void {
  const list = lists.get(key);
  if (list === undefined) lists.set(key, [known]);
  else list.push(known);
}

/** How many events at the beginning of a list `holds` accepts, if it accepts none after them. */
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

/** Whether it is one of these events of the world, a member or a client. */
export function isTrace<K extends TraceKind>(
  known: IndexedEvent,
  types: readonly K[],
): known is KnownTrace & { readonly trace: Exclude<TraceOf<K>, { readonly type: 'raft' }> } {
  return known.trace !== undefined && isAmong(types, known.trace.type);
}

/** Whether it is one of these events of a core. */
export function isRaft<K extends RaftEventType>(
  known: IndexedEvent,
  types: readonly K[],
): known is KnownRaft & { readonly raft: RaftOf<K> } {
  return known.raft !== undefined && isAmong(types, known.raft.type);
}

const isAmong = (types: readonly string[], type: string): boolean => types.includes(type);
