/**
 * The HTTP client of the v2 etcdctl. It tries each endpoint until one responds, using either the
 * endpoints from the command line or those synced from the member list. The real client shuffles
 * its endpoints, but this one keeps their order so that learners can follow along.
 */

import { base64 } from '#base/text/base64.ts';
import { encodeLossless, EMPTY_BYTES, decodeLossless, type Bytes } from '#base/bytes.ts';
import { goQuote } from '#base/text/go-quote.ts';
import { clientRules } from '#etcd/api/releases/rules.ts';
import type { HttpOutcome } from '#terminal/etcdctl/connection/http-call.ts';
import {
  flagBool,
  flagInt,
  flagString,
  stop,
  type IoResult,
  type IoRequest,
  type ScriptContext,
} from '#terminal/etcdctl/script.ts';
import type { ClientTlsConfig } from '#terminal/etcdctl/connection/secure.ts';
import { readAuthorities, readKeyPair, type TlsLoadResult } from '#base/tls/files.ts';
import { readHidden } from '#terminal/etcdctl/connection/hidden-input.ts';
import { parseEndpoint, type Endpoint } from '#terminal/etcdctl-v2/url.ts';
import { parseJson, textOf, itemsOf, fieldOf } from '#terminal/etcdctl-v2/json.ts';

/** Client state, as plain data. */
export type Client = {
  readonly endpoints: readonly Endpoint[];
  /** Index of the endpoint that responded last. */
  readonly pinned: number;
  /** `Basic …`, or '' for none. */
  readonly authorization: string;
  /** TLS settings for https endpoints. Undefined if TLS is not in use. */
  readonly offer?: ClientTlsConfig | undefined;
};

/** A request that can be sent to any endpoint. */
export interface V2Request {
  readonly method: string;
  /** Path and query. */
  readonly target: string;
  readonly contentType?: string;
  /** Undefined for no body. */
  readonly body?: string;
  /** Don't retry on another endpoint, because a failed attempt may have taken effect. */
  readonly oneShot?: boolean;
  /** Set for watches, which have no total timeout. */
  readonly endless?: boolean;
}

/** A request failure. */
export type V2Failure =
  /** Every endpoint failed, each with its own error. */
  | { readonly type: 'cluster'; readonly errors: readonly EndpointError[] }
  /** A single endpoint failed, or the deadline passed. */
  | { readonly type: 'one'; readonly error: EndpointError };

export interface EndpointError {
  readonly message: string;
  /** Whether this is a connection error. */
  readonly connection: boolean;
}

export interface V2Response {
  readonly status: number;
  readonly headers: readonly (readonly [string, string])[];
  readonly body: Bytes;
}

export type V2ClientResult =
  | { readonly ok: true; readonly client: Client; readonly response: V2Response }
  | { readonly ok: false; readonly client: Client; readonly failure: V2Failure };

const MICROS = 1000;
const UNAVAILABLE = 'client: etcd cluster is unavailable or misconfigured';

/** Formats a failure, such as `client: etcd cluster is unavailable …; error #0: …`. */
export function formatV2Failure(failure: V2Failure): string {
  if (failure.type === 'one') return failure.error.message;
  const [first, ...rest] = failure.errors;
  if (first === undefined) return UNAVAILABLE;
  return `${UNAVAILABLE}; error #0: ${first.message}\n${rest.map((e, i) => `; error #${i + 1}: ${e.message}\n`).join('')}`;
}

/** Formats the details that etcdctl appends, one error per line. */
export const formatV2FailureDetail = (failure: V2Failure): string =>
  failure.type === 'one'
    ? ''
    : `${failure.errors.map((e, i) => `error #${i}: ${e.message}\n`).join('')}\n`;

/** Exits with an error in the format of the v2 key commands. */
export const failKeys = (code: number, failure: V2Failure): never =>
  stop(code, `Error:  ${formatV2Failure(failure)}\n${formatV2FailureDetail(failure)}`);

