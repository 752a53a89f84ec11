/**
 * `/v2/keys` (etcdserver/api/v2http/client.go). Plain reads are local, writes and quorum reads go
 * through the log, and watches wait for an event.
 */

import type { EventId } from '#base/brand.ts';
import { EMPTY_BYTES } from '#base/bytes.ts';
import { v2Error, V2Code } from '#etcd/v2store/error.ts';
import { parseForm } from '#etcd/v2store/form.ts';
import { parseKeyRequest, type KeyRequest } from '#etcd/v2store/key-request.ts';
import type { CallId } from '#etcd/server/contract/step.ts';
import {
  headerOf,
  rejectUnlessMethod,
  type ParsedHttpRequest,
} from '#etcd/server/responses/http-request.ts';
import { sendHead } from '#etcd/server/responses/http-head.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';
import {
  eventLine,
  sendKeyError,
  sendKeyResult,
  storeHeaders,
  traceV2Response,
  traceRequest,
} from '#etcd/server/responses/v2.ts';
import { proposeV2 } from '#etcd/server/proposals/propose-v2.ts';
import { mayUseKey } from '#etcd/server/v2/auth-access.ts';
import { wallNanos } from '#etcd/server/contract/wall-clock.ts';
import { KEYS } from '#etcd/server/state/v2-store.ts';

const NANOS_PER_SECOND = 1_000_000_000n;

export function serveKeys(server: ServerState, ask: ParsedHttpRequest): void {
  if (rejectUnlessMethod(server, ask, 'HEAD', 'GET', 'PUT', 'POST', 'DELETE')) return;
  const { item } = ask;
  const path = ask.path.slice('/v2/keys'.length);
  const event = traceRequest(server, ask, '/v2/keys', path);
  const isHead = item.method === 'HEAD';
  const form = parseForm({
    method: item.method,
    query: ask.query.slice(1),
    contentType: headerOf(item, 'content-type'),
    body: item.body,
  });
  if (!form.ok) {
    sendKeyError(server, item.id, v2Error(V2Code.InvalidForm, form.message), isHead, event);
    return;
  }
  const parsed = parseKeyRequest(item.method, path, form.form);
  if (!parsed.ok) {
    sendKeyError(server, item.id, parsed.error, isHead, event);
    return;
  }
  const use = {
    authorization: headerOf(item, 'authorization'),
    method: item.method,
    key: path,
    recursive: parsed.request.recursive,
  };
  if (!mayUseKey(server, use)) {
    sendKeyError(
      server,
      item.id,
      v2Error(V2Code.Unauthorized, 'Insufficient credentials'),
      isHead,
      event,
    );
    return;
  }
  serveKeyRequest(server, item.id, parsed.request, event);
}

function serveKeyRequest(
  server: ServerState,
  id: CallId,
  request: KeyRequest,
  event: EventId,
): void {
  const { method, recursive, sorted, noValueOnSuccess: noValue } = request;
  const path = request.key === '/' ? KEYS : `${KEYS}${request.key}`;
  const isRead = method === 'HEAD' || (method === 'GET' && !request.quorum);
  if (isRead && !request.wait) {
    sendKeyResult(
      server,
      id,
      server.machine.v2.get(path, { recursive, sorted }, wallNanos(server)),
      { isHead: method === 'HEAD', noValue },
      event,
    );
  } else if (isRead) watch(server, id, path, request, event);
  else {
    server.calls.open({
      id,
      method: '/v2/keys',
      token: '',
      event,
      http: { kind: 'v2', started: false },
    });
    server.v2.set(id, { type: 'keys', noValue });
    propose(server, id, path, request, event);
  }
}

/**
 * Returns the expiration time for a TTL starting now, in Unix nanoseconds. Overflows wrap at int64,
 * as in Go.
 */
const expirationOf = (server: ServerState, ttl: bigint | undefined): bigint =>
  ttl === undefined
    ? 0n
    : BigInt.asIntN(64, wallNanos(server) + BigInt.asIntN(64, ttl * NANOS_PER_SECOND));

function propose(
  server: ServerState,
  id: CallId,
  path: string,
  r: KeyRequest,
  event: EventId,
): void {
  proposeV2(
    server,
    { type: 'call', call: id },
    {
      Method: r.method === 'GET' ? 'QGET' : r.method,
      path,
      value: r.value,
      Dir: r.dir,
      prevValue: r.prevValue,
      PrevIndex: r.prevIndex,
      PrevExist: r.prevExist,
      Expiration: expirationOf(server, r.ttl),
      Since: r.waitIndex,
      Wait: r.wait,
      Recursive: r.recursive,
      Sorted: r.sorted,
      Quorum: r.quorum,
      Stream: r.stream,
      Refresh: r.refresh,
    },
    event,
  );
}

function watch(
  server: ServerState,
  id: CallId,
  path: string,
  { recursive, stream, waitIndex }: KeyRequest,
  event: EventId,
): void {
  const result = server.machine.v2.watch(path, { recursive, stream }, waitIndex);
  if (!result.ok) {
    sendKeyError(server, id, result.error, false, event);
    return;
  }
  server.calls.open({
    id,
    method: '/v2/keys',
    token: '',
    event,
    http: { kind: 'v2', started: true },
  });
  server.v2.set(id, { type: 'watch', watcher: result.watcher.id, stream });
  // Send the head immediately so that the client knows the watch is established.
  sendHead(
    server,
    id,
    { status: 200, headers: storeHeaders(server, result.watcher.startIndex) },
    undefined,
    event,
  );
}

/** Delivers pending events to v2 watch calls. */
export function deliverV2Watches(server: ServerState): void {
  for (const id of server.v2.watches()) {
    const state = server.v2.get(id);
    if (state?.type !== 'watch') continue;
    const watcher = server.machine.v2.hub.watchers.get(state.watcher);
    if (
      watcher === undefined ||
      (watcher.queue.length === 0 && !watcher.isClosed) ||
      !server.calls.hasRoom(id)
    )
      continue;
    const events = state.stream ? watcher.queue : watcher.queue.slice(0, 1);
    watcher.queue = [];
    const isLast = !state.stream || watcher.isClosed;
    const index = events.at(-1)?.etcdIndex ?? server.machine.v2.index;
    const fields = {
      client: id.client,
      call: id.call,
      watch: watcher.id,
      events: events.length,
      revision: index,
    };
    const event = server.out.emit(
      'watch-delivered',
      fields,
      server.out.lastApplied ?? server.out.cause,
    );
    for (const [i, one] of events.entries()) {
      const body = eventLine(one);
      server.calls.sent(id, body.length);
      server.out.reply(
        { type: 'http-body', id, body, last: isLast && i === events.length - 1 },
        event,
      );
    }
    if (!isLast) continue;
    if (events.length === 0)
      server.out.reply({ type: 'http-body', id, body: EMPTY_BYTES, last: true }, event);
    traceV2Response(server, id, '', index, event);
    server.machine.v2.hub.remove(watcher.id);
    server.v2.take(id);
    server.calls.close(id);
  }
}
