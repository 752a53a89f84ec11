/**
 * Priority queue of scheduled events, ordered by (time, sequence). Events are plain data so that
 * they can be checkpointed.
 *
 * Lost messages stay in the queue with the position and reason of the loss. A loss is decided at
 * send time or when the link is cut, so the UI can show where it happens.
 */

import { assert } from '#base/assert.ts';
import type { ManualAction } from '#base/manual-action.ts';
import type { EventId, NodeId } from '#base/brand.ts';
import { Heap } from '#base/heap.ts';
import type { InboxItem, Reply } from '#etcd/server/contract/step.ts';
import type { ConnectionFailure } from '#base/tls/handshake.ts';

/**
 * The reason a message was lost:
 * - `cut`: the link was cut.
 * - `loss`: random loss configured on the link.
 * - `dead`: nothing is listening.
 * - `dropped`: a limit was reached, or `play message --drop`.
 * - `tls`: the TLS handshake failed.
 */
export type LossReason = 'cut' | 'loss' | 'dead' | 'dropped' | 'tls';

/** The position (0 at the sender, 1 at the receiver) and reason of a loss. */
export interface Loss {
  readonly at: number;
  readonly reason: LossReason;
}

/**
 * A message in flight between two actors. Times are in µs. For a lost message, `arrivesAt` is when
 * it would have arrived.
 */
export interface InFlightMessage {
  readonly from: number;
  readonly to: number;
  /**
   * The Raft message type, or the part of a call: open, message, window, half-close, cancel, reply
   * or end.
   */
  readonly kind: string;
  /** The trace event that sent it. */
  readonly sent: EventId;
  readonly sentAt: number;
  readonly arrivesAt: number;
  readonly lost: Loss | undefined;
}

type Without<T, K extends PropertyKey> = T extends unknown ? Omit<T, K> : never;
/** An in-flight part of a call. Its cause is set on delivery. */
export type CallItem = Without<
  Extract<
    InboxItem,
    {
      readonly type:
        | 'call'
        | 'call-message'
        | 'call-read'
        | 'call-half-close'
        | 'call-cancel'
        | 'http';
    }
  >,
  'cause'
>;

export type SimEvent =
  /** `decision` is the action that the user chose for the receiver. */
  | {
      readonly type: 'peer';
      readonly flight: InFlightMessage;
      readonly message: Uint8Array;
      readonly decision?: ManualAction;
    }
  | { readonly type: 'call'; readonly flight: InFlightMessage; readonly item: CallItem }
  | { readonly type: 'reply'; readonly flight: InFlightMessage; readonly reply: Reply }
  /**
   * For display only: a call segment dropped by the network. Its payload waits for the link to
   * heal.
   */
  | { readonly type: 'swallowed'; readonly flight: InFlightMessage }
  | {
      readonly type: 'call-failed';
      readonly client: number;
      readonly call: number;
      readonly reason: 'refused' | 'broken';
      readonly cause: EventId;
      /** Set if a member is listening but the connection could not be established. */
      readonly why?: ConnectionFailure;
    }
  /** A call's keepalive is due. `pingedAt` is set while a ping is unanswered. */
  | {
      readonly type: 'call-ping';
      readonly client: number;
      readonly call: number;
      readonly cause: EventId;
      readonly pingedAt?: number;
    }
  /** A client retries a request. */
  | {
      readonly type: 'call-retry';
      readonly client: number;
      readonly call: number;
      readonly cause: EventId;
    }
  | {
      readonly type: 'unreachable';
      readonly member: number;
      readonly peer: NodeId;
      readonly cause: EventId;
    }
  | {
      readonly type: 'snapshot-sent';
      readonly member: number;
      readonly peer: NodeId;
      readonly ok: boolean;
      readonly cause: EventId;
    }
  | {
      readonly type: 'saved';
      readonly member: number;
      readonly incarnation: number;
      readonly op: number;
      readonly cause: EventId;
    }
  | {
      readonly type: 'spawn';
      readonly client: number;
      /** The parent process. */
      readonly process: string;
      readonly child: number;
      readonly cause: EventId;
    }
  | {
      readonly type: 'timer';
      readonly client: number;
      readonly process: string;
      readonly timer: number;
      readonly generation: number;
      readonly cause: EventId;
    };

export interface ScheduledEvent {
  readonly at: number;
  readonly seq: number;
  readonly item: SimEvent;
}

/** Maximum number of queued events. */
const ENTRIES_MAX = 1_000_000;

/** The queue of {@link ScheduledEvent}s. Mutable; owned by the simulator. */
export class EventQueue {
  readonly #heap = new Heap<ScheduledEvent>(
    (a, b) => a.at < b.at || (a.at === b.at && a.seq < b.seq),
  );
  #next = 1;

  get size(): number {
    return this.#heap.size;
  }

  /** Time of the next event, in µs. */
  get nextAt(): number | undefined {
    return this.#heap.peek()?.at;
  }

  /**
   * Schedules an event. Exceeding {@link ENTRIES_MAX} fails an assertion, since it means that a
   * client is sending requests without bound.
   */
  add(at: number, item: SimEvent): void {
    assert(
      this.#heap.size < ENTRIES_MAX,
      () => `the event queue holds at most ${ENTRIES_MAX} entries`,
    );
    this.#heap.push({ at, seq: this.#next++, item });
  }

  /** Removes and returns the next event if it is due. */
  take(now: number): SimEvent | undefined {
    const top = this.#heap.peek();
    if (top === undefined || top.at > now) return undefined;
    this.#heap.pop();
    return top.item;
  }

  /** Returns the entries in no particular order. */
  entries(): readonly ScheduledEvent[] {
    return this.#heap.items();
  }

  /**
   * Visits every entry in order to keep, change or remove it. A changed entry keeps its sequence
   * number.
   * @param change Returns the new time and item, the same object to keep the entry, or undefined to
   * remove it.
   */
  rewrite(change: (entry: ScheduledEvent) => Omit<ScheduledEvent, 'seq'> | undefined): void {
    const sorted = this.sorted();
    this.#heap.filter(() => false);
    for (const entry of sorted) {
      const next = change(entry);
      if (next !== undefined) this.#heap.push({ at: next.at, seq: entry.seq, item: next.item });
    }
  }

  /** Returns the entries in firing order. */
  sorted(): ScheduledEvent[] {
    return [...this.#heap.items()].sort((a, b) => a.at - b.at || a.seq - b.seq);
  }

  save(): { readonly next: number; readonly entries: readonly ScheduledEvent[] } {
    return { next: this.#next, entries: this.sorted() };
  }

  restore(saved: { readonly next: number; readonly entries: readonly ScheduledEvent[] }): void {
    this.#heap.filter(() => false);
    for (const entry of saved.entries) this.#heap.push(entry);
    this.#next = saved.next;
  }
}
