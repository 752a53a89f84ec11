/** Compares the events that each watcher received with the store's history. */

import { elementAt } from '#base/assert.ts';
import { isRunning } from '#base/process-status.ts';
import { isRuleDisabled } from '#etcd/server/contract/broken-rules.ts';
import { isInRange, keyRange } from '#etcd/mvcc/keys/byte-key.ts';
import type { WatcherView } from '#protocol/data/data.ts';
import type { KeyItem, WatchEvent, WatchObject } from '#protocol/data/objects.ts';
import { shownClientName } from '#protocol/lesson-picture.ts';
import { readWatchers } from '#runtime/data/read-watchers.ts';
import type { ReadableRun } from '#runtime/frame/readable-run.ts';
import {
  ITEMS_MAX,
  lockNameOf,
  storeOf,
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
import { clusterOf, freshestOf } from '#sim/state/cluster-members.ts';
import type { SimMember } from '#sim/state/sim-member.ts';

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

/** Returns the deletions that a watch may still request, although the store no longer has them. */
function erasedDeletions(
  { deletions = [] }: Knowledge,
  { range }: KnownWatch,
  member: SimMember,
  changes: readonly KeyItem[],
): readonly KeyItem[] {
  // A full list may have omitted them.
  if (changes.length >= ITEMS_MAX) return [];
  return deletions
    .filter(
      ({ store, revision }) =>
        store === storeOf(member) && revision === member.status?.compactRevision,
    )
    .filter(({ key }) => isInRange(key, range))
    .map(shownItem)
    .filter((deletion) => !changes.some((each) => isSameChange(each, deletion)));
}

/** Returns how a broken rule has changed the watch's start revision. */
function startFault(
  { client, call, id, events, requested: revision = 0 }: KnownWatch,
  { config }: SimMember,
  watchers: readonly WatcherView[],
): WatchObject['fault'] {
  if (revision <= 0) return undefined;
  if (isRuleDisabled(config, 'watch-resume')) return { type: 'late', revision };
  if (!isRuleDisabled(config, 'watch-back-in-time')) return undefined;
  const served = watchers.find(
    (each) => each.client === client && each.call === call && each.watch === id,
  );
  const isRewound =
    (served?.nextRevision ?? revision) < revision || events.some(({ isOld }) => isOld);
  return isRewound ? { type: 'rewound', revision } : undefined;
}

/** Returns the watches that only their member knows about, as after loading a run file. */
function unrecordedWatches(
  run: ReadableRun,
  known: Knowledge,
  watchers: readonly WatcherView[],
): readonly KnownWatch[] {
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
  const { watchers } = await readWatchers(run);
  // A client that waits for a lock watches the key before its own. The lock shows that.
  const watches = [...unrecordedWatches(run, known, watchers), ...known.watches].filter(
    ({ range }) =>
      known.leases.every(({ id }) => lockNameOf(range.start, id.toString(16)) === undefined),
  );
  return Promise.all(
    watches.slice(-ITEMS_MAX).map(async (watch): Promise<WatchObject> => {
      const { range, state } = watch;
      const own = elementAt(run.sim.core.slots, watch.member - 1);
      const member = freshestOf(clusterOf(run.sim.core, own));
      const changes = member ? await readLatestChanges({ run, member }, requestRange(range)) : [];
      const erased = member ? erasedDeletions(known, watch, member, changes) : [];
      const events = eventsOf(watch, [...erased, ...changes]);
      const lost = events.find(
        (event) =>
          event.state === 'missed' &&
          event.revision === watch.requested &&
          erased.some((each) => isSameChange(each, event)),
      );
      return {
        ...objectClient(run, watch.client),
        key: `${range.start === '\0' ? '' : shownText(range.start)}${range.end === undefined ? '' : '…'}`,
        member: own.name,
        state: state === 'open' && !isRunning(own) ? 'disconnected' : state,
        nextRevision: watch.next,
        events,
        fault:
          startFault(watch, own, watchers) ?? (lost && { type: 'erased', revision: lost.revision }),
      };
    }),
  );
}
