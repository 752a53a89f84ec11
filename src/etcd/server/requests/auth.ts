/**
 * Auth RPCs. They are proposed like writes, even read-only ones. Passwords are checked locally and
 * never enter the log.
 */

import * as rpc from '#etcd/api/gen/rpc.ts';
import { AuthService } from '#etcd/api/rpc.ts';
import { Code } from '#etcd/api/errors.ts';
import { passwordHash } from '#etcd/auth/auth-store.ts';
import type { Bytes } from '#base/bytes.ts';
import { hasCorrection } from '#base/compatibility-level.ts';
import { fail } from '#etcd/server/responses/respond.ts';
import type { OpenCall } from '#etcd/server/state/calls.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';
import { proposeCall, type RequestBody } from '#etcd/server/proposals/propose.ts';
import { requestRead } from '#etcd/server/kv/read-index.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';

type Handler = (server: ServerState, call: OpenCall, body: Bytes) => void;

const proposing =
  (toRequest: (body: Bytes) => RequestBody): Handler =>
  (server, call, body) =>
    proposeCall(server, call.id, toRequest(body), call.event);

/** Replaces the password with its hash for the log entry. */
function hashed<
  R extends { readonly name: string; readonly password: string; readonly hashedPassword: string },
>(r: R): R {
  return { ...r, password: '', hashedPassword: passwordHash(r.name, r.password) };
}

const changePassword: Handler = (server, call, body) => {
  const request = rpc.AuthUserChangePasswordRequest.decode(body);
  const keepsHash =
    request.password === '' &&
    versionRules(server.config).acceptsPasswordHash &&
    hasCorrection(server.config, 'callerHash');
  const authUserChangePassword = keepsHash ? request : hashed(request);
  proposeCall(server, call.id, { authUserChangePassword }, call.event);
};

/** 3.4 does not have this method. */
const authStatus: Handler = (server, call) => {
  if (!versionRules(server.config).hasAuthStatus)
    fail(
      server,
      call.id,
      {
        code: Code.Unimplemented,
        message: 'unknown method AuthStatus for service etcdserverpb.Auth',
      },
      call.event,
    );
  else proposeCall(server, call.id, { authStatus: rpc.AuthStatusRequest.create({}) }, call.event);
};

/** Handlers by gRPC method path. */
export const AUTH_HANDLERS: readonly (readonly [string, Handler])[] = [
  [
    AuthService.AuthEnable.path,
    proposing((body) => ({ authEnable: rpc.AuthEnableRequest.decode(body) })),
  ],
  [
    AuthService.AuthDisable.path,
    proposing((body) => ({ authDisable: rpc.AuthDisableRequest.decode(body) })),
  ],
  [AuthService.AuthStatus.path, authStatus],
  [
    AuthService.Authenticate.path,
    (server, call, body) => requestRead(server, call.id, body, call.event),
  ],
  [
    AuthService.UserAdd.path,
    proposing((body) => ({ authUserAdd: hashed(rpc.AuthUserAddRequest.decode(body)) })),
  ],
  [
    AuthService.UserGet.path,
    proposing((body) => ({ authUserGet: rpc.AuthUserGetRequest.decode(body) })),
  ],
  [
    AuthService.UserList.path,
    proposing((body) => ({ authUserList: rpc.AuthUserListRequest.decode(body) })),
  ],
  [
    AuthService.UserDelete.path,
    proposing((body) => ({ authUserDelete: rpc.AuthUserDeleteRequest.decode(body) })),
  ],
  [AuthService.UserChangePassword.path, changePassword],
  [
    AuthService.UserGrantRole.path,
    proposing((body) => ({ authUserGrantRole: rpc.AuthUserGrantRoleRequest.decode(body) })),
  ],
  [
    AuthService.UserRevokeRole.path,
    proposing((body) => ({ authUserRevokeRole: rpc.AuthUserRevokeRoleRequest.decode(body) })),
  ],
  [
    AuthService.RoleAdd.path,
    proposing((body) => ({ authRoleAdd: rpc.AuthRoleAddRequest.decode(body) })),
  ],
  [
    AuthService.RoleGet.path,
    proposing((body) => ({ authRoleGet: rpc.AuthRoleGetRequest.decode(body) })),
  ],
  [
    AuthService.RoleList.path,
    proposing((body) => ({ authRoleList: rpc.AuthRoleListRequest.decode(body) })),
  ],
  [
    AuthService.RoleDelete.path,
    proposing((body) => ({ authRoleDelete: rpc.AuthRoleDeleteRequest.decode(body) })),
  ],
  [
    AuthService.RoleGrantPermission.path,
    proposing((body) => ({
      authRoleGrantPermission: rpc.AuthRoleGrantPermissionRequest.decode(body),
    })),
  ],
  [
    AuthService.RoleRevokePermission.path,
    proposing((body) => ({
      authRoleRevokePermission: rpc.AuthRoleRevokePermissionRequest.decode(body),
    })),
  ],
];
