/** Answers the `objects` query, from the members' state and the clients' knowledge. */

import { EMPTY_BYTES, utf8 } from '#base/bytes.ts';
import { decodeSnapshotFile } from '#etcd/server/snapshot/read-file.ts';
import { prefixRange } from '#protocol/data/key-range.ts';
import type { DataCopy, ObjectChoice, ObjectView } from '#protocol/data/objects.ts';
import { shownClientName } from '#protocol/lesson-picture.ts';
import { readCluster } from '#runtime/data/read-cluster.ts';
import { isGone } from '#runtime/frame/membership.ts';
import type { ReadableRun } from '#runtime/frame/readable-run.ts';
import { ITEMS_MAX, type Knowledge } from '#runtime/objects/client-knowledge.ts';
import {
  readKeySet,
  readLatestChanges,
  requestRange,
  shownItem,
  storedItem,
  type ObjectSource,
} from '#runtime/objects/object-source.ts';
import { readLeaseObjects, readLocks } from '#runtime/objects/read-locks-and-leases.ts';
import { readWatches } from '#runtime/objects/read-watches.ts';
import type { Files } from '#sim/state/files.ts';
import { fileReaderConfig } from '#sim/state/releases.ts';
import {
  directoryOf,
  isDataDirInitialized,
  isLoaded,
  type SimMember,
} from '#sim/state/sim-member.ts';

const ALL_KEYS = prefixRange(EMPTY_BYTES);

/** Returns the newest leader, which alone counts leases down, or else the freshest member. */
function sourceMember(run: ReadableRun): SimMember | undefined {
  const running = run.sim.core.slots.filter(isLoaded);
  // A leader that has been replaced without knowing it has old data.
  const isOvertaken = (term: number, applied: number): boolean =>
    running.some(({ status }) => status && status.term > term && status.applied > applied);
  const ledTerm = ({ status }: SimMember): number =>
    status?.role === 'leader' && !isOvertaken(status.term, status.applied) ? status.term : 0;
  return running.toSorted(
    (a, b) => ledTerm(b) - ledTerm(a) || (b.status?.applied ?? 0) - (a.status?.applied ?? 0),
  )[0];
}

/** Decoding a database is too slow to repeat for every query. */
const DECODED = new WeakMap<Files, { changes: number; copies: readonly DataCopy[] }>();

function snapshotFiles({ sim: { core } }: ReadableRun): readonly DataCopy[] {
  const cached = DECODED.get(core.files);
  if (cached?.changes === core.files.changes) return cached.copies;
  const copies = core.files.save().flatMap(([path, data]): readonly DataCopy[] => {
    const file = data && decodeSnapshotFile(data, fileReaderConfig(core));
    if (file?.type !== 'snapshot') return [];
    const { kv } = file.machine;
    const read = kv.range({ ...ALL_KEYS, limit: ITEMS_MAX });
    if (read.type !== 'range') return [];
    const content = {
      revision: kv.currentRevision,
      items: read.kvs.map(storedItem),
      hasMore: read.count > ITEMS_MAX,
    };
    return [{ kind: 'file', name: path.slice(path.lastIndexOf('/') + 1), content }];
  });
  DECODED.set(core.files, { changes: core.files.changes, copies });
  return copies;
}

async function readBackups(run: ReadableRun, { writes }: Knowledge): Promise<ObjectView> {
  const members = run.sim.core.slots.map(async (member): Promise<DataCopy> => {
    const keys = isLoaded(member) ? await readKeySet({ run, member }, ALL_KEYS) : undefined;
    // A restored directory moves to the member's disk only when the member starts.
    const restored = run.sim.core.files.do({ type: 'list', path: directoryOf(member) });
    const hasData =
      isDataDirInitialized(member) || (restored.type === 'names' && restored.entries.length > 0);
    const stopped = isGone(member, run.sim.core.slots) ? 'removed' : 'down';
    const content = keys ?? (hasData ? stopped : 'wiped');
    return { kind: 'member', name: member.name, content };
  });
  return {
    type: 'backups',
    acknowledged: [...new Map(writes.map((write) => [write.key, shownItem(write)])).values()],
    copies: [...(await Promise.all(members)), ...snapshotFiles(run)],
  };
}

async function readCache(run: ReadableRun, known: Knowledge, client: string): Promise<ObjectView> {
  const member = sourceMember(run);
  const own = known.caches.findLast((each) => shownClientName(each.client) === client);
  return {
    type: 'cache',
    client,
    cache: own && { revision: own.revision, items: own.items.map(shownItem), hasMore: false },
    store: member && (await readKeySet({ run, member }, own ? requestRange(own.range) : ALL_KEYS)),
  };
}

async function readQuota({ run, member }: ObjectSource): Promise<ObjectView> {
  const { rows } = await readCluster(run, { type: 'cluster', member: member.name });
  const databases = rows
    // A stopped process outside the cluster has no database that counts toward the quota.
    .filter(({ name, isMember, status }) => name !== '' && (isMember || status !== undefined))
    .map(({ name, alarms, status }) => ({
      member: name,
      alarms,
      size: status && { file: status.dbSize, inUse: status.dbSizeInUse, quota: status.quota ?? -1 },
      isDefragmenting: status?.busyUntil !== undefined,
    }));
  return { type: 'quota', databases };
}

async function readHolder(source: ObjectSource, key: string): Promise<ObjectView> {
  const updates = await readLatestChanges(source, { key: utf8(key), rangeEnd: EMPTY_BYTES });
  const write = source.known.writes.findLast(
    ({ revision }) => revision === updates.at(-1)?.revision,
  );
  return { type: 'holder', key, updates, changedAt: write?.at };
}

async function readObject(
  run: ReadableRun,
  known: Knowledge,
  source: ObjectSource | undefined,
  { type, argument }: ObjectChoice,
): Promise<ObjectView> {
  const unavailable = { type: 'unavailable', of: type } as const;
  switch (type) {
    case 'backups':
      return readBackups(run, known);
    case 'cache':
      return readCache(run, known, argument);
    case 'watches': {
      const compactRevision = source?.member.status?.compactRevision ?? 0;
      return { type, watches: await readWatches(run, known), compactRevision };
    }
    case 'locks':
      return source ? { type, locks: await readLocks(source) } : unavailable;
    case 'leases':
      return source ? { type, leases: await readLeaseObjects(source) } : unavailable;
    case 'quota':
      return source ? readQuota(source) : unavailable;
    case 'holder':
      return source ? readHolder(source, argument) : unavailable;
    case 'store': {
      const store = source && (await readKeySet(source, prefixRange(utf8(argument))));
      return store ? { type, prefix: argument, store } : unavailable;
    }
  }
}

export function readObjects(
  run: ReadableRun,
  known: Knowledge,
  choices: readonly ObjectChoice[],
): Promise<readonly ObjectView[]> {
  const member = sourceMember(run);
  const source = member && { run, known, member };
  return Promise.all(choices.map((choice) => readObject(run, known, source, choice)));
}
