/**
 * Checks the watch guarantees (analysis/checker/guarantees/watch.ts) on each response as it
 * arrives, using only what clients have seen. Filter, ordered, unique, atomic, bookmarkable and
 * resumable are checked fully. Reliable, previous values and creations are checked only when the
 * change was also observed some other way.
 *
 * Sharing code with the complete checks would save little and lose precision, because the live
 * checks remember only the latest revision's keys.
 */

import type { VersionRules } from '#etcd/api/releases/version-rules.ts';
import { isInRange } from '#etcd/mvcc/keys/byte-key.ts';
import { assertDefined } from '#base/assert.ts';
import { simTime } from '#base/brand.ts';
import type { KnownChanges } from '#analysis/checker/live/known-changes.ts';
import {
  firstRevision,
  type Watch,
  type RecordedWatchResponse,
  type WatchedEvent,
} from '#analysis/checker/history/operations.ts';
import { formatKeyVersion, quotedKey, watchName } from '#analysis/checker/history/format.ts';
import type { Description } from '#analysis/checker/live/description.ts';
import type { PropertyTracker } from '#analysis/checker/report/property-tracker.ts';
import type { Property } from '#analysis/checker/report/violation.ts';
import type { ViolationMessage } from '#protocol/violation-messages.ts';

interface Progress {
  readonly name: string;
  /** Revision of the latest event. */
  last: number;
  /** The event types received for each key at that revision, concatenated. */
  readonly lastKeys: Map<string, string>;
  /** Whether the previous response was marked as a fragment. */
  isFragment: boolean;
  /** No more events may arrive at or below this revision. */
  bookmark: number;
}

/** The progress of each open watch, in the order in which the watches were passed to `save`. */
export type SavedWatchChecks = readonly (Omit<Progress, 'lastKeys'> & {
  readonly lastKeys: readonly string[];
  /** In the order of `lastKeys`. Missing in older checkpoints. */
  readonly lastTypes?: readonly string[];
})[];

/** The watch checks for one run. */
export class WatchChecks {
  readonly #tracker: PropertyTracker;
  readonly #release: VersionRules;
  readonly #progress = new WeakMap<Watch, Progress>();

  /** @param release see `WatchRules` in analysis/checker/guarantees/watch.ts */
  constructor(tracker: PropertyTracker, release: VersionRules) {
    this.#tracker = tracker;
    this.#release = release;
  }

  save(open: readonly Watch[]): SavedWatchChecks {
    return open.map((watch) => {
      const { name, last, lastKeys, isFragment, bookmark } = this.#of(watch);
      return {
        name,
        last,
        lastKeys: [...lastKeys.keys()],
        lastTypes: [...lastKeys.values()],
        isFragment,
        bookmark,
      };
    });
  }

