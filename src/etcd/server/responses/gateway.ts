/**
 * Responses to HTTP calls: the gateway's JSON for unary calls and streams (grpc-gateway v1), and
 * health check results.
 */

import { Code, type ApiError } from '#etcd/api/errors.ts';
import {
  errorBody,
  gatewayStatus,
  isGateway2,
  streamErrorLine,
  streamResultLine,
} from '#etcd/api/json/gateway.ts';
import { goJsonString, messageToJson, messageToProtoJson } from '#etcd/api/json/encode.ts';
import { methodByPath } from '#etcd/api/rpc.ts';
import type { EventId } from '#base/brand.ts';
import { EMPTY_BYTES, utf8 } from '#base/bytes.ts';
import { sendKeyError, sendMessage } from '#etcd/server/responses/v2.ts';
import type { HttpResponseState, OpenCall } from '#etcd/server/state/calls.ts';
import {
  sendHead,
  sendPlainError,
  sendHttpResponse,
  type Header,
} from '#etcd/server/responses/http-head.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';
import { sendMemberResponse, failMemberChange } from '#etcd/server/responses/v2-members.ts';
import { gatewayOf, hasNewerGatewayErrors, versionRules } from '#etcd/server/contract/versions.ts';
import { respondToPeerCall, endPeerCall } from '#etcd/server/responses/peer-calls.ts';
import type { V2Call } from '#etcd/server/state/v2-calls.ts';
import { v2Error, V2Code } from '#etcd/v2store/error.ts';

const JSON_TYPE: Header = ['Content-Type', 'application/json'];
const GRPC_TYPE: Header = ['Grpc-Metadata-Content-Type', 'application/grpc'];
const TRAILER: Header = ['Trailer', 'Grpc-Trailer-Content-Type'];

/** Sends a response message to an HTTP client. */
export function httpMessage(
  server: ServerState,
  call: OpenCall,
  http: HttpResponseState,
  response: object,
  event: EventId,
): void {
  if (http.kind === 'health') return sendHealth(server, call, undefined, event);
  if (http.kind === 'probe')
    return sendProbe(
      server,
      call,
      { ...http, lines: [...(http.lines ?? []), '[+]linearizable_read ok'] },
      event,
    );
  if (http.kind === 'peer') return respondToPeerCall(server, call, response, event);
  if (http.kind === 'v2') return sendMemberResponse(server, call, response, event);
  const type = methodByPath(call.method)?.responseType ?? '';
  if (http.kind === 'unary') {
    const gateway = gatewayOf(server.config);
    const isSpaced = gateway === '3.5 of Debian';
    const json = isGateway2(gateway)
      ? messageToProtoJson(type, response, isSpaced)
      : messageToJson(type, response);
    const chunked = isGateway2(gateway) && http.takesTrailers === true;
    // Only early v2 gateways set Content-Length regardless of size.
    sendHttpResponse(
      server,
      call.id,
      { status: 200, headers: [JSON_TYPE, GRPC_TYPE], chunked, tellsLength: isSpaced && !chunked },
      json,
      event,
    );
    return;
  }
  openStream(server, call, http, { status: 200, hasMessage: true }, event);
  const body = utf8(streamResultLine(messageToJson(type, response)));
  server.calls.sent(call.id, body.length);
  server.out.reply({ type: 'http-body', id: call.id, body, last: false }, event);
}

/** Fails a v2 call whose request timed out or was not applied. */
function failV2(
  server: ServerState,
  open: OpenCall,
  error: Pick<ApiError, 'code' | 'message'>,
  cause: EventId,
): void {
  const state: V2Call | undefined = server.v2.take(open.id);
  if (state?.type === 'members') failMemberChange(server, open.id, state, error, cause);
  else if (state?.type === 'auth')
    sendMessage(server, open.id, 500, 'Internal Server Error', cause);
  else sendKeyError(server, open.id, v2Error(V2Code.RaftInternal, error.message), false, cause);
}

