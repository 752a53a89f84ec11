/**
 * The health service of gRPC (grpc.health.v1), which etcd has beside its own: probes of Kubernetes and balancing
 * clients ask it. It speaks of the server as a whole, and knows no service by name.
 */

import { Code } from '#etcd/api/errors.ts';
import type { EventId } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { fail } from '#etcd/server/answers/answer.ts';
import { settingsOf } from '#etcd/server/contract/settings.ts';
import type { OpenCall } from '#etcd/server/state/calls.ts';
import type { Parts } from '#etcd/server/state/parts.ts';

export const HEALTH_CHECK = '/grpc.health.v1.Health/Check';
export const HEALTH_WATCH = '/grpc.health.v1.Health/Watch';

const STATUS = { serving: 1, notServing: 2, serviceUnknown: 3 } as const;
/** The tag of `HealthCheckResponse.status`. */
const STATUS_FIELD = 8;

/** @param request a `HealthCheckRequest` */
const namesService = (request: Bytes): boolean => (request[1] ?? 0) > 0;

const stopsOnDefrag = (m: Parts): boolean => settingsOf(m.config).stopGrpcOnDefrag === true;
const statusOf = (m: Parts): number => (stopsOnDefrag(m) && m.loop.backend.type === 'defragmenting' ? STATUS.notServing : STATUS.serving);

function send(m: Parts, { id, method }: OpenCall, status: number, cause: EventId): void {
  m.metrics.callsOf(method).sent++;
  m.out.reply({ type: 'message', id, body: Uint8Array.of(STATUS_FIELD, status) }, cause);
}

export function checkHealth(m: Parts, call: OpenCall, request: Bytes): void {
  if (namesService(request)) return fail(m, call.id, { code: Code.NotFound, message: 'unknown service' }, call.event);
  send(m, call, statusOf(m), call.event);
  fail(m, call.id, { code: Code.OK, message: '' }, call.event);
}

export function watchHealth(m: Parts, call: OpenCall, request: Bytes): void {
  if (!namesService(request)) return send(m, call, statusOf(m), call.event);
  send(m, call, STATUS.serviceUnknown, call.event);
  m.calls.close(call.id); // the stream stays open for its client, but nothing more will be said on it
}

/** A defragmentation has begun or ended. */
export function tellHealthWatchers(m: Parts, cause: EventId): void {
  if (stopsOnDefrag(m)) for (const call of m.calls.ofMethod(HEALTH_WATCH)) send(m, call, statusOf(m), cause);
}
