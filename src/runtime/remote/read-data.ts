/**
 * Runs data view queries against a member of a remote cluster, which serves them from its local
 * store.
 */

import { ERRORS } from '#etcd/api/errors.ts';
import {
  VALUE_BYTES_MAX,
  type ResponseFor,
  type AuthQuery,
  type ChangesQueryResult,
  type ChangesQuery,
  type LeasesQuery,
  type RangeQueryResult,
  type RangeQuery,
  type StoredChange,
  type StoredKey,
  type WatchersQuery,
  type WatchersQueryResult,
} from '#protocol/data/data.ts';
import { baseDataResponse } from '#runtime/remote/call.ts';
import { readPermittedRange, readRangeOf, type Kv } from '#runtime/remote/read-range.ts';
import { readRevisions } from '#runtime/remote/read-revisions.ts';
import { readLeases } from '#runtime/remote/read-leases.ts';
import { readUsers } from '#runtime/remote/read-users.ts';
import type { RemoteClusterReader } from '#runtime/remote/remote-cluster.ts';
import { changedValues, storedValue } from '#protocol/data/stored-value.ts';

/** Queries that the UI can send. */
export type RemoteDataQuery = RangeQuery | ChangesQuery | LeasesQuery | WatchersQuery | AuthQuery;

const KEYS_MAX = 10_000;
const CHANGES_MAX = 100;
/** A list of more keys than this is read without values. */
const VALUES_MAX = 50;

const storedKey = (kv: Kv): StoredKey => ({
  key: kv.key,
  ...storedValue(kv.value, VALUE_BYTES_MAX),
  createRevision: kv.create_revision,
  modRevision: kv.mod_revision,
  version: kv.version,
  lease: kv.lease,
});

async function readRange(
  reader: RemoteClusterReader,
  query: RangeQuery,
): Promise<RangeQueryResult> {
  const limit = Math.min(KEYS_MAX, Math.max(1, query.limit));
  const keysOnly = query.keysOnly === true || (limit > VALUES_MAX && query.rangeEnd.length > 0);
  const { result, readable } = await readPermittedRange(reader, { ...query, limit, keysOnly });
  const common = { type: 'range' as const, compactRevision: 0, readable };
  if ('trouble' in result)
    return {
      ...common,
      revision: 0,
      count: 0,
      keys: [],
      ...baseDataResponse(query.member, result.trouble),
    };
  const keys = result.kvs.map((kv) => ({ ...storedKey(kv), isValueOmitted: keysOnly }));
  return {
    ...common,
    revision: result.header.revision,
    count: result.count,
    keys,
    ...baseDataResponse(query.member),
  };
}

/**
 * Returns a key's versions since its creation, newest first, by repeatedly reading just before the
 * last mod revision. Range requests cannot reveal history from before a deletion.
 */
async function readChanges(
  reader: RemoteClusterReader,
  query: ChangesQuery,
): Promise<ChangesQueryResult> {
  const { member, key, before, limit } = query;
  const wanted = Math.min(CHANGES_MAX, Math.max(1, limit));
  const versions: Kv[] = [];
  let revision = before === 0 ? 0 : before - 1;
  let current = 0;
  for (;;) {
    const found = await readRangeOf(reader, {
      member,
      key,
      rangeEnd: new Uint8Array(0),
      revision,
      limit: 1,
    });
    if ('trouble' in found) {
      if (found.trouble.detail.includes(ERRORS.Compacted.message)) break;
      return {
        type: 'changes',
        revision: 0,
        compactRevision: 0,
        more: false,
        changes: [],
        ...baseDataResponse(member, found.trouble),
      };
    }
    current ||= found.header.revision;
    const [kv] = found.kvs;
    if (kv === undefined) break;
    versions.push(kv);
    if (kv.version <= 1 || versions.length > wanted) break;
    revision = kv.mod_revision - 1;
  }
  const changes = versions.slice(0, wanted).map((kv, at): StoredChange => ({
    ...storedKey(kv),
    tombstone: false,
    ...changedValues(versions[at + 1]?.value, kv.value, VALUE_BYTES_MAX),
  }));
  return {
    type: 'changes',
    revision: current,
    compactRevision: 0,
    more: versions.length > wanted,
    changes,
    ...baseDataResponse(member),
  };
}

function mvccMetric(metrics: string, name: string): number {
  const at = metrics.indexOf(`\netcd_debugging_mvcc_${name} `);
  return at === -1 ? 0 : Number(/ (\S+)/.exec(metrics.slice(at))?.[1]);
}

/**
 * Reads each remote member's watcher counts from its metrics. etcd does not expose the watchers or
 * their keys.
 */
async function readWatchers(reader: RemoteClusterReader): Promise<WatchersQueryResult> {
  const counts = Array.from(await reader.metrics(), ([member, metrics]) => ({
    member,
    watchers: mvccMetric(metrics, 'watcher_total'),
    streams: mvccMetric(metrics, 'watch_stream_total'),
    slow: mvccMetric(metrics, 'slow_watcher_total'),
    pending: mvccMetric(metrics, 'pending_events_total'),
  }));
  return { type: 'watchers', watchers: [], counts, ...baseDataResponse('') };
}

export function readData(
  reader: RemoteClusterReader,
  query: RemoteDataQuery,
): Promise<ResponseFor<RemoteDataQuery>> {
  switch (query.type) {
    case 'range':
      return readRange(reader, query);
    case 'changes':
      return query.rangeEnd.length === 0
        ? readChanges(reader, query)
        : readRevisions(reader, query);
    case 'leases':
      return readLeases(reader, query);
    case 'watchers':
      return readWatchers(reader);
    case 'auth':
      return readUsers(reader, query);
  }
}
