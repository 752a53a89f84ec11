/** Reads the leases as seen by one member. Only the leader tracks their expiry. */

import { responseBase, queryMember } from '#runtime/data/query-member.ts';
import { idToHex } from '#runtime/frame/actor-names.ts';
import type { ReadableRun } from '#runtime/frame/readable-run.ts';
import { nodeId } from '#base/brand.ts';
import { memberTimeToSimTime } from '#sim/state/sim-member.ts';
import { LEASE_KEYS_MAX, type LeasesQueryResult, type LeasesQuery } from '#protocol/data/data.ts';

const LEASES_MAX = 1000;

export async function readLeases(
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
