/**
 * The pages that tell whether a member is well: /health, and in later 3.5 /livez and /readyz
 * (server/etcdserver/api/etcdhttp/health.go).
 */

import { RangeRequest } from '#etcd/api/gen/rpc.ts';
import { AlarmType } from '#etcd/api/gen/rpc.ts';
import { KVService } from '#etcd/api/rpc.ts';
import { NO_NODE, simTime, type EventId } from '#base/brand.ts';
import { utf8 } from '#base/bytes.ts';
import type { CallId } from '#etcd/server/contract/step.ts';
import type { HttpCall } from '#etcd/server/state/calls.ts';
import { sendHealth, sendProbe } from '#etcd/server/responses/gateway.ts';
import { alarmName } from '#etcd/server/backend/maintenance.ts';
import { coreOf, type ServerState } from '#etcd/server/state/server-state.ts';
import { requestRead } from '#etcd/server/kv/read-index.ts';
import { proposeV2 } from '#etcd/server/proposals/propose-v2.ts';
import { servesV2, versionRules } from '#etcd/server/contract/versions.ts';

/** A health probe of 3.4 waits this long for the log, µs. */
const HEALTH_MICROS = 1_000_000;

/** What a probe asks: any key, by a read as clients do. */
const PROBE = RangeRequest.encode(
  RangeRequest.create({ key: utf8('\0'), rangeEnd: utf8('\0'), keysOnly: true, limit: 1n }),
).finish();

/** The values of a parameter of a query. @param query with its `?`, or '' */
function valuesOf(query: string, name: string): readonly string[] {
  const values: string[] = [];
  for (const part of query.slice(1).split('&')) {
    const [key = '', ...value] = part.split('=');
    if (key === name) values.push(value.join('='));
  }
  return values;
}

/** Alarms and a missing leader answer at once; else 3.4 asks through the log, 3.5 by a read. */
export function serveHealth(server: ServerState, id: CallId, query: string, event: EventId): void {
  const { healthIsRead } = versionRules(server.config);
  const isOlder = !healthIsRead;
  // With the v2 API 3.5 too asks through the log.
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
  // It is given up earlier than other requests; those that wait are kept in the order of their deadlines.
  const deadline = simTime(server.out.now + HEALTH_MICROS);
  const later = server.forwarded.findIndex((waiting) => waiting.deadline > deadline);
  server.forwarded.splice(later < 0 ? server.forwarded.length : later, 0, { call: id, deadline });
}

const open = (server: ServerState, id: CallId, http: HttpCall, event: EventId): void =>
  server.calls.open({ id, method: KVService.Range.path, token: '', event, http });

const LIVE = ['serializable_read'] as const;
const READY = ['data_corruption', 'serializable_read', 'linearizable_read'] as const;
/** From 3.6 on. */
const NON_LEARNER = 'non_learner';

/** The checks behind a path; undefined if it is no probe. A path below names one of them. */
export function probeChecks(server: ServerState, path: string): readonly string[] | undefined {
  const match = /^\/(livez|readyz)(?:\/([a-z_]+))?$/.exec(path);
  if (match === null) return undefined;
  const ready = versionRules(server.config).probesLearners ? [...READY, NON_LEARNER] : READY;
  const checks: readonly string[] = match[1] === 'livez' ? LIVE : ready;
  const [, , one] = match;
  if (one === undefined) return checks;
  return checks.includes(one) ? [one] : undefined;
}

/** /livez and /readyz: a line for each check if asked with `verbose` or if one fails, then `ok`. */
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
