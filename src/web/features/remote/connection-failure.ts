import type { AttachResponse, RemoteClusterView } from '#protocol/remote.ts';

/** Matches etcd's errors for a wrong password, an unknown user and a user without a password. */
const WRONG_LOGIN = /\bauthentication failed\b/;

/**
 * Returns why the user has to correct the connection form, given the first poll. A cluster that
 * lacks members or a quorum is no such reason, because that is when its page is needed most.
 */
export function connectionFailure({
  members,
  endpoints,
}: RemoteClusterView): AttachResponse | undefined {
  if (endpoints.some(({ trouble }) => trouble?.kind === 'said' && WRONG_LOGIN.test(trouble.detail)))
    return { type: 'failed', problem: 'login', endpoints };
  return members.length === 0 ? { type: 'failed', problem: 'unreachable', endpoints } : undefined;
}
