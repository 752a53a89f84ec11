/**
 * The backend's quota (server/etcdserver/api/v3rpc/quota.go): a request that may grow the database is refused on the
 * member that receives it as soon as the database with it would reach the quota; that member then raises NOSPACE for
 * the whole cluster. Of requests that were let in together the last may still be over it where they are applied: each
 * member finds that out for itself, and raises its alarm.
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
import { proposeOwn, type RequestBody } from '#etcd/server/proposals/propose.ts';

/** What etcd reckons for a lease, and for a key besides its bytes. */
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

/** Whether the database with a request would reach the quota. */
export function isOverQuota(server: ServerState, body: RequestBody): boolean {
  const cost = costOf(server, body);
  return cost > 0 && dbSizeOf(server).total + cost >= quotaOf(server.config);
}

/** Refuses a request that would go over the quota. @returns true if it did */
export function refuseOverQuota(server: ServerState, call: OpenCall, body: RequestBody): boolean {
  if (!isOverQuota(server, body)) return false;
  raiseNoSpace(server, { type: 'call', call: call.id }, call.event);
  return true;
}

/** A write that was applied took more than there was: the first member to see it raises the alarm. */
export function onAppliedOverQuota(server: ServerState, waiter: Waiter, cause: EventId): void {
  const fields = {
    'quota-size-bytes': quotaOf(server.config),
    'in-use-size-bytes': dbSizeOf(server).total,
  };
  raiseNoSpace(server, waiter, server.out.log('quota-exceeded', fields, cause));
}

/**
 * Raised again by every request, as etcd does: each takes an entry.
 * @param waiter hears that there is no space once the alarm is in force
 */
const raiseNoSpace = (server: ServerState, waiter: Waiter, cause: EventId): void =>
  proposeOwn(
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
