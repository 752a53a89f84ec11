/**
 * Health endpoints: /health, plus /livez and /readyz in later 3.5 releases
 * (server/etcdserver/api/etcdhttp/health.go).
 */

import { RangeRequest } from '#etcd/api/gen/rpc.ts';
import { AlarmType } from '#etcd/api/gen/rpc.ts';
import { KVService } from '#etcd/api/rpc.ts';
import { NO_NODE, simTime, type EventId } from '#base/brand.ts';
import { utf8 } from '#base/bytes.ts';
import type { CallId } from '#etcd/server/contract/step.ts';
import type { HttpResponseState } from '#etcd/server/state/calls.ts';
import { sendHealth, sendProbe } from '#etcd/server/responses/gateway.ts';
import { alarmName } from '#etcd/server/backend/maintenance.ts';
import { coreOf, type ServerState } from '#etcd/server/state/server-state.ts';
import { requestRead } from '#etcd/server/kv/read-index.ts';
import { proposeV2 } from '#etcd/server/proposals/propose-v2.ts';
import { servesV2, versionRules } from '#etcd/server/contract/versions.ts';

/** Timeout of a 3.4 health check that goes through the log, in µs. */
const HEALTH_MICROS = 1_000_000;

/** The probe request: an ordinary client read of any one key. */
const PROBE = RangeRequest.encode(
  RangeRequest.create({ key: utf8('\0'), rangeEnd: utf8('\0'), keysOnly: true, limit: 1n }),
).finish();

/**
 * Returns all values of a query parameter.
 * @param query the query string including `?`, or ''
 */
function valuesOf(query: string, name: string): readonly string[] {
  const values: string[] = [];
  for (const part of query.slice(1).split('&')) {
    const [key = '', ...value] = part.split('=');
    if (key === name) values.push(value.join('='));
  }
  return values;
}

/**
 * Serves /health. An alarm or a missing leader fails immediately. Otherwise, 3.4 checks through the
 * log and 3.5 performs a read.
 */
export function serveHealth(server: ServerState, id: CallId, query: string, event: EventId): void {
  const { healthIsRead } = versionRules(server.config);
  const isOlder = !healthIsRead;
  // With the v2 API enabled, 3.5 also goes through the log.
  const goesThroughLog = isOlder || servesV2(server.config);
  const excluded = new Set(valuesOf(query, 'exclude'));
  const alarm = server.machine.alarms.list().find(({ type }) => !excluded.has(alarmName(type)));
  if (alarm !== undefined) {
    const isKnown = alarm.type === AlarmType.NOSPACE || alarm.type === AlarmType.CORRUPT;
    return sendHealth(
      server,
      { id },
      isKnown ? `ALARM ${alarmName(alarm.type)}` : 'ALARM UNKNOWN',
      event,
    );
  }
  const isSerializable = !isOlder && valuesOf(query, 'serializable').at(0) === 'true';
  if (isSerializable) return sendHealth(server, { id }, undefined, event);
  if (coreOf(server).lead === NO_NODE) {
    server.out.log(isOlder ? 'health-no-leader-old' : 'health-no-leader', {}, event);
    return sendHealth(server, { id }, 'RAFT NO LEADER', event);
  }
  open(server, id, { kind: 'health', started: false }, event);
  if (!goesThroughLog) return requestRead(server, id, PROBE, event);
  proposeV2(server, { type: 'call', call: id }, { Method: 'QGET', path: '' }, event);
  // Health checks time out sooner than other requests.
  server.forwarded.push({ call: id, deadline: simTime(server.out.now + HEALTH_MICROS) });
}

const open = (server: ServerState, id: CallId, http: HttpResponseState, event: EventId): void =>
  server.calls.open({ id, method: KVService.Range.path, token: '', event, http });

const LIVE = ['serializable_read'] as const;
const READY = ['data_corruption', 'serializable_read', 'linearizable_read'] as const;
/** Added in 3.6. */
const NON_LEARNER = 'non_learner';

/**
 * Returns the checks for a probe path, or undefined for any other path. A subpath selects a single
 * check.
 */
export function probeChecks(server: ServerState, path: string): readonly string[] | undefined {
  const match = /^\/(livez|readyz)(?:\/([a-z_]+))?$/.exec(path);
  if (match === null) return undefined;
  const ready = versionRules(server.config).probesLearners ? [...READY, NON_LEARNER] : READY;
  const checks: readonly string[] = match[1] === 'livez' ? LIVE : ready;
  const [, , one] = match;
  if (one === undefined) return checks;
  return checks.includes(one) ? [one] : undefined;
}

/**
 * Serves /livez and /readyz. Writes one line per check if `verbose` is set or a check fails,
 * followed by `ok`.
 */
export function serveProbe(
  server: ServerState,
  id: CallId,
  checks: readonly string[],
  query: string,
  event: EventId,
): void {
  const excluded = new Set(valuesOf(query, 'exclude'));
  const wanted = checks.filter((check) => !excluded.has(check));
  const isCorrupt = server.machine.alarms.has(AlarmType.CORRUPT);
  const isLearner = server.machine.cluster.get(server.self)?.isLearner ?? false;
  const lines = wanted
    .filter((check) => check !== 'linearizable_read')
    .map((check) => {
      if (check === 'data_corruption' && isCorrupt)
        return '[-]data_corruption failed: alarm activated: CORRUPT';
      return check === NON_LEARNER && isLearner
        ? '[-]non_learner failed: not supported for learner'
        : `[+]${check} ok`;
    });
  const http = {
    kind: 'probe',
    started: false,
    verbose: /[?&]verbose(?:[=&]|$)/.test(query),
    lines,
  } as const;
  if (!wanted.includes('linearizable_read')) return sendProbe(server, { id }, http, event);
  open(server, id, http, event);
  requestRead(server, id, PROBE, event);
}
