/**
 * Forwards HTTP/1 requests (JSON gateway, v2, health, version and metrics) to a member and relays
 * the responses.
 */

import type { IncomingMessage, ServerResponse } from 'node:http';

import { Code, type ApiError } from '#etcd/api/errors.ts';
import {
  errorBody,
  gatewayMethod,
  gatewayStatus,
  streamErrorLine,
  type GatewayRelease,
} from '#etcd/api/json/gateway.ts';
import { CORS } from '#etcd/server/responses/http-head.ts';
import type { CallEvent } from '#terminal/program.ts';
import type { CallHandle, Connection } from '#node/server/connection.ts';
import { processMetrics } from '#node/server/ports/process-metrics.ts';

/** Allowance for base64 and field names. */
const JSON_FACTOR = 1.5;
const JSON_BYTES = 64 * 1024;

const TRAILER = 'Grpc-Trailer-Content-Type';

/** A request target may be an absolute URL, as in proxy requests. */
const AUTHORITY = /^https?:\/\/[^/?]*/i;

const pathOf = ({ url = '' }: IncomingMessage): string =>
  url.replace(AUTHORITY, '').split('?', 1).join();

/** Converts Node's flat list of raw headers to name-value pairs. */
const pairsOf = (raw: readonly string[]): readonly (readonly [string, string])[] =>
  Array.from(
    { length: raw.length / 2 },
    (_, i) => [raw[2 * i] ?? '', raw[2 * i + 1] ?? ''] as const,
  );

/** Forwards a request once its body is complete. */
export function serveHttp(
  request: IncomingMessage,
  response: ServerResponse,
  connection: Connection,
): void {
  const max = Math.ceil(connection.requestBytesMax * JSON_FACTOR) + JSON_BYTES;
  const parts: Buffer[] = [];
  let bytes = 0;
  let call: CallHandle | undefined;
  response.sendDate = false;
  // Go's server sends `Connection` only where it differs from the default of the HTTP version.
  if ((request.httpVersion === '1.0') !== response.shouldKeepAlive)
    response.removeHeader('connection');
  request.on('data', (data: Buffer) => {
    bytes += data.length;
    if (bytes <= max) parts.push(data);
  });
  request.on('end', () => {
    if (bytes > max) {
      refuse(response, `grpc: received message larger than max (${bytes} vs. ${max})`);
      return;
    }
    call = connection.open(
      request.headers['user-agent'] ?? '',
      {
        do: 'http',
        method: request.method ?? 'GET',
        target: (request.url ?? '').replace(AUTHORITY, '') || '/',
        headers: pairsOf(request.rawHeaders),
        body: Buffer.concat(parts),
      },
      (event) => respond(response, event, (taken) => call?.take(taken)),
    );
  });
  response.on('error', () => undefined); // Disconnects are handled by the `close` event.
  response.on('close', () => {
    if (!response.writableFinished) call?.cancel();
  });
}

/** The page is too long for a `Content-Length`, so text can be appended to it. */
const isMetricsPage = ({ req, statusCode }: ServerResponse): boolean =>
  statusCode === 200 && pathOf(req) === '/metrics';

function respond(response: ServerResponse, event: CallEvent, take: (bytes: number) => void): void {
  if (event.type === 'http-head') {
    response.writeHead(event.status, event.headers.flat());
    // This is the only trailer that etcd sends. It follows a failed gateway call.
    if (event.headers.some(([name, value]) => name === 'Trailer' && value === TRAILER))
      response.addTrailers({ [TRAILER]: 'application/grpc' });
    // A v2 watch must get its headers right away. Deferring the flush lets an immediate body be
    // sent with them.
    setImmediate(() => {
      if (!response.writableEnded) response.flushHeaders();
    });
  } else if (event.type === 'http-body') {
    const { body, last } = event;
    if (body.length > 0) response.write(body, () => take(body.length));
    if (last) response.end(isMetricsPage(response) ? processMetrics() : undefined);
  } else if (event.type === 'end') {
    // An HTTP call only ends this way when it hits a limit or the cluster is reset.
    if (response.headersSent) response.destroy();
    else refuse(response, event.message, event.code);
  }
}

/**
 * Returns the gateway's error during a graceful shutdown.
 *
 * The texts are those of grpc-go: 1.26 in etcd 3.4, and a recent version since. etcd stops its gRPC
 * server first, so the gateway, which is a gRPC client, reports how its own call ended.
 */
function shutdownError(
  gateway: GatewayRelease,
  isSecure: boolean,
  hasResponded: boolean,
): Pick<ApiError, 'code' | 'message'> {
  const isOld = gateway === '3.4';
  if (!isSecure) {
    const message = isOld ? 'transport is closing' : 'error reading from server: EOF';
    return { code: Code.Unavailable, message };
  }
  if (hasResponded)
    return { code: Code.Internal, message: 'server closed the stream without sending trailers' };
  const message = isOld
    ? 'OK: HTTP status code 200; transport: missing content-type field'
    : 'malformed header: missing HTTP content-type';
  return { code: Code.Unknown, message };
}

/** Fails an open gateway call because its member shuts down. Other requests get no response. */
export function endForShutdown(
  response: ServerResponse,
  gateway: GatewayRelease,
  isSecure: boolean,
): void {
  const method = gatewayMethod(pathOf(response.req));
  if (method === undefined) return;
  const error = shutdownError(gateway, isSecure, response.headersSent);
  if (!response.headersSent) {
    response.statusCode = gatewayStatus(error.code, gateway);
    for (const [name, value] of CORS) response.setHeader(name, value);
    response.setHeader('Content-Type', 'application/json').setHeader('Connection', 'close');
  }
  response.end((method.kind === 'unary' ? errorBody : streamErrorLine)(error, gateway));
}

/** Responds with an error in the JSON gateway's format. */
function refuse(
  response: ServerResponse,
  message: string,
  code: number = Code.ResourceExhausted,
): void {
  response.writeHead(code === Code.Unavailable ? 503 : 429, { 'Content-Type': 'application/json' });
  response.end(JSON.stringify({ error: message, message, code }));
}
