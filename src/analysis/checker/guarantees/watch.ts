/**
 * Checks the nine watch guarantees (etcd's API guarantees W1 to W6, as stated by its robustness
 * tests): filter, ordered, unique, atomic, bookmarkable, resumable, reliable, previous values and
 * creations. The last five are checked against the change log. There is no guarantee about event
 * latency.
 *
 * The checks allow these behaviors of real etcd: the two bugs of 3.4.23 described below, a
 * compaction that keeps only the last of a key's changes in one revision, and an answer to a
 * progress request that follows the creation of a later watcher. They do report that, before 3.6, a
 * watch from revision -1 makes other watchers lose old events.
 */

import { simTime } from '#base/brand.ts';
import type { CompactionBound } from '#analysis/checker/guarantees/rejections.ts';
import type { VersionRules } from '#etcd/api/releases/version-rules.ts';
import { isInRange } from '#etcd/mvcc/keys/byte-key.ts';
import {
  firstRevision,
  type Watch,
  type RecordedWatchResponse,
  type WatchedEvent,
} from '#analysis/checker/history/operations.ts';
import { formatKeyVersion, quotedKey, watchName } from '#analysis/checker/history/format.ts';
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
  /** The change that the event reports, or undefined if there was none. */
  readonly change: KeyChange | undefined;
  readonly isRepeated: boolean;
}

type Report = (property: Property, at: number, detail: string, events?: readonly string[]) => void;

/** Checks one watcher. */
export function checkWatch(
  watch: Watch,
  replay: ChangeLog,
  rules: WatchRules,
): readonly Violation[] {
  const violations: Violation[] = [];
  const name = watchName(watch);
  const report: Report = (property, at, detail, events = []) =>
    void violations.push({ property, members: [name], index: 0, at: simTime(at), detail, events });
  const delivered = matchEvents(watch, replay, rules);
  checkFilter(watch, delivered, report);
  checkOrdered(delivered, report);
  checkUnique(delivered, report);
  checkAtomic(watch.answers, report);
  if (!rules.release.progressIsImmediate) checkBookmarks(watch, replay, rules, report);
  checkComplete(watch, delivered, replay, rules, report);
  for (const one of delivered) checkContent(watch, one, replay, rules, report);
  return violations;
}

/** Pairs each event with its change. A revision can change one key several times. */
function matchEvents(
  { answers }: Watch,
  replay: ChangeLog,
  rules: WatchRules,
): readonly Delivered[] {
  const counts = new Map<string, number>();
  return answers.flatMap(({ at, events, fragment }) =>
    events.map((event) => {
      const { type, kv } = event;
      const id = `${type} ${kv.mod} ${kv.key}`;
      const earlier = counts.get(id) ?? 0;
      counts.set(id, earlier + 1);
      const alike = (replay.step(kv.mod)?.changes ?? []).filter(
        ({ key, after }) => key === kv.key && (after === undefined) === (type === 'delete'),
      );
      // If only one of a key's two deletes comes, a compaction may have removed the first.
      const isSurvivor =
        alike.length > 1 &&
        !fragment &&
        rules.compactedBefore(at) >= kv.mod &&
        !events.some((one) => one !== event && one.kv.mod === kv.mod && one.kv.key === kv.key);
      const change = (isSurvivor ? undefined : alike[earlier]) ?? alike.at(-1);
      return { event, at, change, isRepeated: earlier >= Math.max(1, alike.length) };
    }),
  );
}

const eventText = ({ type, kv }: WatchedEvent): string =>
  `${type} ${quotedKey(kv.key)} of revision ${kv.mod}`;

function checkFilter(watch: Watch, delivered: readonly Delivered[], report: Report): void {
  for (const { event, at } of delivered) {
    if (!isInRange(event.kv.key, watch.range))
      report('watch-filter', at, `${eventText(event)} is outside the watched range`);
    if (event.type === 'put' ? watch.noPut : watch.noDelete)
      report('watch-filter', at, `${eventText(event)} was filtered out`);
  }
}

