/** Compares the events that each watcher received with the store's history. */

import { elementAt } from '#base/assert.ts';
import { isRunning } from '#base/process-status.ts';
import { keyRange } from '#etcd/mvcc/keys/byte-key.ts';
import type { KeyItem, WatchEvent, WatchObject } from '#protocol/data/objects.ts';
import { shownClientName } from '#protocol/lesson-picture.ts';
import { clusterOf, freshestOf } from '#runtime/client-panel/cluster-members.ts';
import { readWatchers } from '#runtime/data/read-watchers.ts';
import type { ReadableRun } from '#runtime/frame/readable-run.ts';
import {
  ITEMS_MAX,
  lockNameOf,
  type Knowledge,
  type KnownWatch,
} from '#runtime/objects/client-knowledge.ts';
import {
  objectClient,
  readLatestChanges,
  requestRange,
  shownItem,
  shownText,
} from '#runtime/objects/object-source.ts';

/** A restored cluster reuses revisions, so the revision alone does not identify a change. */
const isSameChange = (a: KeyItem, b: KeyItem): boolean =>
  a.revision === b.revision && a.key === b.key && a.value === b.value;

function eventsOf(watch: KnownWatch, changes: readonly KeyItem[]): readonly WatchEvent[] {
  const events = watch.events.map((event, i, all): WatchEvent => {
    const isRepeated = all.slice(0, i).some((each) => isSameChange(each, event));
    return {
      ...shownItem(event),
      state: isRepeated ? 'repeated' : event.isOld ? 'old' : 'received',
    };
  });
  for (const change of changes) {
    const isFiltered = change.value === undefined ? watch.noDelete : watch.noPut;
    if (isFiltered || change.revision < watch.from) continue;
    if (events.some((each) => isSameChange(each, change))) continue;
    const state = change.revision < watch.next ? 'missed' : 'pending';
    // Events from before a restore stay in front, whatever their revisions.
    const at = events.findIndex(
      (event) =>
        event.revision > change.revision && changes.some((each) => isSameChange(each, event)),
    );
    events.splice(at === -1 ? events.length : at, 0, { ...change, state });
  }
  return events;
}

/** Returns the watches that only their member knows about, such as those opened with curl. */
async function unrecordedWatches(
  run: ReadableRun,
  known: Knowledge,
): Promise<readonly KnownWatch[]> {
  const { watchers } = await readWatchers(run);
  // A watch whose creation is still in flight is drawn once the client knows about it.
  const isKnown = (client: string, start: string): boolean =>
    known.watches.some(
      (each) =>
        each.range.start === start && shownClientName(each.client) === shownClientName(client),
    );
  return watchers
    .map(({ client, call, watch, member, key, rangeEnd, nextRevision }): KnownWatch => ({
      client,
      call,
      id: watch,
      member: run.sim.core.slots.findIndex(({ name }) => name === member) + 1,
      range: keyRange(key, rangeEnd),
      noPut: false,
      noDelete: false,
      state: 'open',
      from: nextRevision,
      next: nextRevision,
      events: [],
    }))
    .filter(({ client, range }) => !isKnown(client, range.start));
}

export async function readWatches(
  run: ReadableRun,
  known: Knowledge,
): Promise<readonly WatchObject[]> {
  // A client that waits for a lock watches the key before its own. The lock shows that.
  const watches = [...(await unrecordedWatches(run, known)), ...known.watches].filter(({ range }) =>
    known.leases.every(({ id }) => lockNameOf(range.start, id.toString(16)) === undefined),
  );
  return Promise.all(
    watches.slice(-ITEMS_MAX).map(async (watch): Promise<WatchObject> => {
      const { range, state } = watch;
      const own = elementAt(run.sim.core.slots, watch.member - 1);
      const member = freshestOf(clusterOf(run, own));
      const changes = member ? await readLatestChanges({ run, member }, requestRange(range)) : [];
      return {
        ...objectClient(run, watch.client),
        key: `${range.start === '\0' ? '' : shownText(range.start)}${range.end === undefined ? '' : '…'}`,
        member: own.name,
        state: state === 'open' && !isRunning(own) ? 'disconnected' : state,
        nextRevision: watch.next,
        events: eventsOf(watch, changes),
      };
    }),
  );
}
