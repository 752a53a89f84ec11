/**
 * Finds the leases that expired. The trace has no event for that, but the leader revokes such a
 * lease like a client would, so an expiry is a revocation that no call proposed.
 */

import { eventActor } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { Reader } from '#base/codec.ts';
import { LeaseService } from '#etcd/api/rpc.ts';
import { TRACE_SCHEMA, type TraceEvent } from '#etcd/trace/event.ts';

const METHOD = LeaseService.LeaseRevoke.path;
const ENTRY = 'lease-revoke';
/** A request ID starts with its member, and the remaining bits increase. */
const COUNTER_BITS = 48n;
/** Some calls are never proposed, and some proposals are never applied. */
const PENDING_MAX = 1000;

/** Checkpoints store these fields. */
export interface SavedRevocations {
  /** The calls to revoke a lease that have not been proposed yet, as `client/call`. */
  readonly calls: readonly string[];
  /** The IDs of their proposals, until those are applied. */
  readonly requests: readonly bigint[];
  /** The ID of each member's latest revocation that any member has applied. */
  readonly applied: readonly bigint[];
}

/** Mutable. Owned by the feed. */
export class LeaseExpiries {
  #calls: readonly string[] = [];
  #requests: readonly bigint[] = [];
  readonly #applied = new Map<bigint, bigint>();
  /** Per member, the index up to which it only repeats entries after a restart. */
  readonly #replayed = new Map<number, number>();

  save(): SavedRevocations {
    return { calls: this.#calls, requests: this.#requests, applied: [...this.#applied.values()] };
  }

  restore({ calls, requests, applied }: SavedRevocations): void {
    [this.#calls, this.#requests] = [calls, requests];
    for (const id of applied) this.#applied.set(id >> COUNTER_BITS, id);
  }

  /**
   * Returns whether a routine record must be decoded even under heavy load.
   * @param offset where the record's fields start in the block
   */
  needs(kind: number, block: Bytes, offset: number): boolean {
    const isEntry = kind === TRACE_SCHEMA.applied.kind;
    const isProposal = kind === TRACE_SCHEMA['request-proposed'].kind && this.#calls.length > 0;
    if (!isEntry && !isProposal && kind !== TRACE_SCHEMA['request-received'].kind) return false;
    const fields = new Reader(block);
    fields.skip(offset);
    if (isProposal) return this.#calls.includes(`${fields.varint()}/${fields.varint()}`);
    fields.skipVarints(2);
    // The length of the text rules out nearly all records.
    return fields.varint() === (isEntry ? ENTRY : METHOD).length;
  }

  /** Records an event, and returns whether it is the first to apply an expiry. */
  note(event: TraceEvent): boolean {
    if (event.type === 'recovered') this.#replayed.set(eventActor(event.id), event.commit);
    else if (event.type === 'request-received' && event.method === METHOD)
      this.#calls = [...this.#calls, `${event.client}/${event.call}`].slice(-PENDING_MAX);
    else if (event.type === 'request-proposed' && this.#calls.length > 0) {
      const others = this.#calls.filter((call) => call !== `${event.client}/${event.call}`);
      if (others.length < this.#calls.length)
        this.#requests = [...this.#requests, event.request].slice(-PENDING_MAX);
      this.#calls = others;
    }
    if (event.type !== 'applied' || event.what !== ENTRY) return false;
    const { request, index, id } = event;
    const isRequested = this.#requests.includes(request);
    this.#requests = this.#requests.filter((each) => each !== request);
    if (request <= (this.#applied.get(request >> COUNTER_BITS) ?? 0n)) return false;
    this.#applied.set(request >> COUNTER_BITS, request);
    return !isRequested && index > (this.#replayed.get(eventActor(id)) ?? 0);
  }
}
