/**
 * Checks the nine watch guarantees (etcd's API guarantees W1 to W6, as stated by its robustness
 * tests): filter, ordered, unique, atomic, bookmarkable, resumable, reliable, previous values and
 * creations. The last five are checked against the change log. There is no guarantee about event
 * latency.
 */

import { simTime } from '#base/brand.ts';
import type { CompactionBound } from '#analysis/checker/guarantees/rejections.ts';
import type { VersionRules } from '#etcd/api/releases/version-rules.ts';
import { isInRange } from '#etcd/mvcc/keys/byte-key.ts';
import type {
  Watch,
  RecordedWatchResponse,
  WatchedEvent,
} from '#analysis/checker/history/operations.ts';
import { formatKeyRange, formatKeyVersion } from '#analysis/checker/history/format.ts';
import {
  isSameVersion,
  type KeyChange,
  type ChangeLog,
} from '#analysis/checker/history/change-log.ts';
import type { Property, Violation } from '#analysis/checker/report/violation.ts';

/** Release differences and facts that a history cannot establish. */
export interface WatchRules {
  /**
   * 3.4.23 has two known bugs, both fixed in 3.5. It responds to a progress request immediately,
   * even for an unsynced watcher, and it loses a deletion at exactly the compacted revision.
   */
  readonly release: VersionRules;
  readonly compactedBefore: CompactionBound;
}

interface Delivered {
  readonly event: WatchedEvent;
  readonly at: number;
}

type Report = (property: Property, at: number, detail: string, events?: readonly string[]) => void;

/** Checks one watcher. */
export function checkWatch(
  watch: Watch,
  replay: ChangeLog,
  rules: WatchRules,
): readonly Violation[] {
  const violations: Violation[] = [];
  const name = `${watch.client}#${watch.call} watch ${watch.id} of ${formatKeyRange(watch.range)} from ${watch.startRevision}`;
  const report: Report = (property, at, detail, events = []) =>
    void violations.push({ property, members: [name], index: 0, at: simTime(at), detail, events });
  const delivered = watch.answers.flatMap(({ at, events }): readonly Delivered[] =>
    events.map((event) => ({ event, at })),
  );
  checkFilter(watch, delivered, report);
  checkOrdered(delivered, report);
  checkUnique(delivered, report);
  checkAtomic(watch.answers, report);
  if (!rules.release.progressIsImmediate) checkBookmarks(watch, replay, report);
  checkComplete(watch, delivered, replay, rules, report);
  for (const one of delivered) checkContent(watch, one, replay, rules, report);
  return violations;
}

const eventText = ({ type, kv }: WatchedEvent): string =>
  `${type} ${JSON.stringify(kv.key)} of revision ${kv.mod}`;

function checkFilter(watch: Watch, delivered: readonly Delivered[], report: Report): void {
  for (const { event, at } of delivered) {
    if (!isInRange(event.kv.key, watch.range))
      report('watch-filter', at, `${eventText(event)} is outside the watched range`);
    if (event.type === 'put' ? watch.noPut : watch.noDelete)
      report('watch-filter', at, `${eventText(event)} was filtered out`);
  }
}

function checkOrdered(delivered: readonly Delivered[], report: Report): void {
  for (const [i, { event, at }] of delivered.entries()) {
    const before = delivered[i - 1];
    if (before !== undefined && before.event.kv.mod > event.kv.mod)
      report('watch-ordered', at, `${eventText(event)} came after revision ${before.event.kv.mod}`);
  }
}

function checkUnique(delivered: readonly Delivered[], report: Report): void {
  const seen = new Set<string>();
  for (const { event, at } of delivered) {
    const id = `${event.kv.mod} ${event.kv.key}`;
    if (seen.has(id)) report('watch-unique', at, `${eventText(event)} came twice`);
    seen.add(id);
  }
}

function checkAtomic(answers: readonly RecordedWatchResponse[], report: Report): void {
  let open: RecordedWatchResponse | undefined;
  for (const answer of answers) {
    if (answer.events.length === 0) continue;
    const last = open?.events.at(-1)?.kv.mod;
    if (open !== undefined && !open.fragment && last === answer.events[0]?.kv.mod)
      report('watch-atomic', answer.at, `revision ${last ?? 0} was split across two responses`);
    open = answer;
  }
}

