/** Finds the calls that write keys, whichever program or protocol made them. */

import { KVService } from '#etcd/api/rpc.ts';
import { INNER_CLIENT } from '#etcd/server/state/outbox.ts';
import type { TraceEvent } from '#etcd/trace/event.ts';
import type { OpenCall } from '#runtime/feed/running-programs.ts';

const METHODS: ReadonlySet<string> = new Set(
  [KVService.Put, KVService.DeleteRange, KVService.Txn].map(({ path }) => path),
);
/** Some calls never get a response. */
const MEMORY_MAX = 20_000;

/** Mutable. Owned by the feed. */
export class KeyWrites {
  /** Keyed by `client/call`. A transaction that only reads is never proposed. */
  readonly #isProposed = new Map<string, boolean>();

  note(event: TraceEvent): void {
    if (event.type !== 'request-received' && event.type !== 'request-proposed') return;
    if (this.#isProposed.size > MEMORY_MAX) this.#isProposed.clear();
    const key = `${event.client}/${event.call}`;
    if (event.type === 'request-proposed') {
      if (this.#isProposed.has(key)) this.#isProposed.set(key, true);
    } else if (event.client !== INNER_CLIENT && METHODS.has(event.method))
      this.#isProposed.set(key, false);
  }

  /** Records a call that a member may have received before the checkpoint. */
  restore({ client, call, servedBy, write }: OpenCall): void {
    if (!METHODS.has(servedBy)) return;
    // A put or a delete cannot succeed without a proposal.
    const isProposed = write ? write.requests.length > 0 : servedBy !== KVService.Txn.path;
    this.#isProposed.set(`${client}/${call}`, isProposed);
  }

  /** Returns whether a call is a write, and forgets it. */
  take(client: number, call: number): boolean {
    const key = `${client}/${call}`;
    const isProposed = this.#isProposed.get(key) === true;
    this.#isProposed.delete(key);
    return isProposed;
  }
}
