/**
 * Client watch streams (server/etcdserver/api/v3rpc/watch.go). Each is one call with any number of
 * watchers, backed by one store stream. Buffered responses are delivered at the end of each step.
 */

import type { ClientStream } from '#etcd/server/state/streams.ts';
import {
  WatchCreateRequest_FilterType,
  WatchRequest,
  type WatchCreateRequest,
  type WatchResponse as WatchMessage,
} from '#etcd/api/gen/rpc.ts';
import { WatchService } from '#etcd/api/rpc.ts';
import { ERRORS, formatGrpcStatus } from '#etcd/api/errors.ts';
import { type EventId, simTime } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import type { WatchResponse } from '#etcd/mvcc/watch/watcher.ts';
import type { WatchStream } from '#etcd/mvcc/watch/watch-stream.ts';
import { checkWatchPermission } from '#etcd/server/auth/permissions.ts';
import { headerOf, stream as respond } from '#etcd/server/responses/respond.ts';
import { isRuleDisabled } from '#etcd/server/contract/broken-rules.ts';
import type { OpenCall } from '#etcd/server/state/calls.ts';
import type { CallId } from '#etcd/server/contract/step.ts';
import { toEventMessage } from '#etcd/server/responses/kv-messages.ts';
import { INNER_CLIENT } from '#etcd/server/state/outbox.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';
import { corruptWatchResponse } from '#etcd/server/kv/injected-bugs.ts';
import { fragmentLimit, fragmentsOf } from '#etcd/server/watch/fragments.ts';
import { settingsOf } from '#etcd/server/contract/settings.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import { observeWatchSend } from '#etcd/server/metrics/request-times.ts';
import { hasCorrection } from '#base/compatibility-level.ts';

const ZERO_KEY = Uint8Array.of(0);

export function openWatchStream(server: ServerState, call: OpenCall, body: Bytes): void {
  const { id } = server.machine.kv.openStream();
  server.watches.add({
    call: call.id,
    stream: id,
    progress: new Map(),
    fragments: new Set(),
    progressAt: simTime(server.out.now + settingsOf(server.config).watchProgressNotifyMicros),
  });
  if (body.length > 0) watchMessage(server, call, body);
}

export function closeWatchStream(server: ServerState, call: CallId): void {
  const closed = server.watches.remove(call);
  if (closed !== undefined) server.machine.kv.stream(closed.stream).close();
}

/** Handles a request on an open watch stream. */
export function watchMessage(server: ServerState, call: OpenCall, body: Bytes): void {
  const client = server.watches.ofCall(call.id);
  if (client === undefined) return;
  const stream = server.machine.kv.stream(client.stream);
  const { requestUnion: request } = WatchRequest.decode(body);
  switch (request?.type) {
    case 'createRequest':
      return create(server, call, client, stream, request.value);
    case 'cancelRequest': {
      const id = Number(request.value.watchId);
      if (stream.cancel(id) !== undefined) return;
      client.progress.delete(id);
      client.fragments.delete(id);
      observeWatchSend(server, 'control_stream_duration');
      sendCanceled(server, call, id, '', { revision: server.machine.kv.currentRevision });
      return;
    }
    case 'progressRequest':
      // 3.4 responds immediately, even if the watchers are not synced.
      if (versionRules(server.config).progressIsImmediate) progressNow(server, call);
      else stream.requestProgressAll(versionRules(server.config).progressWaitsForStart);
      return;
    case undefined:
  }
}

function create(
  server: ServerState,
  call: OpenCall,
  client: ClientStream,
  stream: WatchStream,
  r: WatchCreateRequest,
): void {
  const { kv } = server.machine;
  const revision = kv.currentRevision;
  const key = r.key.length === 0 ? ZERO_KEY : r.key;
  const askedRevision = Number(r.startRevision);
  const startRevision =
    askedRevision > 0 && isRuleDisabled(server.config, 'watch-resume')
      ? askedRevision + 1
      : askedRevision;
  const filters = isRuleDisabled(server.config, 'watch-no-filter') ? [] : r.filters;
  const denied = checkWatchPermission(server, call, { key, rangeEnd: r.rangeEnd });
  const refusal =
    denied ??
    (askedRevision < 0 && versionRules(server.config).refusesNegativeWatches
      ? ERRORS.Compacted
      : undefined);
  const result =
    refusal !== undefined
      ? {
          type: 'refused' as const,
          message: denied === undefined ? refusal.message : formatGrpcStatus(refusal),
        }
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
  const event = server.out.emit('watch-created', {
    client: actor,
    call: number,
    watch: Math.max(watchId, 0),
    key,
    rangeEnd: r.rangeEnd,
    startRevision: Math.max(startRevision, 0),
  });
  const cancelReason = isMade ? '' : result.message;
  respondTo(
    server,
    call,
    {
      watchId: BigInt(watchId),
      created: true,
      canceled: !isMade,
      cancelReason,
      header: headerOf(server, BigInt(revision)),
    },
    event,
  );
  observeWatchSend(server, 'control_stream_duration');
  if (!isMade) return;
  if (r.progressNotify) client.progress.set(watchId, true);
  if (r.fragment) client.fragments.add(watchId);
}

