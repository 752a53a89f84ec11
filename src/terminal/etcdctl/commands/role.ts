/** The `etcdctl role` commands. */

import { goQuoteBytes } from '#base/text/go-quote.ts';
import { Permission_Type, type Permission } from '#etcd/api/gen/auth.ts';
import {
  AuthRoleAddRequest,
  AuthRoleDeleteRequest,
  AuthRoleGetRequest,
  AuthRoleGrantPermissionRequest,
  AuthRoleListRequest,
  AuthRoleRevokePermissionRequest,
  type AuthRoleGetResponse,
} from '#etcd/api/gen/rpc.ts';
import { clientRules } from '#etcd/api/releases/rules.ts';
import { AuthService } from '#etcd/api/rpc.ts';
import { encodeLossless, equalBytes, decodeLossless, prefixEnd, type Bytes } from '#base/bytes.ts';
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
  field,
  outputFormat,
  printHeader,
  printMessage,
  printProtobufOrFail,
} from '#terminal/etcdctl/output/display.ts';
import { keyRange } from '#terminal/etcdctl/kv-ops.ts';
import {
  exit,
  Exit,
  fail,
  mustCall,
  type Script,
  type ScriptContext,
} from '#terminal/etcdctl/script.ts';

function* roleAdd(ctx: ScriptContext): Script {
  const name = requireName(ctx, 'role', 'add');
  return yield* applyChange(
    ctx,
    AuthService.RoleAdd,
    AuthRoleAddRequest.create({ name }),
    `Role ${name} created`,
  );
}

function* roleDelete(ctx: ScriptContext): Script {
  const role = requireName(ctx, 'role', 'delete');
  return yield* applyChange(
    ctx,
    AuthService.RoleDelete,
    AuthRoleDeleteRequest.create({ role }),
    `Role ${role} deleted`,
  );
}

function* roleList(ctx: ScriptContext): Script {
  requireArgCount(ctx, 0, 'role list command requires no arguments');
  yield* connect(ctx);
  const r = yield* mustCall(AuthService.RoleList, AuthRoleListRequest.create());
  printNames(ctx, 'AuthRoleListResponse', r, r.roles);
  return exit();
}

function* roleGet(ctx: ScriptContext): Script {
  const role = requireName(ctx, 'role', 'get');
  yield* connect(ctx);
  printRole(ctx, role, yield* mustCall(AuthService.RoleGet, AuthRoleGetRequest.create({ role })));
  return exit();
}

const OPEN_END: Bytes = Uint8Array.of(0);
const EVERYTHING: Permission = {
  permType: Permission_Type.READWRITE,
  key: Uint8Array.of(),
  rangeEnd: OPEN_END,
};
const TYPE_NAMES: ReadonlyMap<number, string> = new Map(
  Object.entries(Permission_Type).map(([name, value]) => [value, name]),
);

/** Formats a key range as `k`, `[a, m)` or `[z, <open ended>`. */
function rangeText(key: Bytes, end: Bytes): string {
  if (end.length === 0) return decodeLossless(key);
  return equalBytes(end, OPEN_END)
    ? `[${decodeLossless(key)}, <open ended>`
    : `[${decodeLossless(key)}, ${decodeLossless(end)})`;
}

const permissionText = (p: Permission): string =>
  rangeText(p.key, p.rangeEnd) +
  (p.rangeEnd.length > 0 &&
  p.key.length > 0 &&
  !equalBytes(p.rangeEnd, OPEN_END) &&
  equalBytes(prefixEnd(p.key), p.rangeEnd)
    ? ` (prefix ${decodeLossless(p.key)})`
    : '');

/** Prints a role's permissions. */
export function printRole(ctx: ScriptContext, role: string, r: AuthRoleGetResponse): void {
  const format = outputFormat(ctx);
  if (format === 'json') printMessage(ctx, 'etcdserverpb.AuthRoleGetResponse', r);
  else if (format === 'simple') {
    const perm =
      role === 'root' && r.perm.length === 0 && clientRules(ctx.start.profile).showsRootPermissions
        ? [EVERYTHING]
        : r.perm;
    const lines = (type: Permission['permType']): string =>
      perm
        .filter((p) => p.permType === type || p.permType === Permission_Type.READWRITE)
        .map((p) => `\t${permissionText(p)}\n`)
        .join('');
    ctx.stdout(
      `Role ${role}\nKV Read:\n${lines(Permission_Type.READ)}KV Write:\n${lines(Permission_Type.WRITE)}`,
    );
  } else if (format === 'fields') {
    printHeader(ctx, r.header);
    for (const p of r.perm) {
      field(ctx, 'PermType', ` ${TYPE_NAMES.get(p.permType) ?? ''}`);
      field(ctx, 'Key', goQuoteBytes(p.key));
      field(ctx, 'RangeEnd', goQuoteBytes(p.rangeEnd));
    }
  } else printProtobufOrFail(ctx, format, 'etcdserverpb.AuthRoleGetResponse', r);
}

