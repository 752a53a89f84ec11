/**
 * The key changes that responses and watch events have shown so far. The history is bounded and may
 * have gaps.
 */

import type { KeyVersion } from '#analysis/checker/history/operations.ts';
import {
  BoundedMap,
  type SavedBlock,
  type SavedMap,
} from '#analysis/checker/report/bounded-map.ts';

/** Maximum number of changes to remember. The oldest are evicted. */
const CHANGES_MAX = 10_000;
/** Longer values are remembered as a prefix and a hash, to keep checkpoints small. */
const VALUE_MAX = 32;
/** Changes of longer keys are not remembered, so that the limit on changes also limits bytes. */
const KEY_MAX = 1024;

/** A change to a key, as observed by a client. */
export interface KnownChange {
  readonly revision: number;
  /** Undefined if the key was deleted. */
  readonly value: string | undefined;
  /** The key's metadata, if a response or an event showed it. */
  readonly whole: Pick<KeyVersion, 'create' | 'version' | 'lease'> | undefined;
  /** The observer, for reports. */
  readonly by: string;
}

const idOf = (key: string, revision: number): string => `${revision} ${key}`;

function parseId(id: string): readonly [key: string, revision: number] {
  const space = id.indexOf(' ');
  return [id.slice(space + 1), Number(id.slice(0, space))];
}

export class KnownChanges {
  readonly #changes = new BoundedMap<string, KnownChange>(CHANGES_MAX, (id) =>
    this.#unindex(...parseId(id)),
  );
  /** The revisions of each key's known changes, ascending. */
  readonly #revisions = new Map<string, number[]>();

  clear(): void {
    this.#changes.clear();
    this.#revisions.clear();
  }

  /**
   * Records a change. Returns the earlier record of the same change if the two contradict each
   * other.
   */
  learn(change: KnownChange & { readonly key: string }): KnownChange | undefined {
    const { key, revision, by } = change;
    if (key.length > KEY_MAX) return undefined;
    const id = idOf(key, revision);
    const value = change.value === undefined ? undefined : shortened(change.value);
    const whole = change.whole && {
      create: change.whole.create,
      version: change.whole.version,
      lease: change.whole.lease,
    };
    const known = this.#changes.get(id);
    if (known === undefined) {
      this.#index(key, revision);
      this.#changes.set(id, { revision, value, whole, by });
      return undefined;
    }
    if (known.value !== value || !isSameWhole(known.whole, whole)) return known;
    if (known.whole === undefined && whole !== undefined)
      this.#changes.set(id, { revision, value, whole, by: known.by });
    return undefined;
  }

  /** Returns the newest known change of a key at or before a revision. */
  lastAt(key: string, revision: number): KnownChange | undefined {
    const found = this.#revisions.get(key)?.findLast((each) => each <= revision);
    return found === undefined ? undefined : this.#changes.get(idOf(key, found));
  }

  save(blocks: SavedBlock[]): SavedMap {
    return this.#changes.save(blocks);
  }

  load(saved: SavedMap, blocks: readonly SavedBlock[]): void {
    this.#changes.load(saved, blocks);
    for (const id of this.#changes.keys()) this.#index(...parseId(id));
  }

  #index(key: string, revision: number): void {
    const revisions = this.#revisions.get(key);
    if (revisions === undefined) this.#revisions.set(key, [revision]);
    else revisions.splice(revisions.findLastIndex((each) => each < revision) + 1, 0, revision);
  }

  #unindex(key: string, revision: number): void {
    const revisions = this.#revisions.get(key);
    if (revisions?.length === 1) this.#revisions.delete(key);
    else revisions?.splice(revisions.indexOf(revision), 1);
  }
}

/** Returns a short value as it is, and a long one as its prefix, its length and its FNV-1a hash. */
function shortened(value: string): string {
  if (value.length <= VALUE_MAX) return value;
  let hash = 0x811c9dc5;
  for (let i = VALUE_MAX; i < value.length; i++)
    hash = Math.imul(hash ^ value.charCodeAt(i), 0x01000193);
  // Joining copies the prefix. In V8, a concatenated slice would keep the whole value alive.
  return [value.slice(0, VALUE_MAX), value.length, hash].join(' ');
}

const isSameWhole = (a: KnownChange['whole'], b: KnownChange['whole']): boolean =>
  a === undefined ||
  b === undefined ||
  (a.create === b.create && a.version === b.version && a.lease === b.lease);