/** Returns the first revision that a watcher should receive. */
const firstRevision = ({ startRevision, createdRevision }: Watch): number =>
  startRevision > 0 ? startRevision : createdRevision + 1;

/** Returns the changes that pass the watcher's filters. */
const wantedBy = (watch: Watch, changes: readonly KeyChange[]): readonly KeyChange[] =>
  changes.filter(({ after }) => (after === undefined ? !watch.noDelete : !watch.noPut));

/**
 * Checks that after a progress notification for revision R, all events up to R have been delivered
 * and no more arrive.
 */
function checkBookmarks(watch: Watch, replay: ChangeLog, report: Report): void {
  let bookmark = 0;
  let delivered = firstRevision(watch) - 1;
  for (const { at, revision, events } of watch.answers) {
    for (const event of events) {
      delivered = Math.max(delivered, event.kv.mod);
      if (event.kv.mod <= bookmark)
        report(
          'watch-bookmarkable',
          at,
          `${eventText(event)} came after a progress notification for revision ${bookmark}`,
        );
    }
    if (events.length > 0) continue;
    bookmark = Math.max(bookmark, revision);
    const [missing] = wantedBy(watch, replay.changes(watch.range, delivered + 1, revision));
    if (missing !== undefined)
      report(
        'watch-bookmarkable',
        at,
        `a progress notification for revision ${revision} came before ${JSON.stringify(missing.key)} of revision ${missing.revision}`,
      );
  }
}

/**
 * Checks that no event is missing between the first requested revision and the last delivered one.
 */
function checkComplete(
  watch: Watch,
  delivered: readonly Delivered[],
  replay: ChangeLog,
  rules: WatchRules,
  report: Report,
): void {
  const last = delivered.at(-1);
  if (last === undefined) return;
  const got = new Set(delivered.map(({ event }) => `${event.kv.mod} ${event.kv.key}`));
  let isFirst = true;
  for (const change of wantedBy(
    watch,
    replay.changes(watch.range, firstRevision(watch), last.event.kv.mod),
  )) {
    if (got.has(`${change.revision} ${change.key}`)) {
      isFirst = false;
      continue;
    }
    if (
      !rules.release.keepsCompactedTombstones &&
      change.after === undefined &&
      rules.compactedBefore(last.at) >= change.revision
    )
      continue;
    const what = `${change.after === undefined ? 'delete' : 'put'} ${JSON.stringify(change.key)} of revision ${change.revision} never came`;
    report(
      isFirst ? 'watch-resumable' : 'watch-reliable',
      last.at,
      `${what}, though revision ${last.event.kv.mod} did`,
    );
    return;
  }
}

function checkContent(
  watch: Watch,
  { event, at }: Delivered,
  replay: ChangeLog,
  rules: WatchRules,
  report: Report,
): void {
  const { kv, type, previous } = event;
  const change = replay.step(kv.mod)?.changes.find(({ key }) => key === kv.key);
  if (kv.mod < firstRevision(watch))
    report('watch-resumable', at, `${eventText(event)} precedes the start revision`);
  if (change === undefined || (type === 'delete') !== (change.after === undefined)) {
    report('watch-reliable', at, `${eventText(event)} did not happen`);
    return;
  }
  if (type === 'put' && !isSameVersion(kv, change.after))
    report(
      'watch-reliable',
      at,
      `${eventText(event)} shows ${formatKeyVersion(kv)}, not ${formatKeyVersion(change.after)}`,
    );
  if (type === 'put' && (kv.create === kv.mod) !== (change.before === undefined))
    report(
      'watch-is-create',
      at,
      `${eventText(event)} says ${kv.create === kv.mod ? 'created' : 'changed'}; before it was ${formatKeyVersion(change.before)}`,
    );
  const wanted = watch.prevKv ? change.before : undefined;
  // A compacted previous value can no longer be returned.
  const isGone = previous === undefined && rules.compactedBefore(at) >= kv.mod - 1;
  if (!isSameVersion(previous, wanted) && !isGone)
    report(
      'watch-prev-kv',
      at,
      `${eventText(event)} has previous value ${formatKeyVersion(previous)}, expected ${formatKeyVersion(wanted)}`,
    );
}
