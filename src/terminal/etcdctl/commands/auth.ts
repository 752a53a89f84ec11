/** The `etcdctl auth` and `etcdctl user` commands. */

import {
  AuthRoleAddRequest,
  AuthRoleGetRequest,
  AuthUserAddRequest,
  AuthUserChangePasswordRequest,
  AuthUserDeleteRequest,
  AuthUserGetRequest,
  AuthUserGrantRoleRequest,
  AuthUserListRequest,
  AuthUserRevokeRoleRequest,
} from '#etcd/api/gen/rpc.ts';
import { ERRORS } from '#etcd/api/errors.ts';
import { clientRules } from '#etcd/api/releases/rules.ts';
import { AuthService } from '#etcd/api/rpc.ts';
import { decodeLossless } from '#base/bytes.ts';
import { hasCorrection } from '#base/compatibility-level.ts';
import {
  requireArgCount,
  requireName,
  group,
  leaf,
  applyChange,
  printNames,
} from '#terminal/etcdctl/commands/auth-helpers.ts';
import type { Command } from '#terminal/etcdctl/command.ts';
import { connect } from '#terminal/etcdctl/connection/connect.ts';
import {
  outputFormat,
  printMessage,
  printProtobufOrFail,
} from '#terminal/etcdctl/output/display.ts';
import { printRole, roleCommand } from '#terminal/etcdctl/commands/role.ts';
import { readHidden } from '#terminal/etcdctl/connection/hidden-input.ts';
import {
  call,
  formatCallError,
  exit,
  Exit,
  fail,
  flagBool,
  flagString,
  mustCall,
  type IoResult,
  type IoRequest,
  type Script,
  type ScriptContext,
} from '#terminal/etcdctl/script.ts';

function* authEnable(ctx: ScriptContext): Script {
  requireArgCount(ctx, 0, 'auth enable command does not accept any arguments');
  yield* connect(ctx);
  let result = yield* call(AuthService.AuthEnable, {});
  if (!result.ok && result.error.message === ERRORS.RootRoleNotExist.message) {
    // etcdctl creates the root role and grants it to the root user, but fails if the role already
    // exists.
    yield* mustCall(AuthService.RoleAdd, AuthRoleAddRequest.create({ name: 'root' }));
    yield* mustCall(
      AuthService.UserGrantRole,
      AuthUserGrantRoleRequest.create({ user: 'root', role: 'root' }),
    );
    result = yield* call(AuthService.AuthEnable, {});
  }
  if (!result.ok) return fail(Exit.Error, formatCallError(result.error));
  ctx.stdout('Authentication Enabled\n');
  return exit();
}

function* authDisable(ctx: ScriptContext): Script {
  requireArgCount(ctx, 0, 'auth disable command does not accept any arguments');
  yield* connect(ctx);
  yield* mustCall(AuthService.AuthDisable, {});
  ctx.stdout('Authentication Disabled\n');
  return exit();
}

function* authStatus(ctx: ScriptContext): Script {
  requireArgCount(ctx, 0, 'auth status command does not accept any arguments');
  yield* connect(ctx);
  const r = yield* mustCall(AuthService.AuthStatus, {});
  const format = outputFormat(ctx);
  if (format === 'json') printMessage(ctx, 'etcdserverpb.AuthStatusResponse', r);
  else if (format === 'simple')
    ctx.stdout(`Authentication Status: ${r.enabled}\nAuthRevision: ${r.authRevision}\n`);
  else printProtobufOrFail(ctx, format, 'etcdserverpb.AuthStatusResponse', r);
  return exit();
}

/** Prompts twice for a new password, or reads one word with --interactive=false. */
function* readPassword(ctx: ScriptContext, name: string): Generator<IoRequest, string, IoResult> {
  if (!flagBool(ctx, 'interactive')) {
    const read = yield { type: hasCorrection(ctx.start, 'passwordInput') ? 'word' : 'line' };
    return read.type === 'input' || read.type === 'line' ? decodeLossless(read.data) : '';
  }
  const password = yield* readHidden(ctx, `Password of ${name}: `);
  if (password === '') return fail(Exit.BadArgs, 'empty password');
  const second = yield* readHidden(ctx, `Type password of ${name} again for confirmation: `);
  return second === password ? password : fail(Exit.BadArgs, 'given passwords are different');
}

function* userAdd(ctx: ScriptContext): Script {
  const argument = requireName(ctx, 'user', 'add');
  const given = flagString(ctx, 'new-user-password');
  const colon = argument.indexOf(':');
  const noPassword = flagBool(ctx, 'no-password');
  let name = argument;
  let password = given;
  if (given === '' && !noPassword) {
    if (colon < 0) password = yield* readPassword(ctx, name);
    else {
      name = argument.slice(0, colon);
      password = argument.slice(colon + 1);
      if (name === '') fail(Exit.BadArgs, 'empty user name is not allowed');
    }
  }
  return yield* applyChange(
    ctx,
    AuthService.UserAdd,
    AuthUserAddRequest.create({ name, password, options: { noPassword } }),
    `User ${name} created`,
  );
}

