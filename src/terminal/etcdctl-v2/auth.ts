/**
 * The user, role and auth commands of the v2 etcdctl. Users of the v2 store are separate from v3
 * users.
 */

import { goJsonString } from '#etcd/api/json/encode.ts';
import { fromUtf8 } from '#base/bytes.ts';
import { encodeUriBytes } from '#base/text/byte-escapes.ts';
import { readHidden } from '#terminal/etcdctl/connection/hidden-input.ts';
import {
  exit,
  flagBool,
  flagList,
  flagString,
  stop,
  type IoResult,
  type IoRequest,
  type Script,
  type ScriptContext,
} from '#terminal/etcdctl/script.ts';
import type { V2Command } from '#terminal/etcdctl-v2/cli.ts';
import type { V2Flag } from '#terminal/etcdctl-v2/cli-flags.ts';
import {
  endpointsLine,
  formatV2Failure,
  newClient,
  send,
  type Client,
  type V2Request,
  type V2Response,
} from '#terminal/etcdctl-v2/client.ts';
import {
  fieldOf,
  goStrings,
  itemsOf,
  jsonError,
  parseJson,
  textOf,
  type JsonValue,
} from '#terminal/etcdctl-v2/json.ts';

/**
 * Creates a client for `/v2/auth`. With --debug, the endpoints are printed twice, as in the real
 * etcdctl.
 */
function* authClient(ctx: ScriptContext): Generator<IoRequest, Client, IoResult> {
  const client = yield* newClient(ctx);
  if (flagBool(ctx, 'debug')) ctx.stderr(endpointsLine(client));
  return client;
}

type AuthRequestResult =
  | {
      readonly ok: true;
      readonly client: Client;
      readonly json: JsonValue;
      readonly response: V2Response;
    }
  | { readonly ok: false; readonly text: string; readonly client: Client };

/**
 * Sends a request to `/v2/auth/…`. Any status other than 200 or 201 is returned as an error with
 * the member's message.
 */
function* tryAuthRequest(
  ctx: ScriptContext,
  client: Client,
  request: V2Request,
): Generator<IoRequest, AuthRequestResult, IoResult> {
  const result = yield* send(ctx, client, request);
  if (!result.ok)
    return { ok: false, text: formatV2Failure(result.failure), client: result.client };
  const { response } = result;
  const text = fromUtf8(response.body);
  const json = parseJson(text);
  if (response.status === 200 || response.status === 201)
    return { ok: true, client: result.client, json, response };
  return {
    ok: false,
    text: json === undefined ? jsonError(text) : textOf(fieldOf(json, 'message')),
    client: result.client,
  };
}

/** Like `tryAuthRequest`, but exits the command on an error. */
function* authRequest(
  ctx: ScriptContext,
  client: Client,
  request: V2Request,
): Generator<IoRequest, { readonly client: Client; readonly json: JsonValue }, IoResult> {
  const asked = yield* tryAuthRequest(ctx, client, request);
  return asked.ok ? asked : stop(1, `${asked.text}\n`);
}

const get = (target: string): V2Request => ({ method: 'GET', target });
const put = (target: string, body: string): V2Request => ({
  method: 'PUT',
  target,
  contentType: 'application/json',
  body,
});
const userPath = (name: string): string => `/v2/auth/users/${encodeUriBytes(name)}`;
const rolePath = (name: string): string => `/v2/auth/roles/${encodeUriBytes(name)}`;

function single(ctx: ScriptContext, missing: string): string {
  const [name] = ctx.args;
  return name === undefined || ctx.args.length !== 1 ? stop(1, `${missing}\n`) : name;
}
const userName = (ctx: ScriptContext): string => single(ctx, 'Please provide a username');
const roleName = (ctx: ScriptContext): string => single(ctx, 'Please provide a role name');
const noArguments = (ctx: ScriptContext): void => {
  if (ctx.args.length > 0) stop(1, 'No arguments accepted\n');
};

function* userList(ctx: ScriptContext): Script {
  noArguments(ctx);
  const client = yield* authClient(ctx);
  const { json } = yield* authRequest(ctx, client, get('/v2/auth/users'));
  for (const user of itemsOf(fieldOf(json, 'users')))
    ctx.stdout(`${textOf(fieldOf(user, 'user'))}\n`);
  return exit();
}

