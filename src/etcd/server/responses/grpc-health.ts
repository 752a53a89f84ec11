/**
 * The standard gRPC health service (grpc.health.v1), which etcd offers for Kubernetes probes and
 * load-balancing clients. It reports on the whole server and recognizes no service names.
 */

import { Code } from '#etcd/api/errors.ts';
import type { EventId } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { fail } from '#etcd/server/responses/respond.ts';
import { settingsOf } from '#etcd/server/contract/settings.ts';
import type { OpenCall } from '#etcd/server/state/calls.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';

export const HEALTH_CHECK = '/grpc.health.v1.Health/Check';
export const HEALTH_WATCH = '/grpc.health.v1.Health/Watch';

const STATUS = { serving: 1, notServing: 2, serviceUnknown: 3 } as const;
/** The tag of `HealthCheckResponse.status`. */
const STATUS_FIELD = 8;

/** @param request a `HealthCheckRequest` */
const namesService = (request: Bytes): boolean => (request[1] ?? 0) > 0;

const stopsOnDefrag = (server: ServerState): boolean =>
  settingsOf(server.config).stopGrpcOnDefrag === true;
const statusOf = (server: ServerState): number =>
  stopsOnDefrag(server) && server.loop.backend.type === 'defragmenting'
    ? STATUS.notServing
    : STATUS.serving;

function send(server: ServerState, { id, method }: OpenCall, status: number, cause: EventId): void {
  server.metrics.callsOf(method).sent++;
  server.out.reply({ type: 'message', id, body: Uint8Array.of(STATUS_FIELD, status) }, cause);
}

export function checkHealth(server: ServerState, call: OpenCall, request: Bytes): void {
  if (namesService(request))
    return fail(server, call.id, { code: Code.NotFound, message: 'unknown service' }, call.event);
  send(server, call, statusOf(server), call.event);
  fail(server, call.id, { code: Code.OK, message: '' }, call.event);
}

export function watchHealth(server: ServerState, call: OpenCall, request: Bytes): void {
  if (!namesService(request)) return send(server, call, statusOf(server), call.event);
  send(server, call, STATUS.serviceUnknown, call.event);
  server.calls.close(call.id); // The stream stays open for the client, but nothing more is sent.
}

/** Notifies health watchers that a defragmentation started or ended. */
export function notifyHealthWatchers(server: ServerState, cause: EventId): void {
  if (stopsOnDefrag(server))
    for (const call of server.calls.ofMethod(HEALTH_WATCH))
      send(server, call, statusOf(server), cause);
}