  load(saved: SavedWatchChecks, open: readonly Watch[]): void {
    for (const [i, { name, last, lastKeys, lastTypes, isFragment, bookmark }] of saved.entries())
      this.#progress.set(assertDefined(open[i], 'a saved watch'), {
        name,
        last,
        lastKeys: new Map(lastKeys.map((key, k) => [key, lastTypes?.[k] ?? ''])),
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
      this.#tracker.checked('watch-bookmarkable', at);
      if (!this.#release.progressIsImmediate)
        progress.bookmark = Math.max(progress.bookmark, revision);
      return;
    }
    if (!progress.isFragment && events[0]?.kv.mod === progress.last)
      this.#report('watch-atomic', progress, at, {
        kind: 'revisionSplit',
        values: { revision: progress.last },
      });
    const superseded = supersededEvents(events);
    const unfinished = fragment ? events.at(-1)?.kv.mod : undefined;
    for (const event of events) {
      const mayBeFilteredNext = event.type === 'put' ? watch.noDelete : watch.noPut;
      const isPartial = mayBeFilteredNext || superseded.has(event) || event.kv.mod === unfinished;
      this.#checkEvent(watch, progress, event, at, known, isPartial);
    }
    for (const property of ALWAYS) this.#tracker.checked(property, at);
    progress.isFragment = fragment;
  }

  #of(watch: Watch): Progress {
    const known = this.#progress.get(watch);
    if (known !== undefined) return known;
    const fresh: Progress = {
      name: watchName(watch),
      last: 0,
      lastKeys: new Map(),
      isFragment: false,
      bookmark: 0,
    };
    this.#progress.set(watch, fresh);
    return fresh;
  }

  #report(
    property: Property,
    { name }: Progress,
    at: number,
    message: ViolationMessage,
    ...events: readonly Description[]
  ): void {
    this.#tracker.violated({
      property,
      members: [name],
      index: 0,
      at: simTime(at),
      message,
      events: events.map(String),
    });
  }

  #checkEvent(
    watch: Watch,
    progress: Progress,
    event: WatchedEvent,
    at: number,
    known: KnownChanges,
    isPartial: boolean,
  ): void {
    const { kv, type } = event;
    const seen = eventValues(type, kv);
    if (!isInRange(kv.key, watch.range))
      this.#report('watch-filter', progress, at, { kind: 'eventOutsideRange', values: seen });
    if (type === 'put' ? watch.noPut : watch.noDelete)
      this.#report('watch-filter', progress, at, { kind: 'eventFiltered', values: seen });
    if (kv.mod < progress.last)
      this.#report('watch-ordered', progress, at, {
        kind: 'eventOutOfOrder',
        values: { ...seen, last: progress.last },
      });
    const earlier = kv.mod === progress.last ? progress.lastKeys.get(kv.key) : undefined;
    const types = earlier === undefined ? type : earlier + type;
    if (earlier !== undefined && !(watch.noPut ? MOST_DELETES : MOST_CHANGES).includes(types))
      this.#report('watch-unique', progress, at, { kind: 'eventRepeated', values: seen });
    if (kv.mod < firstRevision(watch))
      this.#report('watch-resumable', progress, at, { kind: 'eventBeforeStart', values: seen });
    if (kv.mod <= progress.bookmark)
      this.#report('watch-bookmarkable', progress, at, {
        kind: 'eventAfterProgress',
        values: { ...seen, bookmark: progress.bookmark },
      });
    this.#checkContent(watch, progress, event, at, known, isPartial);
    if (kv.mod > progress.last) {
      progress.last = kv.mod;
      progress.lastKeys.clear();
    }
    progress.lastKeys.set(kv.key, types);
  }

  #checkContent(
    watch: Watch,
    progress: Progress,
    { kv, type, previous }: WatchedEvent,
    at: number,
    known: KnownChanges,
    isPartial: boolean,
  ): void {
    const seen = eventValues(type, kv);
    const before = known.lastAt(kv.key, kv.mod - 1);
    // A watch delivers every change to a key, so a known change after the last delivered revision
    // was skipped.
    if (
      before !== undefined &&
      before.revision > progress.last &&
      before.revision >= firstRevision(watch)
    ) {
      const isWanted = before.value === undefined ? !watch.noDelete : !watch.noPut;
      // See `mayBeCompacted` in analysis/checker/guarantees/watch.ts.
      const isForgotten =
        before.isPartial === true ||
        (!this.#release.keepsCompactedTombstones && before.value === undefined);
      if (isWanted && !isForgotten)
        this.#report(
          'watch-reliable',
          progress,
          at,
          { kind: 'eventSkipped', values: { skipped: before.revision, ...seen } },
          before.by,
        );
    }
    if (type === 'put' && (kv.create === kv.mod) !== (kv.version === 1))
      this.#report('watch-is-create', progress, at, {
        kind: 'wrongVersion',
        values: { ...seen, value: formatKeyVersion(kv) },
      });
    if (previous !== undefined && before !== undefined && previous.mod < before.revision)
      this.#report(
        'watch-prev-kv',
        progress,
        at,
        { kind: 'wrongPreviousValue', values: { ...seen, value: formatKeyVersion(previous) } },
        before.by,
      );
    const whole = type === 'put' ? kv : undefined;
    const change = {
      key: kv.key,
      revision: kv.mod,
      value: whole?.value,
      whole,
      isPartial: isPartial || undefined,
      by: `${progress.name}: ${type} ${seen.key} of revision ${kv.mod}`,
    };
    const other = known.learn(change, kv.isShortened);
    if (other !== undefined)
      this.#report(
        'watch-reliable',
        progress,
        at,
        { kind: 'eventDiffers', values: seen },
        other.by,
      );
  }
}

/** The most that one revision can do to a key, and the part that a watcher without puts sees. */
const MOST_CHANGES = ['delete', 'put', 'delete'].join('');
const MOST_DELETES = ['delete', 'delete'].join('');

/** Returns the events that are followed by another for the same key and revision. */
function supersededEvents(events: readonly WatchedEvent[]): ReadonlySet<WatchedEvent> {
  if (events.length === 1) return NO_EVENTS;
  const superseded = new Set<WatchedEvent>();
  const latest = new Map<string, WatchedEvent>();
  for (const event of events) {
    const before = latest.get(event.kv.key);
    if (before?.kv.mod === event.kv.mod) superseded.add(before);
    latest.set(event.kv.key, event);
  }
  return superseded;
}

const NO_EVENTS: ReadonlySet<WatchedEvent> = new Set();

const eventValues = (type: WatchedEvent['type'], kv: WatchedEvent['kv']) => ({
  type,
  key: quotedKey(kv.key),
  revision: kv.mod,
});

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
