/** Answers data view queries from this tab's run. */

import { nodeId } from '#base/brand.ts';
import { responseBase, queryMember } from '#runtime/data/query-member.ts';
import { readCluster } from '#runtime/data/read-cluster.ts';
import { readChanges, readRange } from '#runtime/data/read-keys.ts';
import { readTraffic } from '#runtime/data/read-traffic.ts';
import { readWatchers } from '#runtime/data/read-watchers.ts';
import type { WatchLog } from '#runtime/data/watch-log.ts';
import { idToHex } from '#runtime/frame/actor-names.ts';
import type { ReadableRun } from '#runtime/frame/readable-run.ts';
import {
  LEASE_KEYS_MAX,
  type DataResponse,
  type DataQuery,
  type LeasesQueryResult,
  type LeasesQuery,
  type AuthQueryResult,
  type AuthQuery,
  type V2QueryResult,
  type V2Query,
} from '#protocol/data/data.ts';
import { memberTimeToSimTime } from '#sim/state/sim-member.ts';

const LEASES_MAX = 1000;

/** Reads the leases as seen by one member. Only the leader tracks their expiry. */
async function readLeases(
  run: ReadableRun,
  { member, offset = 0 }: LeasesQuery,
): Promise<LeasesQueryResult> {
  const asked = await queryMember(run, member, { type: 'leases' });
  if ('error' in asked)
    return {
      type: 'leases',
      isPrimary: false,
      leases: [],
      ...responseBase(run, member, asked.error),
    };
  const { isPrimary, leases } = asked.answer;
  return {
    type: 'leases',
    isPrimary,
    count: leases.length,
    next: offset + LEASES_MAX < leases.length ? offset + LEASES_MAX : undefined,
    leases: leases.slice(offset, offset + LEASES_MAX).map(({ id, ttl, expiresAt, keys }) => ({
      id: idToHex(nodeId(id)),
      ttl: Number(ttl),
      expiresAt: expiresAt === undefined ? undefined : memberTimeToSimTime(asked.slot, expiresAt),
      keys: keys.slice(0, LEASE_KEYS_MAX),
      keyCount: keys.length,
    })),
    ...responseBase(run, member),
  };
}

async function readAuth(run: ReadableRun, { member }: AuthQuery): Promise<AuthQueryResult> {
  const asked = await queryMember(run, member, { type: 'auth' });
  if ('error' in asked)
    return {
      type: 'auth',
      enabled: false,
      revision: 0,
      users: [],
      roles: [],
      ...responseBase(run, member, asked.error),
    };
  const { enabled, revision, users, roles } = asked.answer;
  return { type: 'auth', enabled, revision, users, roles, ...responseBase(run, member) };
}

async function readV2(run: ReadableRun, { member }: V2Query): Promise<V2QueryResult> {
  const asked = await queryMember(run, member, { type: 'v2-keys' });
  if ('error' in asked)
    return {
      type: 'v2',
      enabled: false,
      index: 0,
      more: false,
      nodes: [],
      ...responseBase(run, member, asked.error),
    };
  const { enabled, index, more, nodes } = asked.answer;
  return { type: 'v2', enabled, index, more, nodes, ...responseBase(run, member) };
}

export async function runDataQuery(
  run: ReadableRun,
  query: DataQuery,
  watchLog: WatchLog,
): Promise<DataResponse> {
  switch (query.type) {
    case 'range':
      return readRange(run, query);
    case 'changes':
      return readChanges(run, query);
    case 'watchers':
      return readWatchers(run, watchLog);
    case 'leases':
      return readLeases(run, query);
    case 'auth':
      return readAuth(run, query);
    case 'v2':
      return readV2(run, query);
    case 'cluster':
      return readCluster(run, query);
    case 'traffic':
      return readTraffic(run);
  }
}