function* userAdd(ctx: ScriptContext): Script {
  const argument = userName(ctx);
  const client = yield* authClient(ctx);
  const colon = argument.indexOf(':');
  const name = colon < 0 ? argument : argument.slice(0, colon);
  const password = colon < 0 ? yield* readHidden(ctx, 'New password: ') : argument.slice(colon + 1);
  const secret = password === '' ? '' : `"password":${goJsonString(password)},`;
  yield* authRequest(
    ctx,
    client,
    put(userPath(name), `{"user":${goJsonString(name)},${secret}"roles":null}`),
  );
  ctx.stdout(`User ${name} created\n`);
  return exit();
}

function* userGet(ctx: ScriptContext): Script {
  const name = userName(ctx);
  const client = yield* authClient(ctx);
  const { json } = yield* authRequest(ctx, client, get(userPath(name)));
  const roles = itemsOf(fieldOf(json, 'roles')).map((r) => textOf(fieldOf(r, 'role')));
  ctx.stdout(
    `User: ${textOf(fieldOf(json, 'user'))}\nRoles: ${roles.map((r) => ` ${r}`).join('')}\n`,
  );
  return exit();
}

function* userRemove(ctx: ScriptContext): Script {
  const name = userName(ctx);
  const client = yield* authClient(ctx);
  yield* authRequest(ctx, client, { method: 'DELETE', target: userPath(name) });
  ctx.stdout(`User ${name} removed\n`);
  return exit();
}

function* userPasswd(ctx: ScriptContext): Script {
  const name = userName(ctx);
  const client = yield* authClient(ctx);
  const password = yield* readHidden(ctx, 'New password: ');
  yield* authRequest(
    ctx,
    client,
    put(
      userPath(name),
      `{"user":${goJsonString(name)},"password":${goJsonString(password)},"roles":null}`,
    ),
  );
  ctx.stdout('Password updated\n');
  return exit();
}

const userRoles = (verb: 'grant' | 'revoke') =>
  function* run(ctx: ScriptContext): Script {
    const roles = flagList(ctx, 'roles');
    if (roles.length === 0) return stop(1, 'No roles specified; please use `--roles`\n');
    const name = userName(ctx);
    const client = yield* authClient(ctx);
    yield* authRequest(
      ctx,
      client,
      put(
        userPath(name),
        `{"user":${goJsonString(name)},"roles":null,"${verb}":${goStrings(roles)}}`,
      ),
    );
    ctx.stdout(`User ${name} updated\n`);
    return exit();
  };

function* roleList(ctx: ScriptContext): Script {
  noArguments(ctx);
  const client = yield* authClient(ctx);
  const result = yield* send(ctx, client, get('/v2/auth/roles'));
  if (!result.ok) return stop(1, `${formatV2Failure(result.failure)}\n`);
  if (result.response.status !== 200)
    return stop(1, `unexpected status code ${result.response.status}\n`);
  for (const role of itemsOf(fieldOf(parseJson(fromUtf8(result.response.body)), 'roles')))
    ctx.stdout(`${textOf(fieldOf(role, 'role'))}\n`);
  return exit();
}

const NO_PERMISSIONS = '"permissions":{"kv":{"read":null,"write":null}}';

function* roleAdd(ctx: ScriptContext): Script {
  const name = roleName(ctx);
  const client = yield* authClient(ctx);
  const there = yield* tryAuthRequest(ctx, client, get(rolePath(name)));
  if (there.ok) return stop(1, `Role ${name} already exists\n`);
  yield* authRequest(
    ctx,
    there.client,
    put(rolePath(name), `{"role":${goJsonString(name)},${NO_PERMISSIONS}}`),
  );
  ctx.stdout(`Role ${name} created\n`);
  return exit();
}

function* roleGet(ctx: ScriptContext): Script {
  const name = roleName(ctx);
  const client = yield* authClient(ctx);
  const { json } = yield* authRequest(ctx, client, get(rolePath(name)));
  const kv = fieldOf(fieldOf(json, 'permissions'), 'kv');
  const paths = (kind: string): string =>
    itemsOf(fieldOf(kv, kind))
      .map((p) => `\t${textOf(p)}\n`)
      .join('');
  ctx.stdout(
    `Role: ${textOf(fieldOf(json, 'role'))}\nKV Read:\n${paths('read')}KV Write:\n${paths('write')}`,
  );
  return exit();
}

