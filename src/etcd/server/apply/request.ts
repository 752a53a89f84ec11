/**
 * Applies one logged request to the state machine and builds its response. The result depends only
 * on the entry and the state. Lease expiration uses the member's clock, but is not replicated
 * state.
 */

import {
  applied,
  type Applied,
  type AppliedRequest,
  applyFailure,
  type RequestResponse,
} from '#etcd/server/responses/applied.ts';
import type { CompactionRequest, RequestOp } from '#etcd/api/gen/rpc.ts';
import type { InternalRaftRequest } from '#etcd/api/gen/raft-internal.ts';
import { ERRORS, type ApiError } from '#etcd/api/errors.ts';
import { leaseId, nodeId, MICROS_PER_SECOND } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { applyAlarm } from '#etcd/server/apply/alarm.ts';
import { deleteIn, putIn, validatePut } from '#etcd/server/kv/put-range-delete.ts';
import { applyAuth } from '#etcd/server/auth/apply-auth.ts';
import { checkEntryPermission } from '#etcd/server/auth/permissions.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import { applyTxn } from '#etcd/server/kv/txn.ts';
import { revisionHeader, toApiError } from '#etcd/server/responses/kv-messages.ts';
import { scheduleCompaction } from '#etcd/server/backend/compaction.ts';
import { isRuleDisabled } from '#etcd/server/contract/broken-rules.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';
import { isOverQuota } from '#etcd/server/backend/quota.ts';
import { onDowngradeSet, onVersionSet } from '#etcd/server/cluster/version-monitor.ts';
import { applyAttributes } from '#etcd/server/cluster/publish.ts';
import { storeClusterValue, VERSION_KEY } from '#etcd/server/state/v2-store.ts';
import { applyV2 } from '#etcd/server/v2/apply-v2.ts';
import { isReplaying } from '#etcd/server/backend/stored.ts';

const NOTHING: Applied<RequestResponse> = applied({ type: 'nothing' });

export function applyRequest(server: ServerState, r: InternalRaftRequest): AppliedRequest {
  // Alarms are checked before permissions, following the order of etcd's appliers.
  const refusal = checkAlarms(server, r) ?? checkEntryPermission(server, r);
  if (refusal !== undefined)
    return { what: 'denied', key: firstKeyOf(r), outcome: applyFailure(refusal) };
  // etcd also checks the quota at apply time. A request over quota is still applied, but returns
  // the error.
  const isOver = isOverQuota(server, r);
  const result = applyBody(server, r);
  if (result.outcome.ok && !isReplaying(server)) recordMetrics(server, r, result.outcome.response);
  return isOver && result.outcome.ok
    ? { ...result, outcome: applyFailure(ERRORS.NoSpace) }
    : result;
}

/** Updates the metrics for an entry, as etcd's storage does for each transaction. */
function recordMetrics(
  { metrics }: ServerState,
  { put }: InternalRaftRequest,
  response: RequestResponse,
): void {
  switch (response.type) {
    case 'put':
      metrics.add('puts');
      if (put !== undefined) metrics.add('putBytes', put.key.length + put.value.length);
      return;
    case 'delete':
      return metrics.add('deletes');
    case 'lease-grant':
      metrics.observeRare('leaseTtl', Number(response.value.TTL) * MICROS_PER_SECOND);
      return metrics.add('leasesGranted');
    case 'lease-revoke':
      return metrics.add('leasesRevoked');
    case 'txn': {
      const { responses } = response.value;
      for (const { response: op } of responses)
        metrics.add(
          op?.type === 'responsePut'
            ? 'puts'
            : op?.type === 'responseDeleteRange'
              ? 'deletes'
              : 'ranges',
        );
      if (responses.length > 1) metrics.add('txns');
      return;
    }
    default:
  }
}

function applyBody(server: ServerState, r: InternalRaftRequest): AppliedRequest {
  const { kv, lessor } = server.machine;
  if (r.put !== undefined) {
    const { put } = r;
    const refusal = validatePut(kv, put, lessor);
    if (refusal !== undefined) return { what: 'put', key: put.key, outcome: applyFailure(refusal) };
    const txn = kv.writeTxn();
    const value = putIn(txn, put);
    txn.end();
    return { what: 'put', key: put.key, outcome: applied({ type: 'put', value }) };
  }
  if (r.deleteRange !== undefined) {
    const txn = kv.writeTxn();
    const value = deleteIn(txn, r.deleteRange);
    txn.end();
    return { what: 'delete', key: r.deleteRange.key, outcome: applied({ type: 'delete', value }) };
  }
  if (r.txn !== undefined) {
    const outcome = applyTxn(kv, r.txn, lessor, versionRules(server.config));
    return {
      what: 'txn',
      key: firstKeyOf(r),
      outcome: outcome.ok ? applied({ type: 'txn', value: outcome.response }) : outcome,
    };
  }
  if (r.compaction !== undefined) return applyCompaction(server, r.compaction);
  if (r.leaseGrant !== undefined || r.leaseRevoke !== undefined) return applyLease(server, r);
  if (r.leaseCheckpoint !== undefined) {
    for (const { ID, remainingTTL } of r.leaseCheckpoint.checkpoints)
      lessor.checkpoint({ id: leaseId(ID), remaining: remainingTTL }, server.out.now);
    return { what: 'lease-checkpoint', key: undefined, outcome: NOTHING };
  }
  if (r.alarm !== undefined)
    return {
      what: 'alarm',
      key: undefined,
      outcome: applied({ type: 'alarm', value: applyAlarm(server, r.alarm) }),
    };
  if (r.v2 !== undefined) {
    const { what, key, result } = applyV2(server, r.v2);
    return { what, key, outcome: result === undefined ? NOTHING : applied({ type: 'v2', result }) };
  }
  const own = applyClusterRequest(server, r);
  if (own !== undefined)
    return {
      what: own,
      key: undefined,
      outcome: own === 'downgrade' ? applied({ type: 'downgrade' }) : NOTHING,
    };
  const auth = applyAuth(server, r);
  if (auth !== undefined)
    return {
      what: auth.what,
      key: undefined,
      outcome: auth.ok ? applied({ type: 'auth', send: auth.send }) : applyFailure(auth.error),
    };
  return { what: 'nothing', key: undefined, outcome: NOTHING };
}

