/** The leases of a real cluster, with their remaining TTL and their keys. */

import { LeaseService } from '#api/rpc.ts';
import type { LeaseRow, LeasesAnswer, LeasesQuery } from '#view/data/data.ts';
import { answered, callMember, firstTrouble } from '#real/call.ts';
import type { RealClusterReader } from '#real/real-cluster.ts';

/** Each lease takes one request. */
const LEASES_MAX = 50;
const KEYS_MAX = 50;
const MICROS = 1_000_000;

/** `expiresAt` is relative; the page adds its own clock. */
export async function readLeases(reader: RealClusterReader, { member }: LeasesQuery): Promise<LeasesAnswer> {
  const found = await callMember(reader, member, LeaseService.LeaseLeases);
  if ('trouble' in found) return { type: 'leases', isPrimary: false, leases: [], ...answered(member, found.trouble) };
  const all = found.answer.leases;
  const responses = await Promise.all(
    all.slice(0, LEASES_MAX).map(({ ID }) => callMember(reader, member, LeaseService.LeaseTimeToLive, { ID, keys: true })),
  );
  const leases = responses.flatMap((response): readonly LeaseRow[] => {
    // A negative TTL means that the lease has expired in the meantime.
    if ('trouble' in response || response.answer.TTL < 0n) return [];
    const { ID, TTL, grantedTTL, keys } = response.answer;
    const id = BigInt.asUintN(64, ID).toString(16);
    return [{ id, ttl: Number(grantedTTL), expiresAt: Number(TTL) * MICROS, keys: keys.slice(0, KEYS_MAX) }];
  });
  // Reading a TTL needs a leader, and permission to read the lease's keys.
  return { type: 'leases', isPrimary: false, leases, count: all.length, ...answered(member, firstTrouble(responses)) };
}
