/**
 * Routes HTTP requests to version, health, metrics and the JSON gateway. Any other path gets Go's
 * 404 response.
 */

import { simTime } from '#base/brand.ts';
import { requestFromJson } from '#etcd/api/json/request.ts';
import { errorBody, gatewayMethod, gatewayStatus, isGateway2 } from '#etcd/api/json/gateway.ts';
import { LeaseService, type Method } from '#etcd/api/rpc.ts';
import { Code, type ApiError } from '#etcd/api/errors.ts';
import { goJsonString } from '#etcd/api/json/encode.ts';
import { jsonValues, scanJson } from '#etcd/api/json/scan.ts';
import { EMPTY_BYTES, fromUtf8 } from '#base/bytes.ts';
import { decodePath, encodePath } from '#etcd/v2store/form.ts';
import {
  framingOf,
  headerOf,
  rejectUnlessMethod,
  type ParsedHttpRequest,
  type HttpItem,
} from '#etcd/server/responses/http-request.ts';
import { CERTIFICATE_MARK } from '#etcd/server/contract/step.ts';
import {
  sendHead,
  sendPlainError,
  sendHttpResponse,
  type Framing,
  type Header,
} from '#etcd/server/responses/http-head.ts';
import { formatMetrics } from '#etcd/server/metrics/page.ts';
import { notFound, servePeer, serveVersion } from '#etcd/server/http/peer-port.ts';
import { probeChecks, serveHealth, serveProbe } from '#etcd/server/http/health.ts';
import { BAD_REQUEST, readRequest, refuseRequest } from '#etcd/server/http/read-request.ts';
import { basicStatusOf } from '#etcd/raft/status.ts';
import { formatId } from '#etcd/server/contract/ids.ts';
import { coreOf, holdItem, type ServerState } from '#etcd/server/state/server-state.ts';
import { isTokenPending } from '#etcd/server/auth/pending-token.ts';
import { relayProposal } from '#etcd/server/proposals/peer-proposals.ts';
import { DEADLINE_EXCEEDED, onClientItem, openCall } from '#etcd/server/requests/dispatch.ts';
import { serveV2 } from '#etcd/server/v2/routes.ts';
import {
  gatewayOf,
  hasNewerGatewayErrors,
  servesV2,
  versionRules,
} from '#etcd/server/contract/versions.ts';
import { metricsUrlsOf } from '#etcd/server/contract/settings.ts';

/** Handles an HTTP request. Client requests wait until the member is serving. */
export function onHttp(server: ServerState, sent: HttpItem): void {
  const isPeer = isAddressedTo(server, sent, [
    ...server.config.peerUrls,
    ...server.config.listenPeerUrls,
  ]);
  if (!server.loop.isServing && !isPeer) return holdItem(server, sent);
  const item = readRequest(sent);
  if (item.type !== 'http') return refuseRequest(server, sent, item);
  const cut = item.target.indexOf('?');
  const path = decodePath(cut < 0 ? item.target : item.target.slice(0, cut));
  if (path === undefined) return refuseRequest(server, item, BAD_REQUEST);
  const ask: ParsedHttpRequest = {
    item,
    event: item.cause,
    path,
    query: cut < 0 ? '' : item.target.slice(cut),
    isPeer,
  };
  if (item.method === 'OPTIONS' && !ask.isPeer) {
    sendHead(server, item.id, { status: 200 }, 0, ask.event);
    server.out.reply({ type: 'http-body', id: item.id, body: EMPTY_BYTES, last: true }, ask.event);
    return;
  }
  const clean = cleanPath(path);
  const isFolder = ask.isPeer
    ? path === '/members/promote' || path === '/raft/stream'
    : path === '/v3';
  if (clean !== path || isFolder) redirect(server, ask, clean === path ? `${path}/` : clean);
  else if (ask.isPeer) servePeer(server, ask);
  else if (isAddressedTo(server, item, metricsUrlsOf(server.config)))
    serveMonitoring(server, ask, true);
  else serveClient(server, ask);
}

/**
 * Reports whether the request was addressed to one of `urls`. All ports share one handler, so the
 * Host header identifies the port.
 */