function* userDelete(ctx: ScriptContext): Script {
  const name = requireName(ctx, 'user', 'delete');
  return yield* applyChange(
    ctx,
    AuthService.UserDelete,
    AuthUserDeleteRequest.create({ name }),
    `User ${name} deleted`,
  );
}

function* userGet(ctx: ScriptContext): Script {
  const name = requireName(ctx, 'user', 'get');
  yield* connect(ctx);
  const r = yield* mustCall(AuthService.UserGet, AuthUserGetRequest.create({ name }));
  const format = outputFormat(ctx);
  if (flagBool(ctx, 'detail')) {
    ctx.stdout(`User: ${name}\n`);
    for (const role of r.roles) {
      ctx.stdout('\n');
      printRole(
        ctx,
        role,
        yield* mustCall(AuthService.RoleGet, AuthRoleGetRequest.create({ role })),
      );
    }
  } else if (format === 'simple')
    ctx.stdout(`User: ${name}\nRoles:${r.roles.map((role) => ` ${role}`).join('')}\n`);
  else if (format === 'json') printMessage(ctx, 'etcdserverpb.AuthUserGetResponse', r);
  else printProtobufOrFail(ctx, format, 'etcdserverpb.AuthUserGetResponse', r);
  return exit();
}

function* userList(ctx: ScriptContext): Script {
  requireArgCount(ctx, 0, 'user list command requires no arguments');
  yield* connect(ctx);
  const r = yield* mustCall(AuthService.UserList, AuthUserListRequest.create());
  printNames(ctx, 'AuthUserListResponse', r, r.users);
  return exit();
}

function* userPasswd(ctx: ScriptContext): Script {
  const name = requireName(ctx, 'user', 'passwd');
  const password = yield* readPassword(ctx, name);
  return yield* applyChange(
    ctx,
    AuthService.UserChangePassword,
    AuthUserChangePasswordRequest.create({ name, password }),
    'Password updated',
  );
}

function* userGrantRole(ctx: ScriptContext): Script {
  const [user = '', role = ''] = requireArgCount(
    ctx,
    2,
    'user grant command requires user name and role name as its argument',
  );
  return yield* applyChange(
    ctx,
    AuthService.UserGrantRole,
    AuthUserGrantRoleRequest.create({ user, role }),
    `Role ${role} is granted to user ${user}`,
  );
}

function* userRevokeRole(ctx: ScriptContext): Script {
  const [name = '', role = ''] = requireArgCount(
    ctx,
    2,
    'user revoke-role requires user name and role name as its argument',
  );
  return yield* applyChange(
    ctx,
    AuthService.UserRevokeRole,
    AuthUserRevokeRoleRequest.create({ name, role }),
    `Role ${role} is revoked from user ${name}`,
  );
}

const INTERACTIVE = {
  name: 'interactive',
  type: 'bool',
  defaultValue: 'true',
  usage: 'prompt for the password twice; if false, read one line of input',
} as const;

export const authCommands = (profile: string): readonly Command[] => [
  group('auth', 'Manages authentication', [
    leaf('disable', '', 'Turns off authentication', authDisable),
    leaf('enable', '', 'Turns on authentication', authEnable),
    ...(clientRules(profile).hasAuthStatus
      ? [leaf('status', '', 'Shows whether authentication is enabled', authStatus)]
      : []),
  ]),
  {
    ...group('user', 'Manages users', [
      leaf('add', '<user name or user:password> [options]', 'Adds a user', userAdd, [
        INTERACTIVE,
        {
          name: 'new-user-password',
          type: 'string',
          defaultValue: '',
          usage: 'password for the new user',
        },
        {
          name: 'no-password',
          type: 'bool',
          defaultValue: 'false',
          usage: 'create a user that has no password',
        },
      ]),
      leaf('delete', '<user name>', 'Deletes a user', userDelete),
      leaf('get', '<user name> [options]', 'Shows a user', userGet, [
        {
          name: 'detail',
          type: 'bool',
          defaultValue: 'false',
          usage: 'include the permissions of each role',
        },
      ]),
      leaf('grant-role', '<user name> <role name>', 'Assigns a role to a user', userGrantRole),
      leaf('list', '', 'Lists the users', userList),
      leaf('passwd', '<user name> [options]', 'Changes a password', userPasswd, [INTERACTIVE]),
      leaf('revoke-role', '<user name> <role name>', 'Removes a role from a user', userRevokeRole),
    ]),
    hasNoTimeout: true,
  },
  roleCommand,
];