function checkOrdered(delivered: readonly Delivered[], report: Report): void {
  for (const [i, { event, at, change }] of delivered.entries()) {
    const before = delivered[i - 1];
    if (before !== undefined && before.event.kv.mod > event.kv.mod)
      report('watch-ordered', at, `${eventText(event)} came after revision ${before.event.kv.mod}`);
    else if (
      change &&
      before?.change?.revision === change.revision &&
      before.change.sub > change.sub
    )
      report('watch-ordered', at, `${eventText(event)} came after ${eventText(before.event)}`);
  }
}

function checkUnique(delivered: readonly Delivered[], report: Report): void {
  for (const { event, at, isRepeated } of delivered)
    if (isRepeated) report('watch-unique', at, `${eventText(event)} came twice`);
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

/**
 * Returns whether a compaction at the change's own revision may have removed it. Only the last
 * change of each key survives that, and in 3.4.23 only if it is a put.
 */
function mayBeCompacted(
  { key, revision, sub, after }: KeyChange,
  at: number,
  replay: ChangeLog,
  rules: WatchRules,
): boolean {
  if (rules.compactedBefore(at) < revision) return false;
  if (after === undefined && !rules.release.keepsCompactedTombstones) return true;
  return replay.step(revision)?.changes.some((one) => one.key === key && one.sub > sub) === true;
}

/** Returns the changes that pass the watcher's filters. */
const wantedBy = (watch: Watch, changes: readonly KeyChange[]): readonly KeyChange[] =>
  changes.filter(({ after }) => (after === undefined ? !watch.noDelete : !watch.noPut));

/**
 * Checks that after a progress notification for revision R, all events up to R have been delivered
 * and no more arrive.
 */
function checkBookmarks(watch: Watch, replay: ChangeLog, rules: WatchRules, report: Report): void {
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
    const missing = wantedBy(watch, replay.changes(watch.range, delivered + 1, revision)).find(
      (change) => !mayBeCompacted(change, at, replay, rules),
    );
    if (missing !== undefined)
      report(
        'watch-bookmarkable',
        at,
        `a progress notification for revision ${revision} came before ${quotedKey(missing.key)} of revision ${missing.revision}`,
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
  const got = new Set(delivered.map(({ change }) => change));
  // The stream may have ended between two fragments of a revision.
  const isCutShort = watch.answers.at(-1)?.fragment === true;
  let isFirst = true;
  for (const change of wantedBy(
    watch,
    replay.changes(watch.range, firstRevision(watch), last.event.kv.mod),
  )) {
    if (isCutShort && change === last.change) return;
    if (got.has(change)) {
      isFirst = false;
      continue;
    }
    if (mayBeCompacted(change, last.at, replay, rules)) continue;
    const what = `${change.after === undefined ? 'delete' : 'put'} ${quotedKey(change.key)} of revision ${change.revision} never came`;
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
  { event, at, change }: Delivered,
  replay: ChangeLog,
  rules: WatchRules,
  report: Report,
): void {
  const { kv, type, previous } = event;
  if (kv.mod < firstRevision(watch))
    report('watch-resumable', at, `${eventText(event)} precedes the start revision`);
  if (change === undefined) {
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
  // etcd reads the previous value from the preceding revision, even for a key's second change.
  const wanted = watch.prevKv && change.before ? replay.at(kv.key, kv.mod - 1) : undefined;
  // A compacted previous value can no longer be returned.
  const isGone = previous === undefined && rules.compactedBefore(at) >= kv.mod - 1;
  if (!isSameVersion(previous, wanted) && !isGone)
    report(
      'watch-prev-kv',
      at,
      `${eventText(event)} has previous value ${formatKeyVersion(previous)}, expected ${formatKeyVersion(wanted)}`,
    );
}
