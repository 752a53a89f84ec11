/**
 * Ground truth for verifying claims: every trace event and the state after every step. Reads the
 * trace and the simulator directly and shares no code with the explainer.
 */

import { elementAt } from '#base/assert.ts';
import { eventActor, type NodeId } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import type { ProcessStatus } from '#base/process-status.ts';
import type { MemberStatus } from '#etcd/server/contract/step.ts';
import { decodeEvent } from '#etcd/raft/codec/event-codec.ts';
import type { RaftEvent, RaftEventType } from '#etcd/raft/event.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import { isClient } from '#sim/state/links.ts';
import { actorName, type SimState } from '#sim/state/sim-state.ts';
import {
  decodeTraceEvent,
  forEachRecord,
  type TraceEvent,
  type TraceKind,
} from '#etcd/trace/event.ts';

/**
 * A recorded event. `E` is a trace event (from the simulator, a member or a client) or a Raft
 * event.
 */
export interface RecordedEvent<E = TraceEvent | RaftEvent> {
  readonly id: number;
  readonly cause: number;
  readonly at: number;
  readonly actor: number;
  readonly place: number;
  readonly event: E;
}
export type RecordedTraceEvent<K extends TraceKind> = RecordedEvent<
  Extract<TraceEvent, { readonly type: K }>
>;
export type RecordedRaftEvent<K extends RaftEventType> = RecordedEvent<
  Extract<RaftEvent, { readonly type: K }>
>;

/** A member's state after a step. */
export type SimMemberSnapshot = Readonly<
  Pick<
    SimMember,
    | 'actor'
    | 'name'
    | 'crash'
    | 'ended'
    | 'disk'
    | 'begun'
    | 'clock'
    | 'config'
    | 'databases'
    | 'busy'
    | 'busyUntil'
    | 'latency'
  >
> & {
  readonly life: ProcessStatus;
  readonly status: MemberStatus | undefined;
};

/** The cluster's state after a step. */
export interface WitnessSnapshot {
  readonly at: number;
  readonly slots: readonly SimMemberSnapshot[];
  readonly sides: readonly (readonly number[])[];
  /** Links that are individually cut, and links with random loss, as `from>to`. */
  readonly cut: ReadonlySet<string>;
  readonly lossy: ReadonlySet<string>;
  /** Links with their own latency or a bandwidth limit. */
  readonly slow: ReadonlySet<string>;
}

const NO_WAYS: ReadonlySet<string> = new Set();
/** Message types that count as contact with a leader. */
const FROM_LEADER: ReadonlySet<string> = new Set(['MsgApp', 'MsgHeartbeat', 'MsgSnap']);

/** Copies the simulator's state. */
export function snapshotOf(at: number, core: SimState): WitnessSnapshot {
  const links = core.links.all();
  const ways = (holds: (link: (typeof links)[number]) => boolean): ReadonlySet<string> => {
    const found = links.filter(holds);
    return found.length === 0 ? NO_WAYS : new Set(found.map(({ from, to }) => `${from}>${to}`));
  };
  return {
    at,
    slots: core.slots.map(
      ({
        actor,
        name,
        crash,
        ended,
        disk,
        begun,
        clock,
        config,
        databases = {},
        busy,
        busyUntil,
        latency,
        life,
        status,
      }) => ({
        actor,
        name,
        crash,
        ended,
        disk,
        begun: begun.length === 0 ? [] : [...begun],
        clock,
        config,
        databases,
        busy,
        busyUntil: { ...busyUntil },
        latency: { ...latency },
        life,
        status,
      }),
    ),
    sides: core.links.sides,
    cut: ways(({ cut }) => cut),
    lossy: ways(({ loss }) => loss > 0),
    slow: ways(({ latency, bandwidth }) => latency !== undefined || bandwidth > 0),
  };
}

/** Mutable; must be notified after each step. */
export class Witness {
  readonly #byId = new Map<number, RecordedEvent>();
  readonly #trace = new Map<string, RecordedEvent[]>();
  readonly #core = new Map<string, RecordedEvent[]>();
  readonly #effects = new Map<number, RecordedEvent[]>();
  readonly #sent = new Map<string, RecordedEvent[]>();
  readonly #ended = new Map<string, RecordedEvent[]>();
  readonly #heard = new Map<number, RecordedEvent[]>();
  readonly #stills: WitnessSnapshot[] = [];
  readonly #names = new Map<number, string>();
  #places = 0;
  #now = 0;

