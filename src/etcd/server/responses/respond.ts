/** Client responses, with etcd's response headers and trace events for each call's outcome. */

import type { ResponseHeader } from '#etcd/api/gen/rpc.ts';
import type { ApiError } from '#etcd/api/errors.ts';
import type { MessageCodec } from '#etcd/api/wire.ts';
import type { EventId } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { extended } from '#base/serializable.ts';
import type { OpenCall } from '#etcd/server/state/calls.ts';
import type { CallId } from '#etcd/server/contract/step.ts';
import { httpEnd, httpMessage } from '#etcd/server/responses/gateway.ts';
import { INNER_CLIENT } from '#etcd/server/state/outbox.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';
import { codeOf } from '#etcd/server/contract/versions.ts';

/** A response whose header may not be filled in yet. */
export type WithResponseHeader = { readonly header: ResponseHeader | undefined };

/** The part of a method descriptor needed to encode a response. */
export interface ResponseEncoder<Response> {
  readonly response: Pick<MessageCodec<Response>, 'encode'>;
}

/**
 * Builds this member's response header.
 * @param revision 0n for the store's current revision
 */
export const headerOf = (server: ServerState, revision: bigint): ResponseHeader => ({
  clusterId: server.clusterId,
  memberId: server.self,
  revision: revision === 0n ? BigInt(server.machine.kv.currentRevision) : revision,
  raftTerm: BigInt(server.machine.appliedTerm),
});

/** Builds a header with revision 0, for calls that etcd serves without reading the store. */
export const headerWithoutRevision = (server: ServerState): ResponseHeader => ({
  ...headerOf(server, 0n),
  revision: 0n,
});

/** Responds to a unary call and ends it. Does nothing if the call is already closed. */
export function respondUnary<Response extends WithResponseHeader>(
  server: ServerState,
  id: CallId,
  method: ResponseEncoder<Response>,
  response: Response,
  cause: EventId,
): void {
  const header = response.header ?? headerOf(server, 0n);
  const full = header.memberId === 0n ? headerOf(server, header.revision) : header;
  sendUnaryResponse(
    server,
    id,
    method,
    extended(response, { header: full }),
    Number(full.revision),
    cause,
  );
}

/** Responds without filling in a header, as etcd does for a few methods. */
export function respondWithoutHeader<Response extends WithResponseHeader>(
  server: ServerState,
  id: CallId,
  method: ResponseEncoder<Response>,
  response: Response,
  cause: EventId,
): void {
  sendUnaryResponse(server, id, method, response, 0, cause);
}

function sendUnaryResponse<Response extends object>(
  server: ServerState,
  id: CallId,
  method: ResponseEncoder<Response>,
  whole: Response,
  revision: number,
  cause: EventId,
): void {
  const call = server.calls.get(id);
  if (call === undefined) return;
  const event = server.out.emit(
    'request-answered',
    { client: id.client, call: id.call, code: 0, message: '', revision },
    cause,
  );
  if (isCounted(call)) {
    server.metrics.callsOf(call.method).sent++;
    server.metrics.handled(call, 0, server.out.now);
  }
  if (call.http === undefined) {
    sendMessage(server, id, method.response.encode(whole).finish(), event);
    server.out.reply({ type: 'end', id, code: 0, message: '' }, event);
  } else httpMessage(server, call, call.http, whole, event);
  server.calls.close(id);
}

function sendMessage(server: ServerState, id: CallId, body: Bytes, event: EventId): void {
  if (id.client !== INNER_CLIENT) server.metrics.add('clientSentBytes', body.length);
  server.out.reply({ type: 'message', id, body }, event);
}

/**
 * Reports whether a call passes through the gRPC server and so counts in its metrics. This includes
 * gateway calls.
 */
export const isCounted = ({ id, http }: Pick<OpenCall, 'id' | 'http'>): boolean =>
  id.client !== INNER_CLIENT &&
  (http === undefined || http.kind === 'unary' || http.kind === 'stream');

/** Ends a call with an error. Does nothing if the call is already closed. */
export function fail(
  server: ServerState,
  id: CallId,
  found: Pick<ApiError, 'code' | 'message'>,
  cause: EventId,
): void {
  const call = server.calls.get(id);
  if (call === undefined) return;
  const error = { code: codeOf(server.config, found), message: found.message };
  const event = server.out.emit(
    'request-answered',
    { client: id.client, call: id.call, code: error.code, message: error.message, revision: 0 },
    cause,
  );
  if (isCounted(call)) server.metrics.handled(call, error.code, server.out.now);
  if (call.http === undefined)
    server.out.reply({ type: 'end', id, code: error.code, message: error.message }, event);
  else httpEnd(server, call, call.http, error, event);
  server.calls.close(id);
}

/** Rejects a call that was never opened, so that it counts in no metric. */
export function rejectUnopened(
  server: ServerState,
  id: CallId,
  { code, message }: Pick<ApiError, 'code' | 'message'>,
  cause: EventId,
): void {
  const event = server.out.emit(
    'request-answered',
    { client: id.client, call: id.call, code, message, revision: 0 },
    cause,
  );
  server.out.reply({ type: 'end', id, code, message }, event);
}

/** Fails the call if there is an error, and returns whether it did. */
export function failIfError(
  server: ServerState,
  call: OpenCall,
  error: Pick<ApiError, 'code' | 'message'> | undefined,
): boolean {
  if (error !== undefined) fail(server, call.id, error, call.event);
  return error !== undefined;
}

/**
 * Sends one response on an open stream.
 * @returns its encoded size, or 0 for a call over HTTP
 */
export function stream<Response extends object>(
  server: ServerState,
  call: OpenCall,
  method: ResponseEncoder<Response>,
  response: Response,
  event: EventId,
): number {
  // Reload the call, since its HTTP head may have been sent.
  const now = server.calls.get(call.id) ?? call;
  if (isCounted(call)) server.metrics.callsOf(call.method).sent++;
  if (now.http !== undefined) {
    httpMessage(server, now, now.http, response, event);
    return 0;
  }
  const body = method.response.encode(response).finish();
  if (call.id.client !== INNER_CLIENT) server.calls.sent(call.id, body.length);
  sendMessage(server, call.id, body, event);
  return body.length;
}
