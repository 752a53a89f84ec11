/** Maintenance calls that a member serves locally (server/etcdserver/api/v3rpc/maintenance.go). */

import { AlarmType, HashKVRequest, type StatusResponse } from '#etcd/api/gen/rpc.ts';
import { MaintenanceService } from '#etcd/api/rpc.ts';
import { ERRORS } from '#etcd/api/errors.ts';
import { NO_NODE, revision } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { mapWork, type Work } from '#base/work.ts';
import { fail, headerOf, respondUnary } from '#etcd/server/responses/respond.ts';
import { hashedMetaPairs, otherBuckets } from '#etcd/server/backend/buckets.ts';
import { callKey, type OpenCall } from '#etcd/server/state/calls.ts';
import type { Alarm } from '#etcd/server/state/alarms.ts';
import { toApiError } from '#etcd/server/responses/kv-messages.ts';
import {
  coreOf,
  serverVersion,
  storageVersion,
  type ServerState,
} from '#etcd/server/state/server-state.ts';
import { quotaOf } from '#etcd/server/contract/settings.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import { hashKv, type HashKvResult } from '#etcd/mvcc/hash.ts';
import type { MvccError } from '#etcd/mvcc/errors.ts';
import type { ResultOf } from '#etcd/server/state/jobs.ts';

export const ALARM_NAMES: ReadonlyMap<AlarmType, string> = new Map<AlarmType, string>([
  [AlarmType.NOSPACE, 'NOSPACE'],
  [AlarmType.CORRUPT, 'CORRUPT'],
]);

/** Formats an alarm type as Go does: by name if known, otherwise by number. */
// A request can contain any number.
export const alarmName = (type: number): string =>
  type === AlarmType.NONE ? 'NONE' : (ALARM_NAMES.get(type as AlarmType) ?? `${type}`);

/** Formats an alarm as Go does, omitting zero-valued fields. */
export function formatAlarm({ config }: ServerState, { memberId, type }: Alarm): string {
  const member = memberId === 0n ? '' : `memberID:${memberId} `;
  const text = type === AlarmType.NONE ? member : `${member}alarm:${alarmName(type)} `;
  return versionRules(config).alarmTextEndsWithSpace ? text : text.trimEnd();
}

export function status(server: ServerState, call: OpenCall): void {
  const core = coreOf(server);
  const { kv, alarms } = server.machine;
  const { total, inUse } = dbSizeOf(server);
  const errors = core.lead === NO_NODE ? [ERRORS.NoLeader.message] : [];
  for (const alarm of alarms.list()) errors.push(formatAlarm(server, alarm));
  respondUnary(
    server,
    call.id,
    MaintenanceService.Status,
    {
      header: {
        clusterId: server.clusterId,
        memberId: server.self,
        revision: BigInt(kv.currentRevision),
        raftTerm: BigInt(server.machine.appliedTerm),
      },
      version: serverVersion(server),
      dbSize: BigInt(total),
      leader: core.lead,
      raftIndex: BigInt(server.loop.knownCommit),
      raftTerm: BigInt(server.machine.appliedTerm),
      raftAppliedIndex: BigInt(server.machine.appliedIndex),
      errors,
      dbSizeInUse: BigInt(inUse),
      isLearner: server.machine.cluster.get(server.self)?.isLearner ?? false,
      ...storageFields(server),
    },
    call.event,
  );
}

/** Returns the status fields added in 3.6. */
function storageFields(
  server: ServerState,
): Pick<StatusResponse, 'storageVersion' | 'dbSizeQuota' | 'downgradeInfo'> {
  if (!versionRules(server.config).statusHasStorage)
    return { storageVersion: '', dbSizeQuota: 0n, downgradeInfo: undefined };
  const { downgradeTo } = server.machine.cluster;
  return {
    storageVersion: storageVersion(server) ?? '',
    dbSizeQuota: server.config.quotaBackendBytes < 0 ? 0n : BigInt(quotaOf(server.config)),
    downgradeInfo: { enabled: downgradeTo !== undefined, targetVersion: downgradeTo ?? '' },
  };
}

/** Returns the total and in-use size of the modeled database file, in bytes. */
export function dbSizeOf(server: ServerState): { readonly total: number; readonly inUse: number } {
  const { size } = server.machine.kv;
  return { total: size.bytes, inUse: size.bytesInUse };
}

/**
 * Returns the hash at a revision. Prefers the hash stored by a compaction at that revision, since
 * some of the hashed data is now gone.
 */
export function* hashAt(server: ServerState, at: number): Work<HashKvResult | MvccError> {
  const { kv } = server.machine;
  const stored = server.checks.hashes.findLast((one) => one.revision === at);
  if (stored === undefined) return yield* hashKv(kv.state(), at);
  const { hash, compactRevision } = stored;
  return {
    type: 'hash',
    hash,
    compactRevision,
    currentRevision: kv.currentRevision,
    hashRevision: revision(at),
  };
}

export function startHashKv(
  server: ServerState,
  { id: call, event: cause }: OpenCall,
  body: Bytes,
): void {
  const asked = Number(HashKVRequest.decode(body).revision);
  const done = server.jobs.start(
    callKey(call),
    mapWork(hashAt(server, asked), (hashed) => ({ type: 'hash-kv', cause, call, asked, hashed })),
  );
  if (done !== undefined) finishHashKv(server, done);
}

export function finishHashKv(
  server: ServerState,
  { call, cause, asked, hashed }: ResultOf<'hash-kv'>,
): void {
  if (hashed.type !== 'hash') return fail(server, call, toApiError(hashed), cause);
  respondUnary(
    server,
    call,
    MaintenanceService.HashKV,
    {
      header: headerOf(server, BigInt(hashed.currentRevision)),
      hash: hashed.hash,
      compactRevision: BigInt(hashed.compactRevision),
      hashRevision: versionRules(server.config).reportsHashRevision
        ? BigInt(asked || hashed.currentRevision)
        : 0n,
    },
    cause,
  );
}

export function startBackendHash(server: ServerState, { id: call, event: cause }: OpenCall): void {
  const { machine } = server;
  const { currentRevision } = machine.kv;
  const rules = versionRules(server.config);
  const work = machine.kv.hashBackend(
    otherBuckets(machine, rules),
    hashedMetaPairs(machine, rules.backendHasRaftState),
  );
  const done = server.jobs.start(
    callKey(call),
    mapWork(work, (hash) => ({
      type: 'backend-hash',
      cause,
      call,
      revision: currentRevision,
      hash,
    })),
  );
  if (done !== undefined) finishBackendHash(server, done);
}

export function finishBackendHash(server: ServerState, done: ResultOf<'backend-hash'>): void {
  const header = headerOf(server, BigInt(done.revision));
  respondUnary(server, done.call, MaintenanceService.Hash, { header, hash: done.hash }, done.cause);
}
