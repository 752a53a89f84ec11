/**
 * Backend quota (server/etcdserver/api/v3rpc/quota.go). The receiving member rejects a request that
 * would grow the database to the quota, and raises NOSPACE for the whole cluster. Concurrently
 * admitted requests can still exceed the quota at apply time. Each member detects that
 * independently and raises its own alarm.
 */

import { quotaOf } from '#etcd/server/contract/settings.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import {
  AlarmRequest,
  AlarmRequest_AlarmAction,
  AlarmType,
  type PutRequest,
  type RequestOp,
  type TxnRequest,
} from '#etcd/api/gen/rpc.ts';
import type { EventId } from '#base/brand.ts';
import type { OpenCall } from '#etcd/server/state/calls.ts';
import { dbSizeOf } from '#etcd/server/backend/maintenance.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';
import type { Waiter } from '#etcd/server/state/proposals.ts';
import { proposeInternal, type RequestBody } from '#etcd/server/proposals/propose.ts';

/** etcd's estimated cost of a lease, and its per-key overhead. */
const LEASE_COST_BYTES = 64;
const KEY_COST_BYTES = 256;

const costOfPut = (r: PutRequest): number => KEY_COST_BYTES + r.key.length + r.value.length;
const costOfTxn = (r: TxnRequest, countsNested: boolean): number => {
  const costOfOp = ({ request }: RequestOp): number => {
    if (request?.type === 'requestPut') return costOfPut(request.value);
    return request?.type === 'requestTxn' && countsNested ? costOfTxn(request.value, true) : 0;
  };
  const costOfOps = (ops: readonly RequestOp[]): number =>
    ops.reduce((sum, op) => sum + costOfOp(op), 0);
  return Math.max(costOfOps(r.success), costOfOps(r.failure));
};

function costOf(server: ServerState, body: RequestBody): number {
  if (body.put !== undefined) return costOfPut(body.put);
  if (body.txn !== undefined)
    return costOfTxn(body.txn, versionRules(server.config).countsNestedPuts);
  return body.leaseGrant === undefined ? 0 : LEASE_COST_BYTES;
}

/** Reports whether the request would grow the database to the quota. */
export function isOverQuota(server: ServerState, body: RequestBody): boolean {
  const cost = costOf(server, body);
  return cost > 0 && dbSizeOf(server).total + cost >= quotaOf(server.config);
}

/**
 * Rejects a request that would exceed the quota.
 * @returns true if the request was rejected
 */
export function rejectIfOverQuota(server: ServerState, call: OpenCall, body: RequestBody): boolean {
  if (!isOverQuota(server, body)) return false;
  raiseNoSpace(server, { type: 'call', call: call.id }, call.event);
  return true;
}

/**
 * Handles an applied write that exceeded the quota. The first member to notice raises the alarm.
 */
export function onAppliedOverQuota(server: ServerState, waiter: Waiter, cause: EventId): void {
  const fields = {
    'quota-size-bytes': quotaOf(server.config),
    'in-use-size-bytes': dbSizeOf(server).total,
  };
  raiseNoSpace(server, waiter, server.out.log('quota-exceeded', fields, cause));
}

/**
 * Proposes a NOSPACE alarm. As in etcd, every request raises it again, at the cost of one log
 * entry.
 * @param waiter receives the no-space error once the alarm is active
 */
const raiseNoSpace = (server: ServerState, waiter: Waiter, cause: EventId): void =>
  proposeInternal(
    server,
    {
      alarm: AlarmRequest.create({
        action: AlarmRequest_AlarmAction.ACTIVATE,
        memberID: server.self,
        alarm: AlarmType.NOSPACE,
      }),
    },
    cause,
    waiter,
  );