const goAddress = (address: string): string => address.replace(/^localhost:/, '127.0.0.1:');

/** Converts one endpoint's outcome to an error. Returns undefined on success. */
export function endpointError(endpoint: Endpoint, outcome: HttpOutcome): EndpointError | undefined {
  switch (outcome.type) {
    case 'refused':
      // The gRPC and HTTP libraries share this message, apart from gRPC's prefix.
      if (outcome.why !== undefined)
        return {
          message: outcome.why.message.replace(
            /^(?:transport: authentication handshake failed|error reading server preface): /,
            '',
          ),
          connection: false,
        };
      return {
        message: `dial tcp ${goAddress(endpoint.address)}: connect: connection refused`,
        connection: true,
      };
    case 'broken':
      return { message: outcome.begun ? 'unexpected EOF' : 'EOF', connection: false };
    case 'head-timeout':
      return {
        message: `client: endpoint ${endpoint.base} exceeded header timeout`,
        connection: false,
      };
    case 'deadline':
      return { message: 'context deadline exceeded', connection: true };
    case 'response':
      if (outcome.status < 500 || outcome.status > 599) return undefined;
      return outcome.status === 500 || outcome.status === 503
        ? { message: `client: etcd member ${endpoint.base} has no leader`, connection: false }
        : {
            message: `client: etcd member ${endpoint.base} returns server error [${outcome.status}]`,
            connection: false,
          };
  }
}

/**
 * Handles other events that arrive while a request is in flight. By default, a signal exits the
 * command.
 */
export type OtherEventHandler = (answer: IoResult) => void;

export const endOnSignal: OtherEventHandler = (answer) => {
  if (answer.type === 'signal') stop(answer.signal === 'INT' ? 130 : 143, '');
};

/**
 * Sends a request to one endpoint and waits for the outcome. A `totalMicros` of 0 means no timeout.
 */
