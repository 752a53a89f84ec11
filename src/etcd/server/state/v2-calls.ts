/** Extra state for open v2 API calls, as plain data. Bounded by the open client calls. */

import type { Reader, Writer } from '#base/codec.ts';
import type { Bytes } from '#base/bytes.ts';
import { decodeAs, type PlainEncoder } from '#base/serializable.ts';
import type { V2Result } from '#etcd/v2store/store.ts';
import type { CallId } from '#etcd/server/contract/step.ts';

export type V2Call =
  /** A `/v2/keys` request going through the log. */
  | { readonly type: 'keys'; readonly noValue: boolean }
  /** A call waiting on a store watcher. */
  | { readonly type: 'watch'; readonly watcher: number; readonly stream: boolean }
  /** A membership change. `memberId` comes from the path. */
  | { readonly type: 'members'; readonly method: string; readonly memberId: bigint }
  /** A user or role request, with the store's results so far. */
  | {
      readonly type: 'auth';
      readonly request: AuthRequest;
      readonly ensured: boolean;
      readonly results: readonly V2Result[];
    };

/** An unparsed request to `/v2/auth`. */
export interface AuthRequest {
  readonly method: string;
  readonly path: string;
  readonly authorization: string;
  readonly body: Bytes;
}

/** These keys are part of checkpoints. */
const keyOf = ({ client, call }: CallId): string => `${client}/${call}`;

/** Mutable and owned by the member. */
export class V2Calls {
  /** etcd checks only once per process that the user and role directories exist. */
  hasAuthDirectories = false;
  readonly #open = new Map<string, V2Call>();
  readonly #watches = new Map<string, CallId>();

  set(id: CallId, call: V2Call): void {
    this.#open.set(keyOf(id), call);
    if (call.type === 'watch') this.#watches.set(keyOf(id), id);
  }

  get(id: CallId): V2Call | undefined {
    return this.#open.get(keyOf(id));
  }

  take(id: CallId): V2Call | undefined {
    const call = this.get(id);
    this.#open.delete(keyOf(id));
    this.#watches.delete(keyOf(id));
    return call;
  }

  /** Returns the watch calls in arrival order. */
  watches(): readonly CallId[] {
    return this.#watches.size === 0 ? [] : [...this.#watches.values()];
  }

  save(w: Writer, encode: PlainEncoder): void {
    const rows = [...this.#open].map(([key, call]) => ({ key, call, id: this.#watches.get(key) }));
    w.bool(this.hasAuthDirectories).bytes(encode(rows));
  }

  /** @throws DecodeError */
  static restore(r: Reader): V2Calls {
    const calls = new V2Calls();
    calls.hasAuthDirectories = r.bool();
    const rows = decodeAs<
      readonly {
        key: string;
        call: V2Call;
        id: CallId | undefined;
      }[]
    >(r.copy()); // Written by `save`.
    for (const { key, call, id } of rows) {
      calls.#open.set(key, call);
      if (id !== undefined) calls.#watches.set(key, id);
    }
    return calls;
  }
}
