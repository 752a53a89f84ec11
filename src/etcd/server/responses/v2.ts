/**
 * v2 API responses: events and errors in etcd's format, and completion of calls that went through
 * the log.
 */

import { Code } from '#etcd/api/errors.ts';
import type { EventId } from '#base/brand.ts';
import { encodeLossless, utf8 } from '#base/bytes.ts';
import { eventJson, isCreated, type V2Event } from '#etcd/v2store/event.ts';
import { goTextJson } from '#etcd/v2store/go-text.ts';
import { v2ErrorJson, v2Status, type V2Error } from '#etcd/v2store/error.ts';
import type { V2Result } from '#etcd/v2store/store.ts';
import type { CallId } from '#etcd/server/contract/step.ts';
import type { ParsedHttpRequest } from '#etcd/server/responses/http-request.ts';
import { sendHttpResponse, type Header } from '#etcd/server/responses/http-head.ts';
import { formatId } from '#etcd/server/contract/ids.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';
import { KEYS } from '#etcd/server/state/v2-store.ts';

export const JSON_TYPE: Header = ['Content-Type', 'application/json'];
export const clusterHeader = (server: ServerState): Header => [
  'X-Etcd-Cluster-Id',
  formatId(server.clusterId),
];

/**
 * Returns the headers that describe the store's state.
 * @param index the store's index
 */
export const storeHeaders = (server: ServerState, index: number): readonly Header[] => [
  JSON_TYPE,
  clusterHeader(server),
  ['X-Etcd-Index', `${index}`],
  ['X-Raft-Index', `${server.loop.knownCommit}`],
  ['X-Raft-Term', `${server.machine.appliedTerm}`],
];

interface KeyResponseOptions {
  readonly isHead: boolean;
  /** `noValueOnSuccess`. */
  readonly noValue: boolean;
}

/** Traces the end of a request and returns the event. */
export const traceV2Response = (
  server: ServerState,
  { client, call }: CallId,
  message: string,
  index: number,
  cause: EventId,
): EventId =>
  server.out.emit(
    'request-answered',
    { client, call, code: message === '' ? Code.OK : Code.Unknown, message, revision: index },
    cause,
  );

/** Sends the result of a `/v2/keys` request. */
export function sendKeyResult(
  server: ServerState,
  id: CallId,
  result: V2Result,
  { isHead, noValue }: KeyResponseOptions,
  cause: EventId,
): void {
  if (!result.ok) {
    const { error } = result;
    sendKeyError(
      server,
      id,
      {
        ...error,
        cause: error.cause.startsWith(KEYS) ? error.cause.slice(KEYS.length) : error.cause,
      },
      isHead,
      cause,
    );
    return;
  }
  const { event } = result;
  const traced = traceV2Response(server, id, '', event.etcdIndex, cause);
  const framing = {
    status: isCreated(event) ? 201 : 200,
    headers: storeHeaders(server, event.etcdIndex),
    isHead,
  };
  sendHttpResponse(server, id, framing, `${eventJson(event, KEYS, noValue)}\n`, traced);
}

/** Sends an error for a `/v2/keys` request. */
export function sendKeyError(
  server: ServerState,
  id: CallId,
  error: V2Error,
  isHead: boolean,
  cause: EventId,
): void {
  const body = v2ErrorJson(error);
  const traced = traceV2Response(server, id, body, error.index, cause);
  const headers: readonly Header[] = [
    JSON_TYPE,
    clusterHeader(server),
    ['X-Etcd-Index', `${error.index}`],
  ];
  sendHttpResponse(server, id, { status: v2Status(error), headers, isHead }, `${body}\n`, traced);
}

/** Encodes a watch event as one line. */
export const eventLine = (event: V2Event) => utf8(`${eventJson(event, KEYS)}\n`);

/**
 * Sends an error for handlers other than `/v2/keys`, as a JSON message with no trailing newline.
 */
export function sendMessage(
  server: ServerState,
  id: CallId,
  status: number,
  message: string,
  cause: EventId,
  headers?: readonly Header[],
): void {
  const traced = traceV2Response(server, id, message, 0, cause);
  sendHttpResponse(
    server,
    id,
    { status, headers: [JSON_TYPE, ...(headers ?? [clusterHeader(server)])] },
    `{"message":${goTextJson(message)}}`,
    traced,
  );
}

/** Cleans up a v2 call after its client disconnects. */
export function dropV2(server: ServerState, id: CallId): void {
  const state = server.v2.take(id);
  if (state?.type === 'watch') server.machine.v2.hub.remove(state.watcher);
}

/** Traces the start of a request and returns the event. */
export const traceRequest = (
  server: ServerState,
  { item, event }: ParsedHttpRequest,
  route: string,
  key: string,
): EventId =>
  server.out.emit(
    'request-received',
    {
      client: item.id.client,
      call: item.id.call,
      method: `${item.method} ${route}`,
      key: encodeLossless(key),
      bytes: item.body.length,
    },
    event,
  );
