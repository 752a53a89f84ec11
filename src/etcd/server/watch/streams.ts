/**
 * Watch streams of clients (server/etcdserver/api/v3rpc/watch.go): each is one call with any number of watchers on one
 * stream of the store. What the store has for a stream is delivered at the end of each step.
 */

import type { ClientStream } from '#etcd/server/state/streams.ts';
import {
  WatchCreateRequest_FilterType,
  WatchRequest,
  type WatchCreateRequest,
  type WatchResponse as WatchMessage,
} from '#etcd/api/gen/rpc.ts';
import { WatchService } from '#etcd/api/rpc.ts';
import { ERRORS, statusText } from '#etcd/api/errors.ts';
import { type EventId, simTime } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import type { WatchResponse } from '#etcd/mvcc/watch/watcher.ts';
import type { WatchStream } from '#etcd/mvcc/watch/watch-stream.ts';
import { refuseWatch } from '#etcd/server/auth/permissions.ts';
import { headerOf, stream as respond } from '#etcd/server/answers/answer.ts';
import { breaks } from '#etcd/server/contract/broken-rules.ts';
import type { OpenCall } from '#etcd/server/state/calls.ts';
import type { CallId } from '#etcd/server/contract/step.ts';
import { toEventMessage } from '#etcd/server/answers/kv-messages.ts';
import { INNER_CLIENT } from '#etcd/server/state/outbox.ts';
import type { Parts } from '#etcd/server/state/parts.ts';
import { spoiltWatch } from '#etcd/server/kv/planted-faults.ts';
import { fragmentLimit, fragmentsOf } from '#etcd/server/watch/fragments.ts';
import { settingsOf } from '#etcd/server/contract/settings.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';

const ZERO_KEY = Uint8Array.of(0);

export function openWatchStream(m: Parts, call: OpenCall, body: Bytes): void {
  const { id } = m.machine.kv.openStream();
  m.watches.add({
    call: call.id,
    stream: id,
    progress: new Map(),
    fragments: new Set(),
    progressAt: simTime(m.out.now + settingsOf(m.config).watchProgressNotifyMicros),
  });
  if (body.length > 0) watchMessage(m, call, body);
}

export function closeWatchStream(m: Parts, call: CallId): void {
  const closed = m.watches.remove(call);
  if (closed !== undefined) m.machine.kv.stream(closed.stream).close();
}

/** A request on an open stream. */
export function watchMessage(m: Parts, call: OpenCall, body: Bytes): void {
  const client = m.watches.ofCall(call.id);
  if (client === undefined) return;
  const stream = m.machine.kv.stream(client.stream);
  const { requestUnion: request } = WatchRequest.decode(body);
  switch (request?.type) {
    case 'createRequest':
      return create(m, call, client, stream, request.value);
    case 'cancelRequest': {
      const id = Number(request.value.watchId);
      if (stream.cancel(id) !== undefined) return;
      client.progress.delete(id);
      client.fragments.delete(id);
      cancelled(m, call, id, '', { revision: m.machine.kv.currentRevision });
      return;
    }
    case 'progressRequest':
      // 3.4 answers at once, whether or not the watchers have caught up.
      if (versionRules(m.config).progressIsImmediate) progressNow(m, call);
      else stream.requestProgressAll(versionRules(m.config).progressWaitsForStart);
      return;
    case undefined:
  }
}

function create(m: Parts, call: OpenCall, client: ClientStream, stream: WatchStream, r: WatchCreateRequest): void {
  const { kv } = m.machine;
  const revision = kv.currentRevision;
  const key = r.key.length === 0 ? ZERO_KEY : r.key;
  const askedRevision = Number(r.startRevision);
  const startRevision = askedRevision > 0 && breaks(m.config, 'watch-resume') ? askedRevision + 1 : askedRevision;
  const filters = breaks(m.config, 'watch-no-filter') ? [] : r.filters;
  const denied = refuseWatch(m, call, { key, rangeEnd: r.rangeEnd });
  const refusal = denied ?? (askedRevision < 0 && versionRules(m.config).refusesNegativeWatches ? ERRORS.Compacted : undefined);
  const result =
    refusal !== undefined
      ? { type: 'refused' as const, message: denied === undefined ? refusal.message : statusText(refusal) }
      : stream.watch({
          key,
          rangeEnd: r.rangeEnd,
          startRevision,
          watchId: Number(r.watchId),
          noPut: filters.includes(WatchCreateRequest_FilterType.NOPUT),
          noDelete: filters.includes(WatchCreateRequest_FilterType.NODELETE),
          prevKv: r.prevKv,
        });
  const isMade = result.type === 'created';
  const watchId = isMade ? result.watchId : -1;
  const { client: actor, call: number } = call.id;
  const event = m.out.emit('watch-created', {
    client: actor,
    call: number,
    watch: Math.max(watchId, 0),
    key,
    rangeEnd: r.rangeEnd,
    startRevision: Math.max(startRevision, 0),
  });
  const cancelReason = isMade ? '' : result.message;
  respondTo(
    m,
    call,
    { watchId: BigInt(watchId), created: true, canceled: !isMade, cancelReason, header: headerOf(m, BigInt(revision)) },
    event,
  );
  if (!isMade) return;
  if (r.progressNotify) client.progress.set(watchId, true);
  if (r.fragment) client.fragments.add(watchId);
}