function* roleRemove(ctx: ScriptContext): Script {
  const name = roleName(ctx);
  const client = yield* authClient(ctx);
  yield* authRequest(ctx, client, { method: 'DELETE', target: rolePath(name) });
  ctx.stdout(`Role ${name} removed\n`);
  return exit();
}

const rolePaths = (verb: 'grant' | 'revoke') =>
  function* run(ctx: ScriptContext): Script {
    const path = flagString(ctx, 'path');
    if (path === '') return stop(1, 'No path specified; please use `--path`\n');
    const [read, write, both] = [
      flagBool(ctx, 'read'),
      flagBool(ctx, 'write'),
      flagBool(ctx, 'readwrite'),
    ];
    if ([read, write, both].filter(Boolean).length !== 1)
      return stop(1, 'Please specify exactly one of --read, --write or --readwrite\n');
    const name = roleName(ctx);
    const client = yield* authClient(ctx);
    const there = yield* authRequest(ctx, client, get(rolePath(name)));
    const rights = `{"kv":{"read":${goStrings(read || both ? [path] : [])},"write":${goStrings(write || both ? [path] : [])}}}`;
    yield* authRequest(
      ctx,
      there.client,
      put(rolePath(name), `{"role":${goJsonString(name)},${NO_PERMISSIONS},"${verb}":${rights}}`),
    );
    ctx.stdout(`Role ${name} updated\n`);
    return exit();
  };

const authSwitch = (method: 'PUT' | 'DELETE', done: string) =>
  function* run(ctx: ScriptContext): Script {
    noArguments(ctx);
    const client = yield* authClient(ctx);
    yield* authRequest(ctx, client, { method, target: '/v2/auth/enable' });
    ctx.stdout(`${done}\n`);
    return exit();
  };

const ROLES: V2Flag = {
  names: ['roles'],
  type: 'strings',
  fallback: '',
  usage: 'role name; repeat the flag for several roles',
};
const PATHS: readonly V2Flag[] = [
  {
    names: ['path'],
    type: 'string',
    fallback: '',
    usage: 'key path of the permission; a trailing * matches a prefix',
  },
  { names: ['read'], type: 'bool', fallback: 'false', usage: 'read-only permission' },
  { names: ['write'], type: 'bool', fallback: 'false', usage: 'write-only permission' },
  {
    names: ['readwrite', 'rw'],
    type: 'bool',
    fallback: 'false',
    usage: 'read and write permission',
  },
];
const leaf = (
  name: string,
  use: string,
  short: string,
  run: (ctx: ScriptContext) => Script,
  flags: readonly V2Flag[] = [],
): V2Command => ({
  name,
  use,
  short,
  flags,
  run,
});

export const authCommands: readonly V2Command[] = [
  {
    name: 'user',
    use: '',
    short: 'manages the users in the v2 store',
    flags: [],
    children: [
      leaf('add', '<user>', 'adds a user', userAdd),
      leaf('get', '<user>', 'shows a user', userGet),
      leaf('list', '', 'lists the users', userList),
      leaf('remove', '<user>', 'removes a user', userRemove),
      leaf('grant', '<user>', 'assigns roles to a user', userRoles('grant'), [ROLES]),
      leaf('revoke', '<user>', 'removes roles from a user', userRoles('revoke'), [ROLES]),
      leaf('passwd', '<user>', 'changes a password', userPasswd),
    ],
  },
  {
    name: 'role',
    use: '',
    short: 'manages the roles in the v2 store',
    flags: [],
    children: [
      leaf('add', '<role>', 'adds a role', roleAdd),
      leaf('get', '<role>', 'shows a role', roleGet),
      leaf('list', '', 'lists the roles', roleList),
      leaf('remove', '<role>', 'removes a role', roleRemove),
      leaf('grant', '<role>', 'grants a role access to a path', rolePaths('grant'), PATHS),
      leaf('revoke', '<role>', "revokes a role's access to a path", rolePaths('revoke'), PATHS),
    ],
  },
  {
    name: 'auth',
    use: '',
    short: 'enables or disables authentication',
    flags: [],
    children: [
      leaf('enable', '', 'turns on authentication', authSwitch('PUT', 'Authentication Enabled')),
      leaf(
        'disable',
        '',
        'turns off authentication',
        authSwitch('DELETE', 'Authentication Disabled'),
      ),
    ],
  },
];
