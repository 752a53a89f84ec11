/**
 * KV.RangeStream sends a range in chunks, all read at one revision (rangeStream in
 * server/etcdserver/v3_server.go). Only a cursor is kept between chunks, so memory does not grow
 * with the result, and a compaction can end the stream.
 */

import { simTime, type EventId, type SimTime } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { Code, type ApiError } from '#etcd/api/errors.ts';
import { RangeRequest_SortOrder, RangeResponse, type RangeRequest } from '#etcd/api/gen/rpc.ts';
import { KVService } from '#etcd/api/rpc.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import { corruptRangeResponse } from '#etcd/server/kv/injected-bugs.ts';
import { rangeIn, type ReadView } from '#etcd/server/kv/put-range-delete.ts';
import { fail, headerOf, stream } from '#etcd/server/responses/respond.ts';
import type { OpenCall } from '#etcd/server/state/calls.ts';
import type { RangeCursor } from '#etcd/server/state/range-streams.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';

/** etcd's initialStreamChunkLimit. */
const FIRST_CHUNK_KEYS = 10;

/** The virtual time that it takes to read and send a chunk. */
const chunkMicros = (keys: number, bytes: number): number => 100 + keys + Math.ceil(bytes / 1000);

/** Sends the first chunk of a read that is confirmed and permitted. */
export function startRangeStream(
  server: ServerState,
  call: OpenCall,
  request: RangeRequest,
  event: EventId,
): void {
  const limit = Number(request.limit);
  sendChunk(server, call, {
    call: call.id,
    event,
    request: {
      ...request,
      // The only other valid order is ascending by key, for which a range would fetch every key.
      sortOrder: RangeRequest_SortOrder.NONE,
      // A negative limit is kept, so that the first chunk has every key.
      limit: BigInt(limit === 0 ? FIRST_CHUNK_KEYS : Math.min(limit, FIRST_CHUNK_KEYS)),
    },
    keysMax: limit > 0 ? limit : Infinity,
    keysSent: 0,
    headerRevision: 0,
    dueAt: server.out.now,
  });
}

const canSend = ({ calls, loop }: ServerState, cursor: RangeCursor): boolean =>
  calls.hasRoom(cursor.call) && loop.backend.type === 'idle';

/** Sends the chunks that are due, as far as each client's flow control allows. */
export function deliverRangeChunks(server: ServerState): void {
  for (const cursor of server.rangeStreams.all()) {
    const call = server.calls.get(cursor.call);
    if (call === undefined) server.rangeStreams.remove(cursor.call);
    else if (cursor.dueAt <= server.out.now && canSend(server, cursor))
      sendChunk(server, call, cursor);
  }
}

/** Returns when the next chunk is due. A stream that is not being read schedules nothing. */
export function nextChunkTimer(server: ServerState): SimTime | undefined {
  let at: SimTime | undefined;
  for (const cursor of server.rangeStreams.all())
    if (canSend(server, cursor) && (at === undefined || cursor.dueAt < at)) at = cursor.dueAt;
  return at;
}

function sendChunk(server: ServerState, call: OpenCall, cursor: RangeCursor): void {
  const { request, event } = cursor;
  const { kv } = server.machine;
  const uncounted: ReadView = { range: (r) => kv.range({ ...r, stopsAtLimit: true }) };
  const result = rangeIn(request.countOnly ? kv : uncounted, request, versionRules(server.config));
  server.metrics.add('ranges');
  server.metrics.worked('Range', result.ok, 0);
  if (!result.ok) return end(server, cursor, result.error);

  const read = corruptRangeResponse(server, request, result.response, call.id.call);
  const { kvs, more } = read;
  const headerRevision = cursor.headerRevision || Number(read.header?.revision ?? 0n);
  const keysSent = cursor.keysSent + kvs.length;
  // As in etcd, a chunk that is sorted by another target may not end with its greatest key.
  const rest: RangeRequest = {
    ...request,
    key: keyAfter(kvs.at(-1)?.key ?? request.key),
    revision: request.revision > 0n ? request.revision : BigInt(headerRevision),
  };
  const send = (chunk: Partial<RangeResponse>): number =>
    stream(
      server,
      call,
      KVService.RangeStream,
      { rangeResponse: { ...RangeResponse.create(), ...chunk } },
      event,
    );

  if (more && keysSent < cursor.keysMax) {
    const bytes = send({ kvs });
    const limit = adjustLimit(Number(request.limit), bytes, server.config.maxRequestBytes);
    server.rangeStreams.set({
      ...cursor,
      request: { ...rest, limit: BigInt(Math.min(limit, cursor.keysMax - keysSent)) },
      keysSent,
      headerRevision,
      dueAt: simTime(server.out.now + chunkMicros(kvs.length, bytes)),
    });
    return;
  }
  const count = request.countOnly ? read.count : BigInt(keysSent + (more ? countOf(kv, rest) : 0));
  send({ header: headerOf(server, BigInt(headerRevision)), kvs, more, count });
  end(server, cursor, { code: Code.OK, message: '' });
}

function end(
  server: ServerState,
  { call, event }: RangeCursor,
  status: Pick<ApiError, 'code' | 'message'>,
): void {
  server.rangeStreams.remove(call);
  fail(server, call, status, event);
}

function keyAfter(key: Bytes): Bytes {
  const next = new Uint8Array(key.length + 1);
  next.set(key);
  return next;
}

function countOf(view: ReadView, { key, rangeEnd, revision }: RangeRequest): number {
  const result = view.range({ key, rangeEnd, revision: Number(revision), countOnly: true });
  return result.type === 'range' ? result.count : 0;
}

/** Returns the next chunk's key limit, which moves its size toward `targetBytes`. */
function adjustLimit(limit: number, bytes: number, targetBytes: number): number {
  if (bytes < Math.floor(targetBytes / 2)) return limit * 2;
  return bytes > targetBytes * 2 ? Math.max(1, Math.floor(limit / 2)) : limit;
}