const FROM_KEY = { 'from-key': true };

/** Parses a permission's key range from the arguments after the role. */
function permissionRange(
  ctx: ScriptContext,
  args: readonly string[],
): { readonly key: Bytes; readonly rangeEnd: Bytes } {
  const [key = '', end] = args;
  const { prefix, 'from-key': fromKey } = ctx.flags;
  if (prefix === true && fromKey === true)
    fail(Exit.BadArgs, '--from-key and --prefix flags are mutually exclusive');
  if (end !== undefined && prefix === true)
    fail(Exit.BadArgs, 'unexpected endkey argument with --prefix flag');
  if (end !== undefined && fromKey === true)
    fail(Exit.BadArgs, 'unexpected endkey argument with --from-key flag');
  // In a permission's key range, a single zero byte means the start of the keyspace.
  return keyRange(
    encodeLossless(key === '' ? '\0' : key),
    encodeLossless(end ?? ''),
    key === '' && (prefix === true || fromKey === true) ? FROM_KEY : ctx.flags,
  );
}

function* roleGrant(ctx: ScriptContext): Script {
  const [name = '', kind = '', ...range] = ctx.args;
  if (ctx.args.length < 3)
    fail(
      Exit.BadArgs,
      'role grant command requires role name, permission type, and key [endkey] as its argument',
    );
  const permType = [Permission_Type.READ, Permission_Type.WRITE, Permission_Type.READWRITE].find(
    (t) => TYPE_NAMES.get(t) === kind.toUpperCase(),
  );
  if (permType === undefined) return fail(Exit.BadArgs, `invalid permission type: ${kind}`);
  const perm = { permType, ...permissionRange(ctx, range) };
  return yield* applyChange(
    ctx,
    AuthService.RoleGrantPermission,
    AuthRoleGrantPermissionRequest.create({ name, perm }),
    `Role ${name} updated`,
  );
}

function* roleRevoke(ctx: ScriptContext): Script {
  const [role = '', ...range] = ctx.args;
  if (ctx.args.length < 2)
    fail(
      Exit.BadArgs,
      'role revoke-permission command requires role name and key [endkey] as its argument',
    );
  const { key, rangeEnd } = permissionRange(ctx, range);
  return yield* applyChange(
    ctx,
    AuthService.RoleRevokePermission,
    AuthRoleRevokePermissionRequest.create({ role, key, rangeEnd }),
    `Permission of ${rangeEnd.length === 0 ? 'key' : 'range'} ${rangeText(encodeLossless(range[0] ?? ''), rangeEnd)} is revoked from role ${role}`,
  );
}

const RANGE_FLAGS = [
  {
    name: 'prefix',
    type: 'bool',
    defaultValue: 'false',
    usage: 'treat the key as a prefix',
  },
  {
    name: 'from-key',
    type: 'bool',
    defaultValue: 'false',
    usage: 'include this key and all later keys',
  },
] as const;

export const roleCommand: Command = {
  ...group('role', 'Manages roles', [
    leaf('add', '<role name>', 'Adds a role', roleAdd),
    leaf('delete', '<role name>', 'Deletes a role', roleDelete),
    leaf('get', '<role name>', 'Shows a role', roleGet),
    leaf(
      'grant-permission',
      '[options] <role name> <permission type> <key> [endkey]',
      'Grants a role access to a key or range',
      roleGrant,
      RANGE_FLAGS,
    ),
    leaf('list', '', 'Lists the roles', roleList),
    leaf(
      'revoke-permission',
      '<role name> <key> [endkey]',
      'Revokes a permission from a role',
      roleRevoke,
      RANGE_FLAGS,
    ),
  ]),
  hasNoTimeout: true,
};
