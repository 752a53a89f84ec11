/**
 * Queue of reads waiting for a quorum to confirm leadership (dissertation §6.4).
 *
 * A read is safe only if a quorum answers a heartbeat that was sent after the read arrived. The
 * leader therefore numbers its reads from 1 in each term, and a heartbeat carries the newest
 * number. A response that returns number n vouches for reads 1 to n, and never for a later one,
 * however long it was in flight. The request's own context cannot serve this purpose, because a
 * retry repeats it (etcd issue 20418).
 *
 * The queue belongs to the leader's role, so pending reads are dropped when the leader steps down.
 */

import type { Bytes } from '#base/bytes.ts';
import type { LogIndex, NodeId } from '#base/brand.ts';
import { compareIds, type Configuration } from '#etcd/raft/membership/configuration.ts';
import { jointCommitted } from '#etcd/raft/membership/quorum.ts';

export interface ReadRequest {
  /** The requesting node, or NO_NODE for the local application. */
  readonly from: NodeId;
  readonly context: Bytes;
}

export interface PendingRead {
  readonly request: ReadRequest;
  /** The commit index when the request arrived. */
  readonly index: LogIndex;
}

/** A confirmed read, which can be served once `index` is applied. */
export interface ConfirmedRead extends PendingRead {
  /** The nodes that vouched for it, sorted. */
  readonly acks: readonly NodeId[];
}

export interface ReadQueueState {
  /** The number of the last confirmed read. Never decreases. */
  readonly confirmed: number;
  /** Reads `confirmed + 1` and later, in arrival order. */
  readonly pending: readonly PendingRead[];
  /** The highest number that each node has acknowledged. Never exceeds the newest read's. */
  readonly acks: ReadonlyMap<NodeId, number>;
}

export class ReadQueue {
  #confirmed: number;
  readonly #pending: PendingRead[];
  readonly #acks: Map<NodeId, number>;

  constructor(state?: ReadQueueState) {
    this.#confirmed = state?.confirmed ?? 0;
    this.#pending = [...(state?.pending ?? [])];
    this.#acks = new Map(state?.acks);
  }

  get pending(): readonly PendingRead[] {
    return this.#pending;
  }

  /** The number of the newest read, whether it is pending or confirmed. */
  get newest(): number {
    return this.#confirmed + this.#pending.length;
  }

  add(request: ReadRequest, index: LogIndex): void {
    this.#pending.push({ request, index });
  }

  /** Returns the number of the first pending read that matches, or 0. */
  find(matches: (request: ReadRequest) => boolean): number {
    const at = this.#pending.findIndex(({ request }) => matches(request));
    return at < 0 ? 0 : this.#confirmed + at + 1;
  }

  /**
   * Records that a node vouches for the reads up to `number`. Ignores a number that was not issued:
   * in a run saved by engine 16, the heartbeats in flight carry request IDs instead.
   */
  acknowledge(from: NodeId, number: number): void {
    if (number <= this.newest && number > (this.#acks.get(from) ?? 0)) this.#acks.set(from, number);
  }

  /** Removes and returns the reads that a quorum has acknowledged. */
  confirm({ voters, outgoing }: Pick<Configuration, 'voters' | 'outgoing'>): ConfirmedRead[] {
    // This is the rule for the commit index, with read numbers in place of log indexes.
    const reached = jointCommitted(voters, outgoing, (id) => this.#acks.get(id));
    const first = this.#confirmed + 1;
    const reads = this.#pending.splice(0, reached - this.#confirmed);
    this.#confirmed += reads.length;
    return reads.map(({ request, index }, i) => ({
      request,
      index,
      acks: this.#acksOf(first + i),
    }));
  }

  #acksOf(number: number): NodeId[] {
    return [...this.#acks].flatMap(([id, acked]) => (acked >= number ? [id] : [])).sort(compareIds);
  }

  /** Returns the state for a checkpoint. */
  state(): ReadQueueState {
    return { confirmed: this.#confirmed, pending: this.#pending, acks: this.#acks };
  }
}
