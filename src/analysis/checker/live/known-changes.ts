/**
 * The key changes that responses and watch events have shown so far. The history is bounded and may
 * have gaps.
 */

import { assertDefined } from '#base/assert.ts';
import { fromSerializable } from '#base/serializable.ts';
import type { KeyVersion } from '#analysis/checker/history/operations.ts';
import { STORED_SHORTENER, type Shortener } from '#analysis/checker/history/short-value.ts';
import type { Description } from '#analysis/checker/live/description.ts';
import {
  BlockQueue,
  type SavedBlock,
  type SavedMap,
} from '#analysis/checker/report/block-queue.ts';

/** Maximum number of changes to remember. The oldest are evicted. */
const CHANGES_MAX = 10_000;
/** Changes of longer keys are not remembered, so that the limit on changes also limits bytes. */
const KEY_MAX = 1024;

/** A change to a key, as observed by a client. */
export interface KnownChange {
  readonly revision: number;
  /** Undefined if the key was deleted. */
  readonly value: string | undefined;
  /** The key's metadata, if a response or an event showed it. */
  readonly whole: Pick<KeyVersion, 'create' | 'version' | 'lease'> | undefined;
  /** Set if the same revision may have changed the key again, unseen by the observer. */
  readonly isPartial?: true | undefined;
  /** The observer, for reports. */
  readonly by: Description;
}

/** Locates a change in the queue. The slots of one key form a list in order of revision. */
interface Slot {
  readonly key: string;
  readonly revision: number;
  readonly position: number;
  older: Slot | undefined;
  newer: Slot | undefined;
}

export class KnownChanges {
  readonly #changes = new BlockQueue<Slot, KnownChange>(CHANGES_MAX, (slot) => this.#unlink(slot));
  /** The slot with each key's highest revision. */
  readonly #newest = new Map<string, Slot>();
  /** The result of the last search, so that replaying a key's long history takes linear time. */
  #found: Slot | undefined;
  readonly #shortener: Shortener;

  constructor(shortener = STORED_SHORTENER) {
    this.#shortener = shortener;
  }

  clear(): void {
    this.#changes.clear();
    this.#newest.clear();
    this.#found = undefined;
  }

  /**
   * Records a change. Returns the earlier record of the same change if the two contradict each
   * other.
   * @param isShortened whether the value has been shortened already
   */
  learn(
    change: KnownChange & { readonly key: string },
    isShortened = false,
  ): KnownChange | undefined {
    const { key, revision, isPartial, by } = change;
    if (key.length > KEY_MAX) return undefined;
    const value =
      change.value === undefined || isShortened ? change.value : this.#shortener.text(change.value);
    const whole = change.whole && {
      create: change.whole.create,
      version: change.whole.version,
      lease: change.whole.lease,
    };
    const slot = this.#slotAt(key, revision);
    if (slot?.revision !== revision) {
      this.#changes.push(this.#link(key, revision), { revision, value, whole, isPartial, by });
      return undefined;
    }
    const known = assertDefined(this.#changes.at(slot.position), 'a known change');
    // A revision can both put and delete a key, but it cannot put the key twice.
    if ((known.value === undefined) !== (value === undefined) && (known.isPartial || isPartial)) {
      if (!isPartial) this.#changes.replace(slot.position, { revision, value, whole, by });
      return undefined;
    }
    if (known.value !== value || !isSameWhole(known.whole, whole)) return known;
    if ((known.whole === undefined && whole !== undefined) || (known.isPartial && !isPartial))
      this.#changes.replace(slot.position, {
        revision,
        value,
        whole: known.whole ?? whole,
        isPartial: known.isPartial && isPartial,
        by: known.by,
      });
    return undefined;
  }

  /** Returns the newest known change of a key at or before a revision. */
  lastAt(key: string, revision: number): KnownChange | undefined {
    const slot = this.#slotAt(key, revision);
    return slot === undefined ? undefined : this.#changes.at(slot.position);
  }

  save(blocks: SavedBlock[]): SavedMap {
    return this.#changes.save(
      blocks,
      ({ key, revision }) => `${revision} ${key}`,
      ({ revision, value, whole, isPartial, by }) => ({
        revision,
        value,
        whole,
        by: String(by),
        ...(isPartial && { isPartial }),
      }),
    );
  }

  load(saved: SavedMap, blocks: readonly SavedBlock[]): void {
    this.clear();
    this.#changes.load(saved, blocks, (savedKey) => {
      const id = fromSerializable<string>(savedKey);
      const space = id.indexOf(' ');
      return this.#link(id.slice(space + 1), Number(id.slice(0, space)));
    });
  }

  #slotAt(key: string, revision: number): Slot | undefined {
    let slot = this.#found?.key === key ? this.#found : this.#newest.get(key);
    while (slot?.newer !== undefined && slot.newer.revision <= revision) slot = slot.newer;
    while (slot !== undefined && slot.revision > revision) slot = slot.older;
    this.#found = slot;
    return slot;
  }

  /** Creates the slot of the queue's next entry. */
  #link(key: string, revision: number): Slot {
    let newer: Slot | undefined;
    let older = this.#newest.get(key);
    for (; older !== undefined && older.revision > revision; older = older.older) newer = older;
    const slot = { key: older?.key ?? key, revision, position: this.#changes.end, older, newer };
    if (older !== undefined) older.newer = slot;
    if (newer === undefined) this.#newest.set(key, slot);
    else newer.older = slot;
    return slot;
  }

  #unlink({ key, older, newer }: Slot): void {
    this.#found = undefined;
    if (older !== undefined) older.newer = newer;
    if (newer !== undefined) newer.older = older;
    else if (older === undefined) this.#newest.delete(key);
    else this.#newest.set(key, older);
  }
}

const isSameWhole = (a: KnownChange['whole'], b: KnownChange['whole']): boolean =>
  a === undefined ||
  b === undefined ||
  (a.create === b.create && a.version === b.version && a.lease === b.lease);