function isAddressedTo(server: ServerState, item: HttpItem, urls: readonly string[]): boolean {
  const host = headerOf(item, 'host');
  const portOf = (text: string): string => /:(\d+)\/*$/.exec(text)?.[1] ?? '';
  const port = portOf(host);
  return (
    port !== '' &&
    urls.some((url) => portOf(url) === port) &&
    !server.config.clientUrls.some((url) => portOf(url) === port)
  );
}

/** Removes empty, `.` and `..` segments, as Go's ServeMux does. */
function cleanPath(path: string): string {
  const out: string[] = [];
  for (const segment of path.split('/')) {
    if (segment === '..') out.pop();
    else if (segment !== '' && segment !== '.') out.push(segment);
  }
  return `/${out.join('/')}${path.endsWith('/') && out.length > 0 ? '/' : ''}`;
}

function redirect(server: ServerState, ask: ParsedHttpRequest, to: string): void {
  const location = `${encodePath(to)}${ask.query}`;
  const isRead = ask.item.method === 'GET' || ask.item.method === 'HEAD';
  const headers: readonly Header[] = [
    ...(isRead ? [['Content-Type', 'text/html; charset=utf-8'] as const] : []),
    ['Location', location],
  ];
  const href = location.replaceAll('&', '&amp;').replaceAll('"', '&#34;').replaceAll('<', '&lt;');
  const body = isRead ? `<a href="${href}">Moved Permanently</a>.\n\n` : '';
  sendHttpResponse(server, ask.item.id, framingOf(ask, 301, headers), body, ask.event);
}

function serveClient(server: ServerState, ask: ParsedHttpRequest): void {
  const { path, item, event } = ask;
  if (/^\/v3(beta)?\//.test(path)) serveGateway(server, ask);
  else if (servesV2(server.config) && serveV2(server, ask)) return;
  else if (path === '/version') serveVersion(server, ask);
  else if (path === '/config/local/log' && versionRules(server.config).hasLogLevelPage) {
    if (!rejectUnlessMethod(server, ask, 'PUT')) serveLogLevel(server, ask);
  } else if (path === '/debug/vars') {
    const body = `{\n"cmdline": ["etcd"],\n"raft.status": ${raftStatus(server)}\n}\n`;
    sendHttpResponse(
      server,
      item.id,
      framingOf(ask, 200, [['Content-Type', 'application/json; charset=utf-8']]),
      body,
      event,
    );
  } else serveMonitoring(server, ask, !servesV2(server.config));
}

/** Serves health and metrics, the only endpoints on a `--listen-metrics-urls` port. */
function serveMonitoring(server: ServerState, ask: ParsedHttpRequest, withProbes: boolean): void {
  const { path, item, event } = ask;
  const checks =
    withProbes && versionRules(server.config).hasProbes ? probeChecks(server, path) : undefined;
  if (path === '/health') {
    if (!rejectUnlessMethod(server, ask, 'GET')) serveHealth(server, item.id, ask.query, event);
  } else if (checks !== undefined) {
    if (!rejectUnlessMethod(server, ask, 'GET'))
      serveProbe(server, item.id, checks, ask.query, event);
  } else if (path === '/metrics') {
    const escaping = isGateway2(gatewayOf(server.config)) ? '; escaping=underscores' : '';
    const type: Header = ['Content-Type', `text/plain; version=0.0.4; charset=utf-8${escaping}`];
    sendHttpResponse(server, item.id, framingOf(ask, 200, [type]), formatMetrics(server), event);
  } else notFound(server, ask);
}

const ROLE_NAMES = {
  leader: 'StateLeader',
  follower: 'StateFollower',
  candidate: 'StateCandidate',
  'pre-candidate': 'StatePreCandidate',
} as const;
const FLOW_NAMES = {
  probe: 'StateProbe',
  replicate: 'StateReplicate',
  snapshot: 'StateSnapshot',
} as const;

/** Formats the Raft status as etcd's Raft library does. */
function raftStatus(server: ServerState): string {
  const { id, term, vote, commit, lead, role, applied, progressById, transferee } = basicStatusOf(
    coreOf(server),
  );
  const progress = [...progressById].map(
    ([peer, { match, next, state }]) =>
      `"${formatId(peer)}":{"match":${match},"next":${next},"state":"${FLOW_NAMES[state]}"}`,
  );
  return (
    `{"id":"${formatId(id)}","term":${term},"vote":"${formatId(vote)}","commit":${commit},"lead":"${formatId(lead)}",` +
    `"raftState":"${ROLE_NAMES[role]}","applied":${applied},"progress":{${progress.join(',')}},"leadtransferee":"${formatId(transferee)}"}`
  );
}

/** Serves 3.4's log level endpoint. The level is validated but has no effect. */
function serveLogLevel(server: ServerState, ask: ParsedHttpRequest): void {
  const { item, event } = ask;
  const scanned = scanJson(fromUtf8(item.body));
  const refuse = (message: string): void =>
    sendHttpResponse(
      server,
      item.id,
      framingOf(ask, 400, [['Content-Type', 'application/json']]),
      `{"message":${goJsonString(message)}}`,
      event,
    );
  const node = scanned.type === 'ok' ? scanned.node : undefined;
  const level =
    node?.type === 'object'
      ? node.entries.findLast(([name]) => name.toLowerCase() === 'level')?.[1]
      : undefined;
  const isRead =
    node?.type === 'null' ||
    (node?.type === 'object' && [undefined, 'null', 'string'].includes(level?.type));
  if (!isRead) {
    refuse('Invalid json body');
    return;
  }
  const text = level?.type === 'string' ? level.text : '';
  if (LOG_LEVELS.test(text)) sendHttpResponse(server, item.id, framingOf(ask, 204), '', event);
  else refuse(`Invalid log level ${text}`);
}

const LOG_LEVELS = /^(?:c|critical|[0-5]|e|error|w|warning|n|notice|i|info|d|debug|t|trace)$/i;

/** gRPC timeout format: a number followed by a unit, from hours to nanoseconds. */
const GRPC_TIMEOUT = /^[-+]?\d{1,18}[HMSmun]$/;
const UNIT_MICROS: Readonly<Record<string, number>> = {
  H: 3.6e9,
  M: 6e7,
  S: 1e6,
  m: 1000,
  u: 1,
  n: 0.001,
};

/**
 * The gateway calls the server under its own identity, so it cannot use a client certificate's
 * common name.
 */
const COMMON_NAME_IGNORED =
  'CommonName of client sending a request against gateway will be ignored and not used as expected';

function serveGateway(server: ServerState, ask: ParsedHttpRequest): void {
  const { item, path } = ask;
  if (server.machine.auth.isEnabled && headerOf(item, CERTIFICATE_MARK) !== '') {
    sendPlainError(server, item.id, framingOf(ask, 400), COMMON_NAME_IGNORED, ask.event);
    return;
  }
  const { hasAuthStatus, hasDowngradeMethod, gatewayHasHashKv } = versionRules(server.config);
  const isMissing =
    (!hasAuthStatus && path.endsWith('/auth/status')) ||
    (!hasDowngradeMethod && path.endsWith('/maintenance/downgrade')) ||
    (!gatewayHasHashKv && path.endsWith('/maintenance/hashkv'));
  const method = isMissing ? undefined : gatewayMethod(path);
  const hasPlainErrors = !isGateway2(gatewayOf(server.config));
  if (method === undefined) {
    if (hasPlainErrors)
      sendPlainError(server, item.id, framingOf(ask, 404), 'Not Found', ask.event);
    else sendGatewayError(server, ask, { code: Code.NotFound, message: 'Not Found' });
    return;
  }
  // Method override for clients that can only send forms. The gateway consumes the form, so the
  // resulting POST has no body.
  const isForm =
    item.method === 'POST' &&
    headerOf(item, 'content-type') === 'application/x-www-form-urlencoded';
  const override = isForm ? headerOf(item, 'x-http-method-override').toUpperCase() : '';
  if (item.method !== 'POST' || (override !== '' && override !== 'POST')) {
    if (hasPlainErrors)
      sendPlainError(server, item.id, framingOf(ask, 405), 'Method Not Allowed', ask.event);
    else sendGatewayError(server, ask, { code: Code.Unimplemented, message: 'Method Not Allowed' });
    return;
  }
  const timeout = headerOf(item, 'grpc-timeout');
  if (timeout !== '' && !GRPC_TIMEOUT.test(timeout)) {
    sendGatewayError(server, ask, {
      code: Code.InvalidArgument,
      message: `invalid grpc-timeout: ${timeout}`,
    });
    return;
  }
  // 0 means no timeout.
  const micros = Number(timeout.slice(0, -1)) * (UNIT_MICROS[timeout.slice(-1)] ?? 0);
  if (micros !== 0 && micros < 1) return sendGatewayError(server, ask, DEADLINE_EXCEEDED);
  openGatewayCall(
    server,
    override === '' ? ask : { ...ask, item: { ...item, body: EMPTY_BYTES } },
    method,
  );
  const deadline = server.out.now + Math.ceil(micros);
  if (micros > 0 && Number.isSafeInteger(deadline)) server.calls.limit(item.id, simTime(deadline));
}

/** Sends a gateway error before any call is opened. */
function sendGatewayError(
  server: ServerState,
  { item, event }: ParsedHttpRequest,
  error: Pick<ApiError, 'code' | 'message'>,
): void {
  const gateway = gatewayOf(server.config);
  const framing: Framing = {
    status: gatewayStatus(error.code, gateway),
    headers: [['Content-Type', 'application/json']],
  };
  sendHttpResponse(server, item.id, framing, errorBody(error, gateway), event);
}

function openGatewayCall(server: ServerState, ask: ParsedHttpRequest, method: Method): void {
  const { item, event } = ask;
  const text = fromUtf8(item.body);
  const isStream = method.kind !== 'unary';
  const [first = '', ...more] = isStream ? jsonValues(text) : [text];
  const gateway = gatewayOf(server.config);
  const isNewer = isGateway2(gateway);
  const hasNewerErrors = hasNewerGatewayErrors(gateway, server.config);
  const decoded = requestFromJson(gateway, method.requestType, first, hasNewerErrors);
  // The newer gateway opens a bidirectional stream before reading, and keeps it open if the body is
  // malformed.
  const isPassedOver = isNewer && method.kind === 'bidi' && decoded.type === 'error';
  if (decoded.type === 'error' && !isPassedOver) {
    const error = {
      code: isStream && !isNewer ? Code.Unknown : Code.InvalidArgument,
      message: decoded.message,
    };
    sendGatewayError(server, ask, error);
    return;
  }
  const token =
    headerOf(item, 'grpc-metadata-token') ||
    headerOf(item, 'authorization') ||
    headerOf(item, 'grpc-metadata-authorization');
  if (isTokenPending(server, token)) return holdItem(server, item);
  const isUnsaid = decoded.type === 'error' || (isStream && first.trim() === '');
  const body = isUnsaid ? EMPTY_BYTES : method.request.encode(decoded.message).finish();
  const trailers =
    hasNewerErrors && /trailers/i.test(headerOf(item, 'te')) ? { takesTrailers: true } : {};
  const http = { kind: isStream ? 'stream' : 'unary', started: false, ...trailers } as const;
  // A message with only default values is empty on the wire but must still be delivered.
  const isEmptyMessage = method.kind === 'bidi' && body.length === 0 && !isUnsaid;
  const apiVersion = headerOf(item, 'grpc-metadata-client-api-version');
  const requireLeader = headerOf(item, 'grpc-metadata-hasleader') === 'true';
  openCall(
    server,
    {
      type: 'call',
      id: item.id,
      method: method.path,
      body,
      token,
      requireLeader,
      ...(apiVersion !== '' && { apiVersion }),
      cause: item.cause,
    },
    http,
  );
  if (isEmptyMessage)
    onClientItem(server, { type: 'call-message', id: item.id, body, cause: event });
  for (const value of isPassedOver ? [] : more) {
    const next = requestFromJson(gateway, method.requestType, value);
    if (next.type === 'error') break; // The gateway stops reading, but the stream stays open.
    onClientItem(server, {
      type: 'call-message',
      id: item.id,
      body: method.request.encode(next.message).finish(),
      cause: event,
    });
  }
  // The gateway has no more requests to send.
  if (method === LeaseService.LeaseKeepAlive)
    onClientItem(server, { type: 'call-half-close', id: item.id, cause: event });
}

/** Tries the held items again. Those that must still wait are held again, in the same order. */
export function releaseHeldRequests(server: ServerState): void {
  if (!server.loop.isServing || server.held.length === 0) return;
  for (const item of server.held.splice(0)) {
    if (item.type === 'http') onHttp(server, item);
    else if (item.type === 'peer') relayProposal(server, item);
    else if (
      item.type === 'call' ||
      item.type === 'call-message' ||
      item.type === 'call-half-close' ||
      item.type === 'call-cancel'
    )
      onClientItem(server, item);
  }
}
