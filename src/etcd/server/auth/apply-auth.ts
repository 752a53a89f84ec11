/** Applies auth entries (server/etcdserver/apply_auth.go). */

import type { SendResponse } from '#etcd/server/responses/applied.ts';
import type { InternalRaftRequest } from '#etcd/api/gen/raft-internal.ts';
import { AuthService } from '#etcd/api/rpc.ts';
import { ERRORS, type ApiError } from '#etcd/api/errors.ts';
import type { AuthInfo, AuthOutcome } from '#etcd/auth/auth-store.ts';
import {
  respondUnary,
  type ResponseEncoder,
  type WithResponseHeader,
} from '#etcd/server/responses/respond.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';
import { isPermissionRange } from '#etcd/auth/permission.ts';
import { settingsOf } from '#etcd/server/contract/settings.ts';
import { wallMillis } from '#etcd/server/contract/wall-clock.ts';
import { issueJwt } from '#etcd/auth/jwt.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import { isSkippedByEtcd } from '#etcd/server/backend/stored.ts';

export type AuthApplied =
  | { readonly what: string; readonly ok: true; readonly send: SendResponse }
  | { readonly what: string; readonly ok: false; readonly error: ApiError };

function done<Response extends WithResponseHeader>(
  what: string,
  method: ResponseEncoder<Response>,
  response: Response,
): AuthApplied {
  return {
    what,
    ok: true,
    send: (server, call, cause) => respondUnary(server, call, method, response, cause),
  };
}

function change<Response extends WithResponseHeader>(
  what: string,
  method: ResponseEncoder<Response>,
  response: Response,
  refusal: AuthOutcome,
): AuthApplied {
  return refusal === undefined ? done(what, method, response) : { what, ok: false, error: refusal };
}

const EMPTY = { header: undefined };

/** Returns an error unless the entry's user may manage users and roles. */
const checkAdminPermission = ({ machine }: ServerState, who: AuthInfo): AuthOutcome =>
  machine.alarms.isPastAuth ? undefined : machine.auth.checkAdmin(who);

/** Applies an auth entry. Returns undefined for other entries. */
export function applyAuth(server: ServerState, r: InternalRaftRequest): AuthApplied | undefined {
  if (r.authenticate !== undefined)
    return applyAuthenticate(server, r.authenticate.name, r.authenticate.simpleToken);
  const who: AuthInfo = {
    username: r.header?.username ?? '',
    revision: Number(r.header?.authRevision ?? 0n),
  };
  return (
    applyAuthQuery(server, r, who) ??
    applyEnableDisable(server, r, who) ??
    applyUser(server, r, who) ??
    applyRole(server, r, who)
  );
}

function applyAuthenticate(server: ServerState, name: string, prefix: string): AuthApplied {
  const { auth } = server.machine;
  const what = 'authenticate';
  if (!auth.isEnabled) return { what, ok: false, error: ERRORS.AuthNotEnabled };
  if (!auth.hasUser(name)) return { what, ok: false, error: ERRORS.AuthFailed };
  const { jwtOptions } = settingsOf(server.config);
  const token =
    jwtOptions === undefined
      ? `${prefix}.${server.machine.appliedIndex}`
      : issueJwt(jwtOptions, { username: name, revision: auth.revision }, wallMillis(server));
  if (jwtOptions === undefined && !isSkippedByEtcd(server))
    server.tokens.issue(token, name, server.out.now);
  return done(what, AuthService.Authenticate, { header: undefined, token });
}

/** Applies read-only auth requests. Non-admin users may look up themselves and their own roles. */
function applyAuthQuery(
  server: ServerState,
  r: InternalRaftRequest,
  who: AuthInfo,
): AuthApplied | undefined {
  const { auth } = server.machine;
  const denied = checkAdminPermission(server, who);
  if (r.authUserGet !== undefined) {
    const { name } = r.authUserGet;
    const roles = auth.rolesOf(name);
    const refusal =
      denied !== undefined && name !== who.username
        ? denied
        : roles === undefined
          ? ERRORS.UserNotFound
          : undefined;
    return change(
      'user-get',
      AuthService.UserGet,
      { header: undefined, roles: roles ?? [] },
      refusal,
    );
  }
  if (r.authRoleGet !== undefined) {
    const { role } = r.authRoleGet;
    const perm = auth.permissionsOf(role);
    const hasRole = auth.rolesOf(who.username)?.includes(role) ?? false;
    const refusal =
      denied !== undefined && !hasRole
        ? denied
        : perm === undefined
          ? ERRORS.RoleNotFound
          : undefined;
    return change(
      'role-get',
      AuthService.RoleGet,
      { header: undefined, perm: perm ?? [] },
      refusal,
    );
  }
  if (r.authUserList !== undefined)
    return change(
      'user-list',
      AuthService.UserList,
      { header: undefined, users: auth.users() },
      denied,
    );
  if (r.authRoleList !== undefined)
    return change(
      'role-list',
      AuthService.RoleList,
      { header: undefined, roles: auth.roles() },
      denied,
    );
  if (r.authStatus !== undefined)
    return change(
      'auth-status',
      AuthService.AuthStatus,
      { header: undefined, enabled: auth.isEnabled, authRevision: BigInt(auth.revision) },
      versionRules(server.config).authStatusNeedsRoot ? denied : undefined,
    );
  return undefined;
}

