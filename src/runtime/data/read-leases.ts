/** Reads the leases as seen by one member. Only the leader tracks their expiry. */

import { answered, askMember } from '#runtime/data/ask-member.ts';
import { idToHex } from '#runtime/frame/actor-names.ts';
import type { ReadableRun } from '#runtime/frame/readable-run.ts';
import type { LeasesAnswer as MemberAnswer } from '#etcd/server/contract/inspection.ts';
import { nodeId } from '#base/brand.ts';
import { worldTime } from '#sim/state/sim-member.ts';
import { LEASE_KEYS_MAX, type LeasesAnswer, type LeasesQuery } from '#protocol/data/data.ts';

const LEASES_MAX = 1000;

export async function readLeases(
  run: ReadableRun,
  { member, offset = 0 }: LeasesQuery,
): Promise<LeasesAnswer> {
  const asked = await askMember(run, member, { type: 'leases' });
  if ('error' in asked)
    return { type: 'leases', isPrimary: false, leases: [], ...answered(run, member, asked.error) };
  // A `leases` inspection returns this type, and both sides are the same build.
  const { isPrimary, leases } = asked.answer as unknown as MemberAnswer;
  return {
    type: 'leases',
    isPrimary,
    count: leases.length,
    next: offset + LEASES_MAX < leases.length ? offset + LEASES_MAX : undefined,
    leases: leases.slice(offset, offset + LEASES_MAX).map(({ id, ttl, expiresAt, keys }) => ({
      id: idToHex(nodeId(id)),
      ttl: Number(ttl),
      expiresAt: expiresAt === undefined ? undefined : worldTime(asked.slot, expiresAt),
      keys: keys.slice(0, LEASE_KEYS_MAX),
      keyCount: keys.length,
    })),
    ...answered(run, member),
  };
}
