/**
 * Queue of reads waiting for a quorum to confirm leadership (dissertation §6.4). A request is
 * confirmed by heartbeats that carry its context or a later one. The queue belongs to the leader's
 * role, so pending requests are dropped when the leader steps down.
 */

import { toHex, type Bytes } from '#base/bytes.ts';
import type { LogIndex, NodeId } from '#base/brand.ts';

export interface ReadRequest {
  /** The requesting node, or NO_NODE for the local application. */
  readonly from: NodeId;
  readonly context: Bytes;
}

interface PendingRead {
  readonly request: ReadRequest;
  /** The commit index when the request arrived. */
  readonly index: LogIndex;
  readonly acks: Map<NodeId, boolean>;
}

/** A confirmed read, which can be served once `index` is applied. */
export interface ConfirmedRead {
  readonly request: ReadRequest;
  readonly index: LogIndex;
}

export class ReadQueue {
  /** Keyed by hex-encoded context, in arrival order. */
  readonly #pending = new Map<string, PendingRead>();

  /** Adds a request unless its context is already pending. */
  add(request: ReadRequest, index: LogIndex): void {
    const key = toHex(request.context);
    if (!this.#pending.has(key)) this.#pending.set(key, { request, index, acks: new Map() });
  }

  /**
   * Records a heartbeat response from `from`. Returns all acknowledgments for the context, or
   * undefined if it is not pending.
   */
  acknowledge(from: NodeId, context: Bytes): ReadonlyMap<NodeId, boolean> | undefined {
    const acks = this.#pending.get(toHex(context))?.acks;
    acks?.set(from, true);
    return acks;
  }

  /**
   * Removes and returns the request with this context and all earlier ones, which its confirmation
   * also covers.
   */
  confirm(context: Bytes): readonly ConfirmedRead[] {
    const key = toHex(context);
    if (!this.#pending.has(key)) return [];
    const confirmed: ConfirmedRead[] = [];
    for (const [at, { request, index }] of this.#pending) {
      confirmed.push({ request, index });
      this.#pending.delete(at);
      if (at === key) break;
    }
    return confirmed;
  }

  /** Returns the latest pending context, if any, for the next heartbeat. */
  lastContext(): Bytes | undefined {
    let last: Bytes | undefined;
    for (const { request } of this.#pending.values()) last = request.context;
    return last;
  }

  /** Returns all pending reads, for checkpoints. */
  items(): readonly {
    readonly request: ReadRequest;
    readonly index: LogIndex;
    readonly acks: readonly NodeId[];
  }[] {
    return [...this.#pending.values()].map(({ request, index, acks }) => ({
      request,
      index,
      acks: [...acks.keys()],
    }));
  }
}