/**
 * Applies the member attribute, cluster version and downgrade requests that 3.6 writes and 3.5 can
 * also read.
 * @returns the kind of request applied, if any
 */
function applyClusterRequest(
  server: ServerState,
  { clusterVersionSet, clusterMemberAttrSet, downgradeInfoSet }: InternalRaftRequest,
): string | undefined {
  if (clusterVersionSet !== undefined) {
    onVersionSet(server, clusterVersionSet.ver);
    storeClusterValue(server, VERSION_KEY, clusterVersionSet.ver);
    return 'cluster-version';
  }
  if (clusterMemberAttrSet !== undefined) {
    const { memberID, memberAttributes } = clusterMemberAttrSet;
    applyAttributes(server, nodeId(memberID), {
      name: memberAttributes?.name ?? '',
      clientUrls: memberAttributes?.clientUrls ?? [],
    });
    return 'publish';
  }
  if (downgradeInfoSet === undefined) return undefined;
  onDowngradeSet(server, downgradeInfoSet.enabled ? downgradeInfoSet.ver : undefined);
  return 'downgrade';
}

function applyCompaction(
  server: ServerState,
  { revision, physical }: CompactionRequest,
): AppliedRequest {
  const { kv } = server.machine;
  const asked = Number(revision);
  const at = isRuleDisabled(server.config, 'compact-too-far')
    ? Math.min(asked + 1, kv.currentRevision)
    : asked;
  const compacted = kv.compact(at);
  if (compacted.type !== 'scheduled')
    return { what: 'compact', key: undefined, outcome: applyFailure(toApiError(compacted)) };
  scheduleCompaction(server, at);
  const value = { header: revisionHeader(kv.currentRevision) };
  return {
    what: 'compact',
    key: undefined,
    outcome: applied({ type: 'compact', value, waitsFor: physical ? at : 0 }),
  };
}

/**
 * Returns the error for a request blocked by an alarm. CORRUPT blocks all changes, and NOSPACE
 * blocks growth (applierV3Corrupt, applierV3Capped). Reads bypass both.
 */
function checkAlarms(
  server: ServerState,
  { put, txn, leaseGrant, deleteRange, compaction, leaseRevoke }: InternalRaftRequest,
): ApiError | undefined {
  const { refusing } = server.machine.alarms;
  if (refusing === 'nothing') return undefined;
  if (refusing === 'changes') {
    const isChange = [put, txn, leaseGrant, deleteRange, compaction, leaseRevoke].some(
      (body) => body !== undefined,
    );
    return isChange ? ERRORS.Corrupt : undefined;
  }
  const isPut = ({ request }: RequestOp): boolean => request?.type === 'requestPut';
  const grows =
    put !== undefined ||
    leaseGrant !== undefined ||
    (txn !== undefined && [...txn.success, ...txn.failure].some(isPut));
  return grows ? ERRORS.NoSpace : undefined;
}

/** Returns the first key in a transaction, for the trace. */
function firstKeyOf(r: InternalRaftRequest): Bytes | undefined {
  const { txn } = r;
  const first = txn?.compare[0]?.key;
  if (first !== undefined) return first;
  const request = (txn?.success[0] ?? txn?.failure[0])?.request;
  return request === undefined || request.type === 'requestTxn' ? undefined : request.value.key;
}

function applyLease(server: ServerState, r: InternalRaftRequest): AppliedRequest {
  const { lessor, kv } = server.machine;
  if (r.leaseGrant !== undefined) {
    const what = 'lease-grant';
    const granted = lessor.grant(leaseId(r.leaseGrant.ID), r.leaseGrant.TTL, server.out.now);
    if (granted.ok) {
      const value = {
        header: revisionHeader(kv.currentRevision),
        ID: r.leaseGrant.ID,
        TTL: granted.ttl,
        error: '',
      };
      return { what, key: undefined, outcome: applied({ type: 'lease-grant', value }) };
    }
    const error =
      granted.error === 'exists'
        ? ERRORS.LeaseExist
        : granted.error === 'ttl-too-large'
          ? ERRORS.LeaseTTLTooLarge
          : ERRORS.LeaseNotFound;
    return { what, key: undefined, outcome: applyFailure(error) };
  }
  const keys = lessor.revoke(leaseId(r.leaseRevoke?.ID ?? 0n));
  if (keys === undefined)
    return { what: 'lease-revoke', key: undefined, outcome: applyFailure(ERRORS.LeaseNotFound) };
  if (keys.length > 0) {
    const txn = kv.writeTxn();
    for (const key of isRuleDisabled(server.config, 'revoke-half') ? keys.slice(0, 1) : keys)
      txn.deleteRange(key);
    txn.end();
  }
  return {
    what: 'lease-revoke',
    key: keys[0],
    outcome: applied({
      type: 'lease-revoke',
      value: { header: revisionHeader(kv.currentRevision) },
    }),
  };
}
