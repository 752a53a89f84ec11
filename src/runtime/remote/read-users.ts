/**
 * Reads a remote cluster's users and roles. etcd sends each of these requests through its Raft log,
 * so they are made only on demand.
 */

import { ERRORS } from '#etcd/api/errors.ts';
import { AuthService } from '#etcd/api/rpc.ts';
import type { AuthQueryResult, AuthQuery } from '#protocol/data/data.ts';
import { baseDataResponse, callMember } from '#runtime/remote/call.ts';
import { isError, type GatewayFailure } from '#runtime/remote/gateway.ts';
import type { RemoteClusterReader } from '#runtime/remote/remote-cluster.ts';

/** Maximum number of users, and of roles. Reading each one adds a log entry. */
const NAMES_MAX = 100;
const KINDS = ['read', 'write', 'readwrite'] as const;

export async function readUsers(
  reader: RemoteClusterReader,
  { member, offset = 0 }: AuthQuery,
): Promise<AuthQueryResult> {
  const failed = (trouble: GatewayFailure): AuthQueryResult => ({
    type: 'auth',
    enabled: false,
    revision: 0,
    users: [],
    roles: [],
    ...baseDataResponse(member, trouble),
  });
  const users = await callMember(reader, member, AuthService.UserList);
  if ('trouble' in users) return failed(users.trouble);
  const roles = await callMember(reader, member, AuthService.RoleList);
  if ('trouble' in roles) return failed(roles.trouble);
  // A failed request must not look like a user without roles, or a role without permissions.
  const troubles: GatewayFailure[] = [];
  return {
    type: 'auth',
    enabled: await isEnabled(reader, member),
    next:
      offset + NAMES_MAX < Math.max(users.answer.users.length, roles.answer.roles.length)
        ? offset + NAMES_MAX
        : undefined,
    revision: 0,
    users: await Promise.all(
      users.answer.users.slice(offset, offset + NAMES_MAX).map(async (name) => {
        const response = await callMember(reader, member, AuthService.UserGet, { name });
        if ('trouble' in response) troubles.push(response.trouble);
        return { name, roles: 'trouble' in response ? [] : response.answer.roles };
      }),
    ),
    roles: await Promise.all(
      roles.answer.roles.slice(offset, offset + NAMES_MAX).map(async (role) => {
        const response = await callMember(reader, member, AuthService.RoleGet, { role });
        if ('trouble' in response) troubles.push(response.trouble);
        const permissions = 'trouble' in response ? [] : response.answer.perm;
        return {
          name: role,
          permissions: permissions.map(({ permType, key, rangeEnd }) => ({
            kind: KINDS[permType],
            key,
            rangeEnd,
          })),
        };
      }),
    ),
    ...baseDataResponse(member, troubles[0]),
  };
}

/**
 * Returns whether auth is enabled. etcd 3.4 has no AuthStatus call, but it rejects Authenticate
 * while auth is disabled.
 */
async function isEnabled(reader: RemoteClusterReader, member: string): Promise<boolean> {
  const status = await callMember(reader, member, AuthService.AuthStatus);
  if ('answer' in status) return status.answer.enabled;
  const signedIn = await callMember(reader, member, AuthService.Authenticate);
  return 'answer' in signedIn || !isError(signedIn.trouble, ERRORS.AuthNotEnabled);
}
