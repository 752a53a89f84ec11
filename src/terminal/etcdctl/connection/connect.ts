/**
 * Setup before a command's first call: validates the output format and endpoints, and authenticates
 * if a user is given.
 */

import { AuthenticateRequest, type AuthenticateResponse } from '#etcd/api/gen/rpc.ts';
import { clientRules } from '#etcd/api/releases/rules.ts';
import { AuthService } from '#etcd/api/rpc.ts';
import { outputFormat } from '#terminal/etcdctl/output/display.ts';
import { readHidden } from '#terminal/etcdctl/connection/hidden-input.ts';
import type { LoginContext } from '#terminal/etcdctl/connection/run-state.ts';
import { loadClientTlsConfig } from '#terminal/etcdctl/connection/secure.ts';
import { formatZapTimestamp } from '#terminal/etcdctl/connection/client-log.ts';
import { releaseOf } from '#base/etcd-version.ts';
import { rejectShadowedEnv } from '#terminal/etcdctl/connection/shadowed.ts';
import { lookUpService, ZONE_FILE, ZONE_HINT } from '#terminal/dns-zone.ts';
import { fromUtf8 } from '#base/bytes.ts';
import { formatDuration } from '#base/text/go-duration.ts';
import { isList, variableOf, type EtcdctlFlagValue } from '#terminal/etcdctl/flags.ts';
import { goQuote } from '#base/text/go-quote.ts';
import {
  call,
  decodeCallResult,
  formatCallError,
  Exit,
  fail,
  flagBool,
  flagString,
  stop,
  type IoResult,
  type IoRequest,
  type Result,
  type ScriptContext,
} from '#terminal/etcdctl/script.ts';

const canLogin = (ctx: ScriptContext): ctx is LoginContext => 'setToken' in ctx;

/**
 * Warns about variables that match no flag, such as misspelled ones. In 3.6, this includes
 * `ETCDCTL_API`.
 */
function warnOfVariables(ctx: ScriptContext): void {
  const { start } = ctx;
  const { unknownVariableCaller, hasSizeFlags } = clientRules(start.profile);
  if (unknownVariableCaller === undefined) return;
  const known = [
    ...globalNames(start.profile),
    'watch-key',
    'watch-range-end',
    ...(hasSizeFlags ? ['max-request-bytes', 'max-recv-bytes'] : []),
    ...(releaseOf(start.profile).hasV2 ? ['api'] : []),
  ];
  for (const [name, value] of Object.entries(start.env)) {
    if (!name.startsWith('ETCDCTL_') || known.some((flag) => variableOf(flag) === name)) continue;
    const fields = {
      caller: unknownVariableCaller,
      msg: 'unrecognized environment variable',
      'environment-variable': `${name}=${value}`,
    };
    ctx.stderr(
      `${JSON.stringify({ level: 'warn', ts: formatZapTimestamp(start, start.now), ...fields })}\n`,
    );
  }
}

/**
 * Discovers endpoints from a domain's SRV records. If none are usable, the caller falls back to
 * `--endpoints`.
 */
function* discovered(
  ctx: ScriptContext,
  domain: string,
): Generator<IoRequest, readonly string[], IoResult> {
  const answer = yield { type: 'file', request: { type: 'read', path: ZONE_FILE } };
  const zone =
    answer.type === 'file' && answer.answer.type === 'data'
      ? fromUtf8(answer.answer.data)
      : undefined;
  const service = flagString(ctx, 'discovery-srv-name');
  const suffix = service === '' ? '' : `-${service}`;
  const secure = lookUpService(zone ?? '', `etcd-client-ssl${suffix}`, domain);
  const plain = lookUpService(zone ?? '', `etcd-client${suffix}`, domain);
  if (typeof secure === 'string' && typeof plain === 'string') {
    const hint = zone === undefined && ctx.start.columns > 0 ? ZONE_HINT : '';
    return stop(Exit.Error, `Error: dns lookup errors: ${secure} and ${plain}\n${hint}`);
  }
  const urls = (scheme: string, records: typeof secure): readonly string[] =>
    typeof records === 'string'
      ? []
      : records.map(({ target, port }) => `${scheme}://${target}:${port}`);
  const open = urls('http', plain);
  if (flagBool(ctx, 'insecure-discovery')) return [...urls('https', secure), ...open];
  for (const url of open) ctx.stderr(`ignoring discovered insecure endpoint ${goQuote(url)}\n`);
  return urls('https', secure);
}

/**
 * Prints the global flags as environment variables for `--debug`. gRPC's additional logging is
 * omitted.
 */
function printSettings(ctx: ScriptContext): void {
  const shown = (value: EtcdctlFlagValue | undefined): string =>
    isList(value)
      ? `[${value.join(',')}]`
      : typeof value === 'number'
        ? formatDuration(value)
        : String(value ?? '');
  const lines = globalNames(ctx.start.profile).map(
    (name) => `${variableOf(name)}=${shown(ctx.flags[name])}\n`,
  );
  ctx.stderr(lines.join(''));
}