  /** Records the next block of the trace. */
  take(block: Bytes): void {
    forEachRecord(block, (record) => {
      const event = decodeTraceEvent(record);
      const actor = eventActor(event.id);
      // Member clocks may be skewed, so use the time of the preceding simulator event.
      if (!isMember(actor)) this.#now = event.at;
      const base = {
        id: event.id,
        cause: event.cause,
        at: this.#now,
        actor,
        place: this.#places++,
      };
      const raft = event.type === 'raft' ? decodeEvent(event.event) : undefined;
      const recorded: RecordedEvent = { ...base, event: raft ?? event };
      this.#byId.set(recorded.id, recorded);
      push(raft === undefined ? this.#trace : this.#core, recorded.event.type, recorded);
      push(this.#effects, recorded.cause, recorded);
      this.#noteMessage(recorded);
    });
  }

  #noteMessage(recorded: RecordedEvent): void {
    const { actor, event } = recorded;
    if (event.type === 'message-sent') push(this.#sent, `${actor}/${event.message}`, recorded);
    if (event.type === 'message-delivered' || event.type === 'message-lost')
      push(this.#ended, `${event.from}>${event.to}`, recorded);
    if (event.type !== 'message-delivered') return;
    const sent = this.get(event.sent)?.event;
    if (sent?.type === 'message-sent' && FROM_LEADER.has(sent.message))
      push(this.#heard, event.to, recorded);
  }

  /** Records the state after a step. */
  look(at: number, core: SimState): void {
    for (const { actor, name } of core.slots) this.#names.set(actor, name);
    for (const actor of core.clients.keys())
      if (!this.#names.has(actor)) this.#names.set(actor, actorName(core, actor));
    this.#stills.push(snapshotOf(at, core));
  }

  get(id: number): RecordedEvent | undefined {
    return this.#byId.get(id);
  }

  effectsOf(id: number): readonly RecordedEvent[] {
    return this.#effects.get(id) ?? [];
  }

  nameOf(actor: number): string {
    return this.#names.get(actor) ?? '';
  }

  /** Returns the actor with this name, or -1 if there is none. */
  actorNamed(name: string): number {
    return [...this.#names].find((each) => each[1] === name)?.[0] ?? -1;
  }

  /** Returns all events of a type, in order. */
  trace<K extends TraceKind>(type: K): readonly RecordedTraceEvent<K>[] {
    const events: readonly object[] = this.#trace.get(type) ?? [];
    // Events are grouped by type when recorded.
    return events as readonly RecordedTraceEvent<K>[];
  }

  core<K extends RaftEventType>(type: K): readonly RecordedRaftEvent<K>[] {
    const events: readonly object[] = this.#core.get(type) ?? [];
    // Events are grouped by type when recorded.
    return events as readonly RecordedRaftEvent<K>[];
  }

  /** Returns the messages of one type that an actor sent, in order. */
  sentBy(actor: number, message: string): readonly RecordedTraceEvent<'message-sent'>[] {
    // Only `message-sent` events are stored here.
    return (this.#sent.get(`${actor}/${message}`) ??
      []) as readonly RecordedTraceEvent<'message-sent'>[];
  }

  /** Returns the deliveries and losses from one actor to another, in order. */
  endedOn(
    from: number,
    to: number,
  ): readonly RecordedTraceEvent<'message-delivered' | 'message-lost'>[] {
    return (this.#ended.get(`${from}>${to}`) ?? []) as readonly RecordedTraceEvent<
      'message-delivered' | 'message-lost'
    >[]; // Only deliveries and losses are stored here.
  }

  /** Returns the leader messages delivered to an actor, in order. */
  leaderMessagesTo(actor: number): readonly RecordedTraceEvent<'message-delivered'>[] {
    // Only deliveries are stored here.
    return (this.#heard.get(actor) ?? []) as readonly RecordedTraceEvent<'message-delivered'>[];
  }

  /** Returns the state at a time. If a step ran at that time, also returns the state before it. */
  stills(at: number): readonly WitnessSnapshot[] {
    const last = countUpTo(this.#stills, at) - 1;
    const [before, after] = [this.#stills[last - 1], this.#stills[last]];
    return after === undefined
      ? []
      : before === undefined || after.at < at
        ? [after]
        : [after, before];
  }

  /** Returns every state that the cluster had in a period, oldest first. */
  stillsBetween(from: number, to: number): readonly WitnessSnapshot[] {
    const first = Math.max(0, countUpTo(this.#stills, from - 1) - 1);
    return this.#stills.slice(first, countUpTo(this.#stills, to));
  }

  /** End time of the trace, which is known before the run is replayed for querying. */
  get until(): number {
    return this.#now;
  }
}

function push<K>(lists: Map<K, RecordedEvent[]>, key: K, recorded: RecordedEvent): void {
  const list = lists.get(key);
  if (list === undefined) lists.set(key, [recorded]);
  else list.push(recorded);
}

/** Counts the items of a chronological list at or before a time. */
export function countUpTo(list: readonly { readonly at: number }[], at: number): number {
  let [low, high] = [0, list.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((list[middle]?.at ?? Infinity) <= at) low = middle + 1;
    else high = middle;
  }
  return low;
}

export const upTo = <T extends { readonly at: number }>(
  list: readonly T[],
  at: number,
): readonly T[] => list.slice(0, countUpTo(list, at));

/** Returns the last item of a chronological list between two times that satisfies a condition. */
export function lastBetween<T extends { readonly at: number }>(
  list: readonly T[],
  from: number,
  to: number,
  holds: (item: T) => boolean,
): T | undefined {
  for (let place = countUpTo(list, to) - 1; place >= 0; place--) {
    const item = elementAt(list, place);
    if (item.at < from) break;
    if (holds(item)) return item;
  }
  return undefined;
}

/** Returns whether traffic from one actor to another is blocked. */
export function isCut({ cut, sides }: WitnessSnapshot, from: number, to: number): boolean {
  if (cut.has(`${from}>${to}`)) return true;
  const side = (actor: number): number => sides.findIndex((each) => each.includes(actor));
  return side(from) !== side(to) && ![side(from), side(to)].includes(-1);
}

export const isMember = (actor: number): boolean => actor > 0 && !isClient(actor);
export const simMemberOf = (still: WitnessSnapshot, name: string): SimMemberSnapshot | undefined =>
  still.slots.find((slot) => slot.name === name);
export const nameOfId = (still: WitnessSnapshot, id: NodeId | bigint): string | undefined =>
  still.slots.find(({ status }) => status?.id === id)?.name;
