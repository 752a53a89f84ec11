/**
 * Checks the watch guarantees (analysis/checker/guarantees/watch.ts) on each response as it
 * arrives, using only what clients have seen. Filter, ordered, unique, atomic, bookmarkable and
 * resumable are checked fully. Reliable, previous values and creations are checked only when the
 * change was also observed some other way.
 */

import type { VersionRules } from '#etcd/api/releases/version-rules.ts';
import { isInRange } from '#etcd/mvcc/keys/byte-key.ts';
import { assertDefined } from '#base/assert.ts';
import { simTime } from '#base/brand.ts';
import type { KnownChanges } from '#analysis/checker/live/known-changes.ts';
import type {
  Watch,
  RecordedWatchResponse,
  WatchedEvent,
} from '#analysis/checker/history/operations.ts';
import { formatKeyRange, formatKeyVersion } from '#analysis/checker/history/format.ts';
import type { PropertyTracker } from '#analysis/checker/report/property-tracker.ts';
import type { Property } from '#analysis/checker/report/violation.ts';

interface Progress {
  readonly name: string;
  /** Revision of the latest event. */
  last: number;
  /** Keys received at that revision. */
  readonly lastKeys: Set<string>;
  /** Whether the previous response was marked as a fragment. */
  isFragment: boolean;
  /** No more events may arrive at or below this revision. */
  bookmark: number;
}

/** The progress of each open watch, in the order in which the watches were passed to `save`. */
export type SavedWatchChecks = readonly (Omit<Progress, 'lastKeys'> & {
  readonly lastKeys: readonly string[];
})[];

/** The watch checks for one run. */
export class WatchChecks {
  readonly #board: PropertyTracker;
  readonly #release: VersionRules;
  readonly #progress = new WeakMap<Watch, Progress>();

  /** @param release see `WatchRules` in analysis/checker/guarantees/watch.ts */
  constructor(board: PropertyTracker, release: VersionRules) {
    this.#board = board;
    this.#release = release;
  }

  save(open: readonly Watch[]): SavedWatchChecks {
    return open.map((watch) => {
      const { name, last, lastKeys, isFragment, bookmark } = this.#of(watch);
      return { name, last, lastKeys: [...lastKeys], isFragment, bookmark };
    });
  }

  load(saved: SavedWatchChecks, open: readonly Watch[]): void {
    for (const [i, { name, last, lastKeys, isFragment, bookmark }] of saved.entries())
      this.#progress.set(assertDefined(open[i], 'a saved watch'), {
        name,
        last,
        lastKeys: new Set(lastKeys),
        isFragment,
        bookmark,
      });
  }

  /** @param known the changes seen in the watch's cluster */
  watched(watch: Watch, answer: RecordedWatchResponse | undefined, known: KnownChanges): void {
    if (answer === undefined) return;
    const progress = this.#of(watch);
    const { at, revision, events, fragment } = answer;
    if (events.length === 0) {
      this.#board.checked('watch-bookmarkable', at);
      if (!this.#release.progressIsImmediate)
        progress.bookmark = Math.max(progress.bookmark, revision);
      return;
    }
    if (!progress.isFragment && events[0]?.kv.mod === progress.last)
      this.#report(
        'watch-atomic',
        progress,
        at,
        `revision ${progress.last} was split across two responses`,
      );
    for (const event of events) this.#checkEvent(watch, progress, event, at, known);
    for (const property of ALWAYS) this.#board.checked(property, at);
    progress.isFragment = fragment;
  }

  #of(watch: Watch): Progress {
    const known = this.#progress.get(watch);
    if (known !== undefined) return known;
    const name = `${watch.client}#${watch.call} watch ${watch.id} of ${formatKeyRange(watch.range)} from ${watch.startRevision}`;
    const fresh: Progress = { name, last: 0, lastKeys: new Set(), isFragment: false, bookmark: 0 };
    this.#progress.set(watch, fresh);
    return fresh;
  }

  #report(
    property: Property,
    { name }: Progress,
    at: number,
    detail: string,
    ...events: readonly string[]
  ): void {
    this.#board.violated({ property, members: [name], index: 0, at: simTime(at), detail, events });
  }

  #checkEvent(
    watch: Watch,
    progress: Progress,
    event: WatchedEvent,
    at: number,
    known: KnownChanges,
  ): void {
    const { kv, type } = event;
    const text = eventText(type, kv);
    if (!isInRange(kv.key, watch.range))
      this.#report('watch-filter', progress, at, `${text} is outside the watched range`);
    if (type === 'put' ? watch.noPut : watch.noDelete)
      this.#report('watch-filter', progress, at, `${text} was filtered out`);
    if (kv.mod < progress.last)
      this.#report('watch-ordered', progress, at, `${text} came after revision ${progress.last}`);
    if (kv.mod === progress.last && progress.lastKeys.has(kv.key))
      this.#report('watch-unique', progress, at, `${text} came twice`);
    if (kv.mod < (watch.startRevision > 0 ? watch.startRevision : watch.createdRevision + 1))
      this.#report('watch-resumable', progress, at, `${text} precedes the start revision`);
    if (kv.mod <= progress.bookmark)
      this.#report(
        'watch-bookmarkable',
        progress,
        at,
        `${text} came after a progress notification for revision ${progress.bookmark}`,
      );
    this.#checkContent(watch, progress, event, at, known);
    if (kv.mod > progress.last) {
      progress.last = kv.mod;
      progress.lastKeys.clear();
    }
    progress.lastKeys.add(kv.key);
  }

  #checkContent(
    watch: Watch,
    progress: Progress,
    { kv, type, previous }: WatchedEvent,
    at: number,
    known: KnownChanges,
  ): void {
    const text = eventText(type, kv);
    const before = known.lastAt(kv.key, kv.mod - 1);
    // A watch delivers every change to a key, so a known change after the last delivered revision
    // was skipped.
    if (
      before !== undefined &&
      before.revision > progress.last &&
      before.revision >= (watch.startRevision || watch.createdRevision + 1)
    ) {
      const isWanted = before.value === undefined ? !watch.noDelete : !watch.noPut;
      const isForgotten = !this.#release.keepsCompactedTombstones && before.value === undefined;
      if (isWanted && !isForgotten)
        this.#report(
          'watch-reliable',
          progress,
          at,
          `revision ${before.revision} of ${JSON.stringify(kv.key)} never came, though ${text} did`,
          before.by,
        );
    }
    if (type === 'put' && (kv.create === kv.mod) !== (kv.version === 1))
      this.#report('watch-is-create', progress, at, `${text} shows ${formatKeyVersion(kv)}`);
    if (previous !== undefined && before !== undefined && previous.mod < before.revision)
      this.#report(
        'watch-prev-kv',
        progress,
        at,
        `${text} shows ${formatKeyVersion(previous)} before it`,
        before.by,
      );
    const whole = type === 'put' ? kv : undefined;
    const other = known.learn({
      key: kv.key,
      revision: kv.mod,
      value: whole?.value,
      whole,
      by: `${progress.name}: ${text}`,
    });
    if (other !== undefined)
      this.#report(
        'watch-reliable',
        progress,
        at,
        `${text} differs from an earlier response`,
        other.by,
      );
  }
}

const eventText = (type: WatchedEvent['type'], kv: WatchedEvent['kv']): string =>
  `${type} ${JSON.stringify(kv.key)} of revision ${kv.mod}`;

const ALWAYS = [
  'watch-filter',
  'watch-ordered',
  'watch-unique',
  'watch-atomic',
  'watch-resumable',
  'watch-reliable',
  'watch-prev-kv',
  'watch-is-create',
] as const;