function respondTo(m: Parts, call: OpenCall, response: Partial<WatchMessage>, event: EventId): void {
  respond(m, call, WatchService.Watch, WatchService.Watch.response.create(response), event);
}

function progressNow(m: Parts, call: OpenCall): void {
  const revision = m.machine.kv.currentRevision;
  const event = m.out.emit('watch-delivered', { client: call.id.client, call: call.id.call, watch: 0, events: 0, revision });
  respondTo(m, call, { watchId: -1n, header: headerOf(m, BigInt(revision)) }, event);
}

function cancelled(
  m: Parts,
  call: OpenCall,
  watch: number,
  reason: string,
  at: { readonly revision: number; readonly compactRevision?: number },
): void {
  const event = m.out.emit('watch-cancelled', { client: call.id.client, call: call.id.call, watch, reason });
  const header = { ...headerOf(m, 0n), revision: BigInt(at.revision) };
  respondTo(m, call, { watchId: BigInt(watch), canceled: true, compactRevision: BigInt(at.compactRevision ?? 0), header }, event);
}

/**
 * Delivers what the store has for the streams, as far as their clients take it; the rest stays in their buffers, and
 * full ones make victims.
 */
export function deliverWatches(m: Parts): void {
  const { kv } = m.machine;
  for (const id of kv.streamsWithResponses()) {
    const client = m.watches.ofStream(id);
    const call = client === undefined ? undefined : m.calls.get(client.call);
    const stream = kv.stream(id);
    if (client === undefined || call === undefined) stream.drain();
    else while (stream.buffered > 0 && hasRoom(m, call)) for (const response of stream.drain(1)) deliver(m, call, client, response);
  }
}

/**
 * Whether the client takes another answer now; one of the member's own watches waits for the client that it works for.
 */
function hasRoom(m: Parts, { id }: OpenCall): boolean {
  if (id.client !== INNER_CLIENT) return m.calls.hasRoom(id);
  const recipe = m.inner.recipeOf({ id });
  return recipe === undefined || m.calls.hasRoom(recipe.call);
}

function deliver(m: Parts, call: OpenCall, client: ClientStream, { watchId, events, revision, compactRevision }: WatchResponse): void {
  if (compactRevision !== 0) {
    cancelled(m, call, watchId, 'compacted', { revision: 0, compactRevision });
    return;
  }
  if (client.progress.has(watchId)) client.progress.set(watchId, false);
  m.metrics.add('events', events.length);
  const fields = { client: call.id.client, call: call.id.call, watch: Math.max(watchId, 0), events: events.length, revision };
  const event = m.out.emit('watch-delivered', fields, m.out.lastApplied ?? m.out.cause);
  const header = { ...headerOf(m, 0n), revision: BigInt(revision) };
  const whole = { watchId: BigInt(watchId), events: events.map(toEventMessage), header };
  const told = m.config.broken.length === 0 ? [whole] : spoiltWatch(m, whole);
  const pieces = client.fragments.has(watchId) ? told.flatMap((one) => fragmentsOf(one, fragmentLimit(m))) : told;
  for (const piece of pieces) respondTo(m, call, piece, event);
}

/** Progress notices for the watchers that asked for them and heard nothing. */
export function onProgressTimers(m: Parts): void {
  for (const client of m.watches.all()) {
    if (m.out.now < client.progressAt) continue;
    client.progressAt = simTime(m.out.now + settingsOf(m.config).watchProgressNotifyMicros);
    const stream = m.machine.kv.stream(client.stream);
    for (const [id, isQuiet] of client.progress) {
      if (isQuiet) stream.requestProgress(id, versionRules(m.config).progressWaitsForStart);
      client.progress.set(id, true);
    }
  }
}
