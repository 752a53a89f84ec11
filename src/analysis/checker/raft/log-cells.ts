/**
 * Checks Log Matching (Raft paper §5.3) on periodically sampled log tails. If two logs have an
 * entry with the same index and term, it must be the same entry, and so must the one before it.
 */

import { simTime } from '#base/brand.ts';
import { elementAt } from '#base/assert.ts';
import type { SavedBlock, SavedMap } from '#analysis/checker/report/block-queue.ts';
import { BoundedMap } from '#analysis/checker/report/bounded-map.ts';
import type { PropertyTracker } from '#analysis/checker/report/property-tracker.ts';

/** Maximum number of entries to remember. The oldest are evicted. */
const ENTRIES_MAX = 5000;

export interface LogCellView {
  readonly index: number;
  readonly term: number;
  readonly kind: string;
  readonly label: string;
}

interface KnownEntry {
  readonly text: string;
  /** Term of the preceding entry, or 0 if unknown. */
  readonly before: number;
  readonly by: string;
}

/** Checkpoints store a line break like any other unprintable byte. */
const asStored = (label: string): string => label.replaceAll('⏎', '\ufffd');

/**
 * Older checkpoints have labels that were cut inside a character, so they can have a little more
 * text on either side of an ellipsis.
 */
function isCutDifferently(known: string, text: string): boolean {
  const [old, now] = [known.split(/…+/), text.split(/…+/)];
  if (now.length === 1 || old.length !== now.length) return false;
  return now.every((part, at) => {
    const whole = elementAt(old, at);
    if (at === 0) return whole.startsWith(part);
    return at === now.length - 1 ? whole.endsWith(part) : whole.includes(part);
  });
}

/** Older checkpoints describe the cluster entries of etcd 3.6 and 3.7 as auth requests. */
const isSameEntry = (known: string, text: string): boolean =>
  asStored(known) === text ||
  (known === 'normal auth' && text === 'cluster') ||
  isCutDifferently(asStored(known), text);

/** The Log Matching check for one run. */
export class LogCells {
  readonly #tracker: PropertyTracker;
  readonly #known = new BoundedMap<string, KnownEntry>(ENTRIES_MAX);

  constructor(tracker: PropertyTracker) {
    this.#tracker = tracker;
  }

  save(blocks: SavedBlock[]): SavedMap {
    return this.#known.save(blocks);
  }

  load(saved: SavedMap, blocks: readonly SavedBlock[]): void {
    this.#known.load(saved, blocks);
  }

  /** Checks contiguous, ascending cells of one log. */
  look(at: number, name: string, cluster: string, cells: readonly LogCellView[]): void {
    if (cells.length > 0) this.#tracker.checked('log-matching', at);
    for (const [i, { index, term, kind, label }] of cells.entries()) {
      const key = `${cluster} ${index} ${term}`;
      // Other kinds' labels contain member names, which can change.
      const text = kind === 'normal' ? `${kind} ${asStored(label)}` : kind;
      const before = cells[i - 1]?.term ?? 0;
      const known = this.#known.get(key);
      if (known === undefined || (known.before === 0 && before !== 0 && known.text === text))
        this.#known.set(key, { text, before, by: name });
      else if (
        !isSameEntry(known.text, text) ||
        (before !== 0 && known.before !== 0 && known.before !== before)
      )
        this.#tracker.violated({
          property: 'log-matching',
          at: simTime(at),
          members: [known.by, name],
          index,
          message: { kind: 'logsDifferAt', values: { term, index } },
          events: [
            `${known.by}: ${known.text}, after one of term ${known.before}`,
            `${name}: ${text}, after one of term ${before}`,
          ],
        });
    }
  }
}