function applyEnableDisable(
  server: ServerState,
  r: InternalRaftRequest,
  who: AuthInfo,
): AuthApplied | undefined {
  const { auth } = server.machine;
  if (r.authEnable !== undefined)
    return change(
      'auth-enable',
      AuthService.AuthEnable,
      EMPTY,
      checkAdminPermission(server, who) ?? auth.enable(),
    );
  if (r.authDisable === undefined) return undefined;
  const refusal = checkAdminPermission(server, who) ?? auth.disable();
  if (refusal === undefined) server.tokens.forget();
  return change('auth-disable', AuthService.AuthDisable, EMPTY, refusal);
}

function applyUser(
  server: ServerState,
  r: InternalRaftRequest,
  who: AuthInfo,
): AuthApplied | undefined {
  const { auth } = server.machine;
  const denied = checkAdminPermission(server, who);
  if (r.authUserAdd !== undefined) {
    const { name, hashedPassword, options } = r.authUserAdd;
    const refusal = denied ?? auth.addUser(name, hashedPassword, options?.noPassword ?? false);
    return change('user-add', AuthService.UserAdd, EMPTY, refusal);
  }
  if (r.authUserDelete !== undefined) {
    const refusal = denied ?? auth.deleteUser(r.authUserDelete.name);
    if (refusal === undefined) server.tokens.forget(r.authUserDelete.name);
    return change('user-delete', AuthService.UserDelete, EMPTY, refusal);
  }
  if (r.authUserChangePassword !== undefined) {
    const { name, hashedPassword } = r.authUserChangePassword;
    const refusal = denied ?? auth.changePassword(name, hashedPassword);
    if (refusal === undefined) server.tokens.forget(name);
    return change('user-passwd', AuthService.UserChangePassword, EMPTY, refusal);
  }
  if (r.authUserGrantRole !== undefined) {
    const { user, role } = r.authUserGrantRole;
    return change(
      'user-grant-role',
      AuthService.UserGrantRole,
      EMPTY,
      denied ?? auth.grantRole(user, role),
    );
  }
  if (r.authUserRevokeRole === undefined) return undefined;
  const { name, role } = r.authUserRevokeRole;
  return change(
    'user-revoke-role',
    AuthService.UserRevokeRole,
    EMPTY,
    denied ?? auth.revokeRole(name, role),
  );
}

function applyRole(
  server: ServerState,
  r: InternalRaftRequest,
  who: AuthInfo,
): AuthApplied | undefined {
  const { auth } = server.machine;
  const denied = checkAdminPermission(server, who);
  if (r.authRoleAdd !== undefined)
    return change(
      'role-add',
      AuthService.RoleAdd,
      EMPTY,
      denied ?? auth.addRole(r.authRoleAdd.name),
    );
  if (r.authRoleDelete !== undefined)
    return change(
      'role-delete',
      AuthService.RoleDelete,
      EMPTY,
      denied ?? auth.deleteRole(r.authRoleDelete.role),
    );
  if (r.authRoleGrantPermission !== undefined) {
    const { name, perm } = r.authRoleGrantPermission;
    // 3.4 looks up the role first and crashes on a missing permission. 3.5 checks the permission
    // first.
    const isUnknown =
      versionRules(server.config).findsRoleFirst && auth.permissionsOf(name) === undefined;
    const isEmpty =
      perm !== undefined &&
      versionRules(server.config).refusesEmptyPermissions &&
      !isPermissionRange(perm.key, perm.rangeEnd);
    const refusal =
      denied ??
      (isUnknown
        ? ERRORS.RoleNotFound
        : isEmpty
          ? ERRORS.InvalidAuthMgmt
          : auth.grantPermission(name, perm));
    return change('role-grant-permission', AuthService.RoleGrantPermission, EMPTY, refusal);
  }
  if (r.authRoleRevokePermission === undefined) return undefined;
  const { role } = r.authRoleRevokePermission;
  const refusal = denied ?? auth.revokePermission(role, r.authRoleRevokePermission);
  return change('role-revoke-permission', AuthService.RoleRevokePermission, EMPTY, refusal);
}
