/**
 * One page of the leases of a real cluster, with their remaining TTL and their keys. etcd cannot
 * page through leases or the keys of a lease, so a long list is read once and kept until the user
 * refreshes it.
 */

import { MICROS_PER_SECOND } from '#base/brand.ts';
import { LeaseService } from '#etcd/api/rpc.ts';
import {
  LEASE_KEYS_MAX,
  type LeaseRow,
  type LeasesQueryResult,
  type LeasesQuery,
} from '#protocol/data/data.ts';
import { baseDataResponse, callMember } from '#runtime/remote/call.ts';
import { isDenied, type Failed } from '#runtime/remote/readable-ranges.ts';
import type { RemoteClusterReader } from '#runtime/remote/remote-cluster.ts';

/** Each lease takes one request. */
const PAGE = 50;
/** A list of more leases than this is kept. */
const RELISTED_MAX = 1000;

type LeaseKeys = Pick<LeaseRow, 'keys' | 'keyCount'>;

/** Mutable. */
interface LongLists {
  readonly asked: number | undefined;
  ids: readonly bigint[] | undefined;
  readonly keys: Map<bigint, LeaseKeys>;
}

const cache = new WeakMap<RemoteClusterReader, LongLists>();

function longLists(reader: RemoteClusterReader, asked: number | undefined): LongLists {
  const known = cache.get(reader);
  if (known !== undefined && (asked === undefined || asked === known.asked)) return known;
  const lists: LongLists = { asked, ids: undefined, keys: new Map() };
  cache.set(reader, lists);
  return lists;
}

async function readLease(
  reader: RemoteClusterReader,
  member: string,
  ID: bigint,
  lists: LongLists,
): Promise<readonly LeaseRow[] | Failed> {
  let known = lists.keys.get(ID);
  let response = await callMember(reader, member, LeaseService.LeaseTimeToLive, {
    ID,
    keys: known === undefined,
  });
  if (
    known === undefined &&
    'trouble' in response &&
    (isDenied(response) || response.trouble.kind === 'too-large')
  ) {
    known = { keys: [], keyCount: undefined };
    lists.keys.set(ID, known);
    response = await callMember(reader, member, LeaseService.LeaseTimeToLive, { ID });
  }
  if ('trouble' in response) return response;
  // A negative TTL means that the lease has expired in the meantime.
  if (response.answer.TTL < 0n) return [];
  const { TTL, grantedTTL, keys } = response.answer;
  // Copies, so that the cache does not retain the whole response.
  known ??= {
    keys: keys.slice(0, LEASE_KEYS_MAX).map((key) => Uint8Array.from(key)),
    keyCount: keys.length,
  };
  if (keys.length > LEASE_KEYS_MAX) lists.keys.set(ID, known);
  return [
    {
      id: BigInt.asUintN(64, ID).toString(16),
      ttl: Number(grantedTTL),
      expiresAt: Number(TTL) * MICROS_PER_SECOND,
      ...known,
    },
  ];
}

/** `expiresAt` is relative. The UI adds its own clock. */
export async function readLeases(
  reader: RemoteClusterReader,
  { member, offset = 0, asked }: LeasesQuery,
): Promise<LeasesQueryResult> {
  const lists = longLists(reader, asked);
  let { ids } = lists;
  if (ids === undefined) {
    const found = await callMember(reader, member, LeaseService.LeaseLeases);
    if ('trouble' in found)
      return {
        type: 'leases',
        isPrimary: false,
        leases: [],
        ...baseDataResponse(member, found.trouble),
      };
    // etcd orders them by expiry, which changes with every renewal.
    ids = found.answer.leases.map(({ ID }) => ID).toSorted((a, b) => (a < b ? -1 : 1));
    if (ids.length > RELISTED_MAX) lists.ids = ids;
  }
  const page = ids.slice(offset, offset + PAGE);
  const rows = await Promise.all(page.map((id) => readLease(reader, member, id, lists)));
  return {
    type: 'leases',
    isPrimary: false,
    leases: rows.flatMap((row) => ('trouble' in row ? [] : row)),
    count: ids.length,
    next: offset + PAGE < ids.length ? offset + PAGE : undefined,
    isCached: lists.ids !== undefined || page.some((id) => lists.keys.has(id)),
    // Reading a TTL needs a leader.
    ...baseDataResponse(member, rows.find((row) => 'trouble' in row)?.trouble),
  };
}
