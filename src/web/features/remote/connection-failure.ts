import type { DataResponse, RangeQuery } from '#protocol/data/data.ts';
import type { AttachResponse, RemoteClusterView, RemoteStatusQuery } from '#protocol/remote.ts';

/** Matches etcd's errors for a wrong password, an unknown user and a user without a password. */
const WRONG_LOGIN = /\bauthentication failed\b/;
const NO_USER = /\buser name is empty\b/;

/** Any key will do, because etcd checks for a user first. */
const PROBE = {
  type: 'range',
  key: Uint8Array.of(0),
  rangeEnd: new Uint8Array(0),
  revision: 0,
  limit: 1,
  keysOnly: true,
} as const;

/**
 * Returns why the user has to correct the connection form. A cluster that lacks members or a quorum
 * is no such reason, because that is when its page is needed most.
 * @param checksKeys whether to find out if reading keys needs a user, which the status may not
 */
export async function connectionFailure(
  ask: (query: RemoteStatusQuery | RangeQuery) => Promise<unknown>,
  checksKeys: boolean,
): Promise<AttachResponse | undefined> {
  // The reader is from the same build.
  const { members, endpoints } = (await ask({ type: 'look' })) as RemoteClusterView;
  const said = (error: RegExp): boolean =>
    endpoints.some(({ trouble }) => trouble?.kind === 'said' && error.test(trouble.detail));
  if (said(WRONG_LOGIN)) return { type: 'failed', problem: 'login', endpoints };
  if (members.length === 0)
    return { type: 'failed', problem: said(NO_USER) ? 'user' : 'unreachable', endpoints };
  const member = members.find(({ status }) => status !== undefined)?.id;
  if (!checksKeys || member === undefined) return undefined;
  // The reader is from the same build.
  const { error = '' } = (await ask({ ...PROBE, member })) as DataResponse;
  return NO_USER.test(error) ? { type: 'failed', problem: 'user-for-keys', endpoints } : undefined;
}