/** Ends an HTTP call. Sends nothing for a unary call that already succeeded. */
export function httpEnd(
  server: ServerState,
  call: OpenCall,
  http: HttpResponseState,
  error: Pick<ApiError, 'code' | 'message'>,
  event: EventId,
): void {
  const { code } = error;
  const gateway = gatewayOf(server.config);
  if (http.kind === 'health') {
    if (code === 0) return;
    // 3.5 reports the failed read as the reason.
    sendHealth(server, call, `RANGE ERROR:${error.message}`, event);
    return;
  }
  if (http.kind === 'probe') {
    if (code === 0) return;
    sendProbe(
      server,
      call,
      { ...http, lines: [...(http.lines ?? []), `[-]linearizable_read failed: ${error.message}`] },
      event,
    );
    return;
  }
  if (http.kind === 'peer') return endPeerCall(server, call, error, event);
  if (http.kind === 'v2') {
    if (code !== 0) failV2(server, call, error, event);
    return;
  }
  if (http.kind === 'unary') {
    if (code === 0) return;
    const isNewer = isGateway2(gateway);
    const chunked = !hasNewerGatewayErrors(gateway, server.config) || http.takesTrailers === true;
    const headers = [
      ...(isNewer ? newerErrorHeaders(error) : [JSON_TYPE]),
      ...(chunked ? [TRAILER] : []),
    ];
    sendHttpResponse(
      server,
      call.id,
      { status: gatewayStatus(code, gateway), headers, chunked },
      errorBody(error, gateway),
      event,
    );
    return;
  }
  openStream(
    server,
    call,
    http,
    { status: code === 0 ? 200 : gatewayStatus(code, gateway), hasMessage: false },
    event,
  );
  server.out.reply(
    {
      type: 'http-body',
      id: call.id,
      body: code === 0 ? EMPTY_BYTES : utf8(streamErrorLine(error, gateway)),
      last: true,
    },
    event,
  );
}

/**
 * Returns the newer gateway's error headers, which include Www-Authenticate for Unauthenticated.
 */
export const newerErrorHeaders = ({
  code,
  message,
}: Pick<ApiError, 'code' | 'message'>): readonly Header[] =>
  code === Code.Unauthenticated ? [JSON_TYPE, ['Www-Authenticate', message]] : [JSON_TYPE];

interface StreamHead {
  readonly status: number;
  /** Whether a stream message follows the head. */
  readonly hasMessage: boolean;
}

function openStream(
  server: ServerState,
  call: OpenCall,
  http: HttpResponseState,
  { status, hasMessage }: StreamHead,
  event: EventId,
): void {
  if (http.started) return;
  server.calls.open({ ...call, http: { ...http, started: true } });
  // A call that ends without a message never sends the metadata for this header. The newer gateway
  // then omits Content-Type as well.
  const isEmpty = !hasMessage && status === 200 && isGateway2(gatewayOf(server.config));
  sendHead(
    server,
    call.id,
    { status, headers: hasMessage ? [JSON_TYPE, GRPC_TYPE] : isEmpty ? [] : [JSON_TYPE] },
    undefined,
    event,
  );
}

/**
 * Sends the /livez or /readyz response: the check lines on failure or if verbose, followed by `ok`
 * on success.
 */
export function sendProbe(
  server: ServerState,
  call: Pick<OpenCall, 'id'>,
  { verbose, lines = [] }: HttpResponseState,
  event: EventId,
): void {
  const text = lines.map((line) => `${line}\n`).join('');
  if (lines.some((line) => line.startsWith('[-]')))
    return sendPlainError(server, call.id, { status: 503 }, text, event);
  const headers: readonly Header[] = [
    ['Content-Type', 'text/plain; charset=utf-8'],
    ['X-Content-Type-Options', 'nosniff'],
  ];
  sendHttpResponse(
    server,
    call.id,
    { status: 200, headers },
    `${verbose === true ? text : ''}ok\n`,
    event,
  );
}

/**
 * Sends the /health response.
 * @param reason why the member is unhealthy, or undefined if it is healthy
 */
export function sendHealth(
  server: ServerState,
  call: Pick<OpenCall, 'id'>,
  reason: string | undefined,
  event: EventId,
): void {
  const has = reason === undefined;
  server.metrics.add(has ? 'healthSuccess' : 'healthFailures');
  const more = !versionRules(server.config).healthIsRead
    ? ''
    : `,"reason":${goJsonString(reason ?? '')}`;
  const body = `{"health":"${has}"${more}}`;
  if (has)
    sendHttpResponse(
      server,
      call.id,
      { status: 200, detected: 'text/plain; charset=utf-8' },
      body,
      event,
    );
  else sendPlainError(server, call.id, { status: 503 }, body, event);
}
