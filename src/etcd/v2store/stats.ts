/** v2 store counters (etcdserver/api/v2store/stats.go), in `/v2/stats/store` output order. */

import type { Reader, Writer } from '#base/codec.ts';

const NAMES = [
  'getsSuccess',
  'getsFail',
  'setsSuccess',
  'setsFail',
  'deleteSuccess',
  'deleteFail',
  'updateSuccess',
  'updateFail',
  'createSuccess',
  'createFail',
  'compareAndSwapSuccess',
  'compareAndSwapFail',
  'compareAndDeleteSuccess',
  'compareAndDeleteFail',
  'expireCount',
] as const;
type StatName = (typeof NAMES)[number];
/** An operation with both a success and a failure counter. */
export type StatFamily = StatName extends infer N
  ? N extends `${infer F}Success`
    ? F
    : never
  : never;

/** Mutable and owned by the store. */
export class StoreStats {
  readonly #counts = new Map<StatName, number>();

  get(name: StatName): number {
    return this.#counts.get(name) ?? 0;
  }

  inc(name: StatName): void {
    this.#counts.set(name, this.get(name) + 1);
  }

  /**
   * Formats the counters for `/v2/stats/store`.
   * @param watchers the number of active watchers
   */
  json(watchers: number): string {
    return `{${NAMES.map((name) => `"${name}":${this.get(name)}`).join(',')},"watchers":${watchers}}`;
  }

  /** @param what `replicated` omits reads, which each member counts locally */
  save(w: Writer, what: 'replicated' | 'all'): void {
    for (const name of NAMES)
      w.varint(what === 'replicated' && name.startsWith('gets') ? 0 : this.get(name));
  }

  /** @throws DecodeError */
  static restore(r: Reader): StoreStats {
    const stats = new StoreStats();
    for (const name of NAMES) stats.#counts.set(name, r.varint());
    return stats;
  }
}