function respondTo(
  server: ServerState,
  call: OpenCall,
  response: Partial<WatchMessage>,
  event: EventId,
): void {
  respond(server, call, WatchService.Watch, WatchService.Watch.response.create(response), event);
}

function progressNow(server: ServerState, call: OpenCall): void {
  const revision = server.machine.kv.currentRevision;
  const event = server.out.emit('watch-delivered', {
    client: call.id.client,
    call: call.id.call,
    watch: 0,
    events: 0,
    revision,
  });
  respondTo(server, call, { watchId: -1n, header: headerOf(server, BigInt(revision)) }, event);
}

function sendCanceled(
  server: ServerState,
  call: OpenCall,
  watch: number,
  reason: string,
  at: { readonly revision: number; readonly compactRevision?: number },
): void {
  const event = server.out.emit('watch-cancelled', {
    client: call.id.client,
    call: call.id.call,
    watch,
    reason,
  });
  const header = { ...headerOf(server, 0n), revision: BigInt(at.revision) };
  respondTo(
    server,
    call,
    {
      watchId: BigInt(watch),
      canceled: true,
      compactRevision: BigInt(at.compactRevision ?? 0),
      header,
    },
    event,
  );
}

/**
 * Delivers buffered responses as far as flow control allows. The rest stay buffered, and watchers
 * on a full buffer become victims.
 */
export function deliverWatches(server: ServerState): void {
  const { kv } = server.machine;
  for (const id of kv.streamsWithResponses()) {
    const client = server.watches.ofStream(id);
    const call = client === undefined ? undefined : server.calls.get(client.call);
    const stream = kv.stream(id);
    if (client === undefined || call === undefined) stream.drain();
    else
      while (stream.buffered > 0 && hasRoom(server, call))
        for (const response of stream.drain(1)) deliver(server, call, client, response);
  }
}

/**
 * Reports whether the client can accept another response. An internal watch uses the window of the
 * client that it serves.
 */
function hasRoom(server: ServerState, { id }: OpenCall): boolean {
  if (id.client !== INNER_CLIENT) return server.calls.hasRoom(id);
  const recipe = server.inner.recipeOf({ id });
  return recipe === undefined || server.calls.hasRoom(recipe.call);
}

function deliver(
  server: ServerState,
  call: OpenCall,
  client: ClientStream,
  { watchId, events, revision, compactRevision }: WatchResponse,
): void {
  observeWatchSend(server, 'watch_stream_duration');
  if (events.length > 0) observeWatchSend(server, 'watch_stream_duration_per_event');
  if (compactRevision !== 0) {
    sendCanceled(server, call, watchId, 'compacted', { revision: 0, compactRevision });
    return;
  }
  const isActive = events.length > 0 || !hasCorrection(server.config, 'progressEveryInterval');
  if (isActive && client.progress.has(watchId)) client.progress.set(watchId, false);
  server.metrics.add('events', events.length);
  const fields = {
    client: call.id.client,
    call: call.id.call,
    watch: Math.max(watchId, 0),
    events: events.length,
    revision,
  };
  const event = server.out.emit(
    'watch-delivered',
    fields,
    server.out.lastApplied ?? server.out.cause,
  );
  const header = { ...headerOf(server, 0n), revision: BigInt(revision) };
  const whole = { watchId: BigInt(watchId), events: events.map(toEventMessage), header };
  const outgoing =
    server.config.broken.length === 0 ? [whole] : corruptWatchResponse(server, whole);
  const pieces = client.fragments.has(watchId)
    ? outgoing.flatMap((one) => fragmentsOf(one, fragmentLimit(server)))
    : outgoing;
  for (const piece of pieces) respondTo(server, call, piece, event);
}

/** Sends progress notifications to idle watchers that requested them. */
export function onProgressTimers(server: ServerState): void {
  for (const client of server.watches.all()) {
    if (server.out.now < client.progressAt) continue;
    client.progressAt = simTime(
      server.out.now + settingsOf(server.config).watchProgressNotifyMicros,
    );
    observeWatchSend(server, 'progress_duration');
    const stream = server.machine.kv.stream(client.stream);
    for (const [id, isQuiet] of client.progress) {
      if (isQuiet) stream.requestProgress(id, versionRules(server.config).progressWaitsForStart);
      client.progress.set(id, true);
    }
  }
}