export function* exchange(
  ctx: ScriptContext,
  endpoint: Endpoint,
  request: V2Request,
  options: {
    readonly offer?: ClientTlsConfig | undefined;
    readonly authorization: string;
    readonly headMicros: number;
    readonly totalMicros: number;
    readonly onOther?: OtherEventHandler;
  },
): Generator<IoRequest, HttpOutcome, IoResult> {
  ctx.request(1, {
    endpoint: endpoint.address,
    method: request.method,
    target: request.target,
    headers: [
      ['Host', endpoint.base.replace(/^[^/]*\/\//, '')],
      ['User-Agent', 'Go-http-client/1.1'],
      ...(options.authorization === '' ? [] : [['Authorization', options.authorization] as const]),
      ...(request.contentType === undefined
        ? []
        : [['Content-Type', request.contentType] as const]),
    ],
    body: request.body === undefined ? EMPTY_BYTES : encodeLossless(request.body),
    headMicros: options.headMicros,
    totalMicros: options.totalMicros,
    ...(ctx.start.hasTls === true
      ? {
          connection:
            endpoint.scheme === 'https'
              ? (options.offer ?? defaultTlsConfig(ctx))
              : ('plain' as const),
        }
      : {}),
  });
  for (;;) {
    const answer = yield { type: 'next', lines: false };
    if (answer.type === 'http' && answer.request === 1) return answer.outcome;
    (options.onOther ?? endOnSignal)(answer);
  }
}

/** Tries each endpoint in turn, starting with the one that responded last. */
export function* send(
  ctx: ScriptContext,
  client: Client,
  request: V2Request,
  onOther?: OtherEventHandler,
): Generator<IoRequest, V2ClientResult, IoResult> {
  const errors: EndpointError[] = [];
  const total = Number(flagInt(ctx, 'total-timeout')) / MICROS;
  if (request.endless !== true && total <= 0) return expired(client);
  for (let i = 0; i < client.endpoints.length; i++) {
    const index = (client.pinned + i) % client.endpoints.length;
    const endpoint = client.endpoints[index];
    if (endpoint === undefined) break;
    if (flagBool(ctx, 'debug'))
      ctx.stderr(
        `cURL Command: curl -X ${request.method} ${endpoint.base}${request.target}${request.body === undefined ? '' : ` -d ${goQuote(request.body)}`}\n`,
      );
    const unsupported = unsupportedScheme(endpoint, ctx.start.hasTls === true);
    if (unsupported !== undefined) {
      errors.push(unsupported);
      continue;
    }
    const outcome = yield* exchange(ctx, endpoint, request, {
      authorization: client.authorization,
      offer: client.offer,
      headMicros: Number(flagInt(ctx, 'timeout')) / MICROS,
      totalMicros: request.endless === true ? 0 : total,
      ...(onOther === undefined ? {} : { onOther }),
    });
    const error = endpointError(endpoint, outcome);
    if (error === undefined && outcome.type === 'response')
      return { ok: true, client: { ...client, pinned: index }, response: outcome };
    if (error === undefined) break;
    if (outcome.type === 'deadline') return expired(client);
    if (request.oneShot === true) return { ok: false, client, failure: { type: 'one', error } };
    errors.push(error);
  }
  return { ok: false, client, failure: { type: 'cluster', errors } };
}

const expired = (client: Client): V2ClientResult => ({
  ok: false,
  client,
  failure: { type: 'one', error: { message: 'context deadline exceeded', connection: true } },
});

/** Returns TLS settings with no client certificate and no trusted CAs. */
const defaultTlsConfig = ({ start }: ScriptContext): ClientTlsConfig => ({
  library: clientRules(start.profile).tlsLibrary,
  authorities: [],
  certificate: undefined,
  isTrusting: false,
});

/**
 * Returns an error for an unusable scheme. Without TLS, the plain port closes an https connection.
 */
function unsupportedScheme(endpoint: Endpoint, hasTls: boolean): EndpointError | undefined {
  if (endpoint.scheme === 'http' || (endpoint.scheme === 'https' && hasTls)) return undefined;
  if (endpoint.scheme === 'https') return { message: 'EOF', connection: false };
  return { message: `unsupported protocol scheme "${endpoint.scheme}"`, connection: false };
}

/** Returns the endpoints from the flags or the environment. */
function givenEndpoints(ctx: ScriptContext): readonly Endpoint[] {
  const text =
    ['endpoints', 'endpoint', 'peers'].map((name) => flagString(ctx, name)).find((t) => t !== '') ??
    'http://127.0.0.1:2379,http://127.0.0.1:4001';
  return text.split(',').map((one) => {
    const parsed = parseEndpoint(one);
    return parsed.type === 'ok' ? parsed.endpoint : stop(1, `${parsed.message}\n`);
  });
}

function* authorization(ctx: ScriptContext): Generator<IoRequest, string, IoResult> {
  const user = flagString(ctx, 'username');
  if (user === '') return '';
  const full = user.includes(':') ? user : `${user}:${yield* readHidden(ctx, 'Password: ')}`;
  return `Basic ${base64(encodeLossless(full))}`;
}

/** Builds TLS settings from the certificate flags. SRV discovery always fails here. */
function* offerOf(ctx: ScriptContext): Generator<IoRequest, ClientTlsConfig | undefined, IoResult> {
  const [cert = '', key = '', ca = ''] = ['cert-file', 'key-file', 'ca-file'].map((name) =>
    flagString(ctx, name),
  );
  const domain = flagString(ctx, 'discovery-srv');
  if (domain !== '')
    stop(
      1,
      `dns lookup errors: lookup _etcd-client-ssl._tcp.${domain}: no such host and lookup _etcd-client._tcp.${domain}: no such host\n`,
    );
  if ((cert === '') !== (key === ''))
    stop(1, `KeyFile and CertFile must both be present[key: ${key}, cert: ${cert}]\n`);
  const texts = new Map<string, string>();
  for (const path of [cert, key, ca].filter((one) => one !== '')) {
    const answer = yield { type: 'file', request: { type: 'read', path } };
    if (answer.type === 'file' && answer.answer.type === 'data')
      texts.set(path, decodeLossless(answer.answer.data));
    else
      stop(
        1,
        `open ${path}: ${answer.type === 'file' && answer.answer.type === 'error' ? answer.answer.message : 'is a directory'}\n`,
      );
  }
  if (texts.size === 0) return undefined;
  const must = <T>(loaded: TlsLoadResult<T>): T =>
    loaded.type === 'ok' ? loaded.value : stop(1, `${loaded.message}\n`);
  return {
    ...defaultTlsConfig(ctx),
    authorities: ca === '' ? [] : must(readAuthorities(texts.get(ca) ?? '')),
    certificate:
      cert === '' ? undefined : must(readKeyPair(texts.get(cert) ?? '', texts.get(key) ?? '')),
  };
}

/** Creates a client that uses the given endpoints without syncing. */
export function* unsyncedClient(ctx: ScriptContext): Generator<IoRequest, Client, IoResult> {
  const offer = yield* offerOf(ctx);
  const endpoints = givenEndpoints(ctx);
  return { offer, endpoints, pinned: 0, authorization: yield* authorization(ctx) };
}

/** Formats the endpoint list that --debug prints. */
export const endpointsLine = (client: Client): string =>
  `Cluster-Endpoints: ${client.endpoints.map((e) => e.base).join(', ')}\n`;

/**
 * Creates a client and syncs its endpoints from the member list, unless --no-sync is set. Exits if
 * no endpoint is reachable.
 */
export function* newClient(ctx: ScriptContext): Generator<IoRequest, Client, IoResult> {
  const client = yield* unsyncedClient(ctx);
  const debug = flagBool(ctx, 'debug');
  const synced = flagBool(ctx, 'no-sync') ? client : yield* sync(ctx, client, debug);
  if (debug) ctx.stderr(endpointsLine(synced));
  return synced;
}

function* sync(
  ctx: ScriptContext,
  client: Client,
  debug: boolean,
): Generator<IoRequest, Client, IoResult> {
  if (debug)
    ctx.stderr(
      `start to sync cluster using endpoints(${client.endpoints.map((e) => e.base).join(',')})\n`,
    );
  const result = yield* send(ctx, client, { method: 'GET', target: '/v2/members' });
  let found = result.client;
  if (!result.ok) {
    const errors = result.failure.type === 'one' ? [result.failure.error] : result.failure.errors;
    if (errors.every((e) => e.connection)) failKeys(2, result.failure);
  } else if (result.response.status === 200)
    found = publishedEndpoints(result.client, result.response.body);
  if (debug)
    ctx.stderr(`got endpoints(${found.endpoints.map((e) => e.base).join(',')}) after sync\n`);
  return found;
}

/** Switches to the client URLs of all members, keeping the endpoint that responded pinned. */
function publishedEndpoints(client: Client, body: Bytes): Client {
  const members = itemsOf(fieldOf(parseJson(decodeLossless(body)), 'members'));
  const urls = members.flatMap((m) => itemsOf(fieldOf(m, 'clientURLs')).map(textOf));
  const endpoints = urls.flatMap((url) => {
    const parsed = parseEndpoint(url);
    return parsed.type === 'ok' ? [parsed.endpoint] : [];
  });
  if (endpoints.length === 0)
    return stop(
      4,
      `etcd cluster has no published client endpoints.\nTry '--no-sync' if you want to access non-published client endpoints(${client.endpoints.map((e) => e.base).join(',')}).\nError:  client: no endpoints available\n`,
    );
  const current = client.endpoints[client.pinned]?.address;
  const pinned = endpoints.findIndex((e) => e.address === current);
  return { ...client, endpoints, pinned: Math.max(0, pinned) };
}