const GLOBAL_NAMES = [
  'cacert',
  'cert',
  'command-timeout',
  'debug',
  'dial-timeout',
  'discovery-srv',
  'discovery-srv-name',
  'endpoints',
  'hex',
  'insecure-discovery',
  'insecure-skip-tls-verify',
  'insecure-transport',
  'keepalive-time',
  'keepalive-timeout',
  'key',
  'password',
  'user',
  'write-out',
] as const;

const globalNames = (profile: string): readonly string[] =>
  clientRules(profile).hasTokenFlag ? ['auth-jwt-token', ...GLOBAL_NAMES] : GLOBAL_NAMES;

/** Runs the checks that every command makes before dialing. */
export function* prepare(ctx: ScriptContext): Generator<IoRequest, void, IoResult> {
  rejectShadowedEnv(ctx);
  warnOfVariables(ctx);
  if (flagBool(ctx, 'debug')) printSettings(ctx);
  outputFormat(ctx);
  const domain = flagString(ctx, 'discovery-srv');
  if (domain !== '' && canLogin(ctx)) {
    const found = yield* discovered(ctx, domain);
    if (found.length > 0) ctx.setFound(found);
  }
  if (ctx.endpoints.length === 0) fail(Exit.BadConnection, 'etcdclient: no available endpoints');
  if (!canLogin(ctx)) return;
  ctx.setOffer(yield* loadClientTlsConfig(ctx));
  const token = flagString(ctx, 'auth-jwt-token');
  if (token !== '') ctx.setToken(token);
}

/**
 * Returns the credentials from `--user` and `--password`. Returns undefined if the user or password
 * is empty or a token is given, in which case the client does not authenticate.
 */
function* credentials(
  ctx: ScriptContext,
): Generator<IoRequest, AuthenticateRequest | undefined, IoResult> {
  const user = flagString(ctx, 'user');
  if (user === '' || flagString(ctx, 'auth-jwt-token') !== '' || !canLogin(ctx)) return undefined;
  const given = flagString(ctx, 'password');
  const colon = user.indexOf(':');
  let name = colon < 0 || given !== '' ? user : user.slice(0, colon);
  let password = given === '' ? (colon < 0 ? undefined : user.slice(colon + 1)) : given;
  if (password === undefined) {
    password = yield* readHidden(ctx, 'Password: ');
    name = user;
  }
  if (password === '') return undefined;
  const login = AuthenticateRequest.create({ name, password });
  if (ctx.start.clientRetries === true)
    ctx.setCredentials(AuthenticateRequest.encode(login).finish());
  return login;
}

/**
 * Stores the token from an authentication response. If auth is disabled, the client continues
 * without one.
 * @returns The error message, if authentication failed.
 */
function takeToken(ctx: ScriptContext, result: Result<AuthenticateResponse>): string | undefined {
  if (result.ok && canLogin(ctx)) ctx.setToken(result.value.token);
  return result.ok || result.error.message === 'etcdserver: authentication is not enabled'
    ? undefined
    : formatCallError(result.error);
}

/**
 * Prepares and authenticates, exiting the command on failure.
 * @param code Exit code for a failed authentication.
 */
export function* connect(
  ctx: ScriptContext,
  code: number = Exit.BadConnection,
): Generator<IoRequest, void, IoResult> {
  yield* prepare(ctx);
  const login = yield* credentials(ctx);
  if (login === undefined) return;
  const problem = takeToken(ctx, yield* call(AuthService.Authenticate, login));
  if (problem !== undefined) fail(code, problem);
}

/**
 * Authenticates with each endpoint separately.
 * @returns Error messages by endpoint.
 */
export function* loginAtEach(
  ctx: ScriptContext,
  endpoints: readonly string[],
): Generator<IoRequest, ReadonlyMap<string, string>, IoResult> {
  const login = yield* credentials(ctx);
  if (login === undefined) return new Map();
  const { path, request } = AuthService.Authenticate;
  const answer = yield {
    type: 'calls',
    method: path,
    body: request.encode(login).finish(),
    endpoints,
  };
  const answers = answer.type === 'calls' ? answer.answers : [];
  return new Map(
    answers.flatMap((each) => {
      const problem = takeToken(ctx, decodeCallResult(AuthService.Authenticate, each));
      return problem === undefined ? [] : [[each.endpoint, problem] as const];
    }),
  );
}

/**
 * Authenticates again, as the client does since 3.5 for each stream and each directly dialed
 * member. Every authentication adds a Raft log entry.
 */
export function* reauthenticate(
  ctx: ScriptContext,
  endpoint?: string,
): Generator<IoRequest, void, IoResult> {
  const isAsked = flagString(ctx, 'password') === '' && !flagString(ctx, 'user').includes(':');
  const login =
    !clientRules(ctx.start.profile).reauthenticates || isAsked
      ? undefined
      : yield* credentials(ctx);
  if (login !== undefined) takeToken(ctx, yield* call(AuthService.Authenticate, login, endpoint));
}
