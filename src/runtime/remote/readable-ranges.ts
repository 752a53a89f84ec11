/** Narrows reads to the ranges that the signed-in user's roles allow. */

import { Permission_Type } from '#etcd/api/gen/auth.ts';
import { AuthService } from '#etcd/api/rpc.ts';
import type { KeyRange } from '#protocol/data/data.ts';
import { intersectRanges } from '#protocol/data/key-range.ts';
import { callMember } from '#runtime/remote/call.ts';
import type { GatewayFailure } from '#runtime/remote/gateway.ts';
import type { RemoteClusterReader } from '#runtime/remote/remote-cluster.ts';

/**
 * Reading a user or a role adds an entry to the Raft log, so the result is reused for this long.
 */
const KEPT_MILLIS = 60_000;

type Ranges = readonly KeyRange[] | undefined;
export interface Failed {
  readonly trouble: GatewayFailure;
}

const cache = new WeakMap<
  RemoteClusterReader,
  { readonly at: number; readonly ranges: Promise<Ranges> }
>();

const hasFailed = (result: object): result is Failed => 'trouble' in result;
export const isDenied = (result: object): boolean =>
  hasFailed(result) && result.trouble.detail.includes('permission denied');

/** etcd lets every user read their own account and their own roles. */
async function discover(reader: RemoteClusterReader, member: string): Promise<Ranges> {
  if (reader.userName === undefined) return undefined;
  const user = await callMember(reader, member, AuthService.UserGet, { name: reader.userName });
  if ('trouble' in user) return undefined;
  const ranges: KeyRange[] = [];
  for (const role of user.answer.roles) {
    const found = await callMember(reader, member, AuthService.RoleGet, { role });
    if ('trouble' in found) return undefined;
    for (const { permType, key, rangeEnd } of found.answer.perm)
      if (permType !== Permission_Type.WRITE) ranges.push({ key, rangeEnd });
  }
  return ranges;
}

function readableRanges(reader: RemoteClusterReader, member: string): Promise<Ranges> {
  const known = cache.get(reader);
  if (known !== undefined && performance.now() - known.at < KEPT_MILLIS) return known.ranges;
  // Discovery needs a quorum and serializable reads do not, so the last result outlives a failure.
  const ranges = discover(reader, member).then((found) => found ?? known?.ranges);
  cache.set(reader, { at: performance.now(), ranges });
  return ranges;
}

/**
 * Reads `wanted`, or, if etcd denies that, the parts of it that the user may read.
 * @returns the result, and the user's ranges if they were needed
 */
export async function readPermitted<Result extends object>(
  reader: RemoteClusterReader,
  member: string,
  wanted: KeyRange,
  read: (parts: readonly KeyRange[]) => Promise<Result | Failed>,
): Promise<{ readonly result: Result | Failed; readonly readable: Ranges }> {
  const whole = await read([wanted]);
  if (!isDenied(whole)) return { result: whole, readable: undefined };
  const narrowed = async (): Promise<{
    result: Result | Failed;
    readable: Ranges;
    isStale: boolean;
  }> => {
    const readable = await readableRanges(reader, member);
    const parts = intersectRanges(wanted, readable ?? []);
    const result = parts.length === 0 ? whole : await read(parts);
    return { result, readable, isStale: parts.length > 0 && isDenied(result) };
  };
  const first = await narrowed();
  if (!first.isStale) return first;
  // A permission was revoked.
  cache.delete(reader);
  return narrowed();
}
