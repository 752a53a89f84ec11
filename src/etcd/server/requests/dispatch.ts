/**
 * Dispatches client calls (server/etcdserver/api/v3rpc). Each is validated, then read locally,
 * proposed, or served from the member's state. Unknown and unimplemented methods return
 * Unimplemented.
 */

import type { EventId } from '#base/brand.ts';
import * as rpc from '#etcd/api/gen/rpc.ts';
import {
  ClusterService,
  KVService,
  LeaseService,
  MaintenanceService,
  WatchService,
  methodByPath,
} from '#etcd/api/rpc.ts';
import { Code, ERRORS, unimplemented } from '#etcd/api/errors.ts';
import { BinaryReader, WireError } from '#etcd/api/wire.ts';
import type { Bytes } from '#base/bytes.ts';
import { extended } from '#base/serializable.ts';
import { fail, failIfError, isCounted, rejectUnopened } from '#etcd/server/responses/respond.ts';
import { checkMaintenancePermission } from '#etcd/server/auth/permissions.ts';
import { AUTH_HANDLERS } from '#etcd/server/requests/auth.ts';
import { startDefragment } from '#etcd/server/apply/queue.ts';
import { isReadOnlyTxn, isSerializableTxn } from '#etcd/server/kv/txn.ts';
import { CLUSTER_HANDLERS } from '#etcd/server/cluster/member-changes.ts';
import { callKey, type HttpResponseState, type OpenCall } from '#etcd/server/state/calls.ts';
import { CONCURRENCY_HANDLERS } from '#etcd/server/requests/lock-and-election.ts';
import type { InboxItem } from '#etcd/server/contract/step.ts';
import { checkMethodAccess } from '#etcd/server/auth/access.ts';
import { isTokenPending } from '#etcd/server/auth/pending-token.ts';
import { isSameCall } from '#etcd/server/proposals/forwarded-calls.ts';
import { downgrade } from '#etcd/server/cluster/downgrade.ts';
import { hasPendingLeaseRequest } from '#etcd/server/lease/forwarding.ts';
import {
  leaseKeepAlive,
  openLeaseKeepAlive,
  leaseList,
  leaseTimeToLive,
} from '#etcd/server/lease/requests.ts';
import { respondWithMembers, serveRead } from '#etcd/server/kv/local-reads.ts';
import { moveLeader } from '#etcd/server/cluster/leader-transfer.ts';
import { startBackendHash, startHashKv, status } from '#etcd/server/backend/maintenance.ts';
import { INNER_CLIENT } from '#etcd/server/state/outbox.ts';
import { holdItem, type ServerState } from '#etcd/server/state/server-state.ts';
import { proposeBody, proposeCall } from '#etcd/server/proposals/propose.ts';
import { rejectIfOverQuota } from '#etcd/server/backend/quota.ts';
import { abandonRecipe } from '#etcd/server/requests/lock-protocol.ts';
import { requestRead } from '#etcd/server/kv/read-index.ts';
import {
  checkDelete,
  checkPut,
  checkRange,
  checkRangeStream,
  checkTxn,
  type RequestCheckResult,
} from '#etcd/server/kv/request-checks.ts';
import { checkRequiredLeader } from '#etcd/server/requests/require-leader.ts';
import { sendSnapshot } from '#etcd/server/snapshot/stream.ts';
import { dropV2 } from '#etcd/server/responses/v2.ts';
import { closeWatchStream, openWatchStream, watchMessage } from '#etcd/server/watch/streams.ts';
import { settingsOf } from '#etcd/server/contract/settings.ts';
import { lacksMethod, versionRules } from '#etcd/server/contract/versions.ts';
import {
  checkHealth,
  HEALTH_CHECK,
  HEALTH_WATCH,
  watchHealth,
} from '#etcd/server/responses/grpc-health.ts';
import { countClientRequest } from '#etcd/server/metrics/client-versions.ts';

type CallItem = Extract<InboxItem, { type: 'call' }>;
type Handler = (server: ServerState, call: OpenCall, body: Bytes) => void;

type ClientItem = Extract<
  InboxItem,
  { type: 'call' | 'call-message' | 'call-read' | 'call-half-close' | 'call-cancel' }
>;

function mustHold(server: ServerState, item: ClientItem): boolean {
  if (!server.loop.isServing) return true;
  if (item.type === 'call') return isTokenPending(server, item.token);
  return server.held.some((held) => 'id' in held && isSameCall(held.id, item.id));
}

/** Handles client input, or queues it until the member can serve its call. */
export function onClientItem(server: ServerState, item: ClientItem): void {
  if (mustHold(server, item)) return holdItem(server, item);
  switch (item.type) {
    case 'call':
      return openCall(server, item);
    case 'call-message': {
      const call = server.calls.get(item.id);
      if (call === undefined) return;
      if (isCounted(call)) server.metrics.callsOf(call.method).received++;
      guarded(server, call, () => onStreamMessage(server, call, item.body));
      return;
    }
    case 'call-read':
      server.calls.taken(item.id, item.bytes);
      return;
    case 'call-half-close': {
      const call = server.calls.get(item.id);
      if (call?.method !== LeaseService.LeaseKeepAlive.path) return;
      if (hasPendingLeaseRequest(server, item.id)) server.calls.open({ ...call, halfClosed: true });
      else fail(server, item.id, { code: Code.OK, message: '' }, item.cause);
      return;
    }
    case 'call-cancel':
      cancelCall(server, item);
  }
}

/**
 * Opens a call.
 * @param http the response mode, if the call arrived over HTTP
 */
export function openCall(
  server: ServerState,
  { id, method, body, token, cause, apiVersion, requireLeader = false }: CallItem,
  http?: HttpResponseState,
): void {
  const event = server.out.emit(
    'request-received',
    { client: id.client, call: id.call, method, key: keyOf(method, body), bytes: body.length },
    cause,
  );
  // gRPC rejects an unknown method before etcd's interceptors run.
  if (lacksMethod(server.config, method))
    return rejectUnopened(server, id, unimplemented(method), event);
  const plain = requireLeader
    ? { id, method, token, event, requireLeader }
    : { id, method, token, event };
  const timed =
    settingsOf(server.config).extensiveMetrics === true
      ? extended(plain, { since: server.out.now })
      : plain;
  const call: OpenCall = http === undefined ? timed : extended(timed, { http });
  server.calls.open(call);
  if (http === undefined && id.client !== INNER_CLIENT)
    server.metrics.add('clientReceivedBytes', body.length);
  const learnerError = checkLearnerSupport(server, call, body);
  if (isCounted(call)) {
    const counts = server.metrics.callsOf(method);
    counts.started++;
    counts.received++;
    if (learnerError === undefined) countClientRequest(server, method, apiVersion);
  }
  if (failIfError(server, call, learnerError ?? checkRequiredLeader(server, call))) return;
  const handler = HANDLERS.get(method);
  if (handler === undefined) {
    const known = methodByPath(method);
    fail(
      server,
      id,
      known === undefined
        ? unimplemented(method)
        : { code: Code.Unimplemented, message: `${method} is not built yet` },
      event,
    );
    return;
  }
  guarded(server, call, () => {
    if (!failIfError(server, call, checkMethodAccess(server, call, body)))
      handler(server, call, body);
  });
}

/**
 * Rejects calls that a learner does not serve (v3rpc's interceptor). It mainly serves Status and
 * serializable reads.
 */
function checkLearnerSupport(
  server: ServerState,
  { method, http }: OpenCall,
  body: Bytes,
): RequestCheckResult {
  if (
    server.machine.cluster.get(server.self)?.isLearner !== true ||
    http?.kind === 'health' ||
    method === MaintenanceService.Status.path
  )
    return undefined;
  if (method === KVService.Range.path && isSerializableRange(body)) return undefined;
  if (
    method === MaintenanceService.Snapshot.path &&
    versionRules(server.config).learnerGivesSnapshots
  )
    return undefined;
  return ERRORS.NotSupportedForLearner;
}

function isSerializableRange(body: Bytes): boolean {
  try {
    return rpc.RangeRequest.decode(body).serializable;
  } catch (error) {
    if (error instanceof WireError) return false;
    throw error;
  }
}

/** Runs a handler, rejecting an undecodable body as gRPC does. */
function guarded(server: ServerState, call: OpenCall, run: () => void): void {
  try {
    run();
  } catch (error) {
    if (!(error instanceof WireError)) throw error;
    // Malformed input usually ends early, and Go reports no further detail.
    fail(
      server,
      call.id,
      { code: Code.Internal, message: 'grpc: error unmarshalling request: unexpected EOF' },
      call.event,
    );
    if (call.method === WatchService.Watch.path) closeWatchStream(server, call.id);
  }
}

/** Extracts a request's key for the trace. It is field 1 of ranges, puts and deletes. */
function keyOf(method: string, body: Bytes): Bytes {
  if (!KEYED.has(method) || body[0] !== 0x0a) return NO_KEY;
  const length = body[1] ?? 0;
  return length < 0x80 ? body.subarray(2, 2 + length) : NO_KEY;
}
const NO_KEY = new Uint8Array(0);
const KEYED: ReadonlySet<string> = new Set([
  KVService.Range.path,
  KVService.RangeStream.path,
  KVService.Put.path,
  KVService.DeleteRange.path,
]);

function onStreamMessage(server: ServerState, call: OpenCall, body: Bytes): void {
  if (call.method === WatchService.Watch.path) watchMessage(server, call, body);
  else if (call.method === LeaseService.LeaseKeepAlive.path) leaseKeepAlive(server, call, body);
}

function cancelCall(
  server: ServerState,
  { id, cause }: Extract<InboxItem, { type: 'call-cancel' }>,
): void {
  const call = server.calls.get(id);
  // The peer port computes hashes without opening a call.
  if (call === undefined) return server.jobs.cancel(callKey(id));
  if (isCounted(call)) server.metrics.handled(call, Code.Canceled, server.out.now);
  server.calls.close(id);
  dropWork(server, call, cause);
}

export const DEADLINE_EXCEEDED = {
  code: Code.DeadlineExceeded,
  message: 'context deadline exceeded',
};

/** Fails calls whose `Grpc-Timeout` has expired. Their proposals may still be applied. */
export function onCallDeadlines(server: ServerState): void {
  for (const call of server.calls.overdue(server.out.now)) {
    fail(server, call.id, DEADLINE_EXCEEDED, call.event);
    dropWork(server, call, call.event);
  }
}

function dropWork(server: ServerState, call: OpenCall, cause: EventId): void {
  const { id } = call;
  abandonRecipe(server, id, cause);
  server.reads.drop(id);
  server.jobs.cancel(callKey(id));
  server.loop.blockedReads = server.loop.blockedReads.filter(
    ({ call: read }) => callKey(read) !== callKey(id),
  );
  const proposal = server.proposals.ofCall(id);
  if (proposal !== undefined) {
    server.proposals.take(proposal.id);
    server.metrics.add('proposalsFailed');
  }
  if (call.method === WatchService.Watch.path) closeWatchStream(server, id);
  if (call.http?.kind === 'v2') dropV2(server, id);
}

function range(server: ServerState, call: OpenCall, body: Bytes): void {
  const request = rpc.RangeRequest.decode(body);
  const check = call.method === KVService.RangeStream.path ? checkRangeStream : checkRange;
  if (failIfError(server, call, check(request, versionRules(server.config)))) return;
  if (request.serializable)
    serveRead(server, {
      type: 'call',
      call: call.id,
      body,
      event: call.event,
      since: server.out.now,
    });
  else requestRead(server, call.id, body, call.event);
}

function put(server: ServerState, call: OpenCall, body: Bytes): void {
  const request = rpc.PutRequest.decode(new BinaryReader(body, 'view'));
  if (
    failIfError(server, call, checkPut(request)) ||
    rejectIfOverQuota(server, call, { put: request })
  )
    return;
  proposeBody(server, call.id, 'put', body, call.event);
}

function deleteRange(server: ServerState, call: OpenCall, body: Bytes): void {
  const request = rpc.DeleteRangeRequest.decode(body);
  if (!failIfError(server, call, checkDelete(request)))
    proposeBody(server, call.id, 'deleteRange', body, call.event);
}

function txn(server: ServerState, call: OpenCall, body: Bytes): void {
  const request = rpc.TxnRequest.decode(body);
  if (
    failIfError(
      server,
      call,
      checkTxn(request, server.config.maxTxnOps, versionRules(server.config)),
    )
  )
    return;
  if (isReadOnlyTxn(request)) {
    if (isSerializableTxn(request))
      serveRead(server, {
        type: 'call',
        call: call.id,
        body,
        event: call.event,
        since: server.out.now,
      });
    else requestRead(server, call.id, body, call.event);
    return;
  }
  if (!rejectIfOverQuota(server, call, { txn: request }))
    proposeBody(server, call.id, 'txn', body, call.event);
}

function leaseGrant(server: ServerState, call: OpenCall, body: Bytes): void {
  const request = rpc.LeaseGrantRequest.decode(body);
  if (rejectIfOverQuota(server, call, { leaseGrant: request })) return;
  const ID = request.ID === 0n ? server.ids.nextLease() : request.ID;
  proposeCall(server, call.id, { leaseGrant: { ...request, ID } }, call.event);
}

function memberList(server: ServerState, call: OpenCall, body: Bytes): void {
  if (
    rpc.MemberListRequest.decode(body).linearizable &&
    versionRules(server.config).listsMembersLinearizably
  )
    requestRead(server, call.id, body, call.event);
  else respondWithMembers(server, call.id, call.event);
}

/** Wraps a handler to require root permissions when auth is enabled. */
const guardedMaintenance =
  (handler: Handler): Handler =>
  (server, call, body) => {
    if (!failIfError(server, call, checkMaintenancePermission(server, call)))
      handler(server, call, body);
  };

/**
 * Reports whether a call must wait for the backend. A defragmentation blocks even calls that only
 * read the revision for their response header.
 */
const isBlockedByBackend = ({ loop: { backend } }: ServerState, { method }: OpenCall): boolean =>
  method === MaintenanceService.Defragment.path
    ? backend.type !== 'idle'
    : backend.type === 'defragmenting';

/** Wraps a handler so that it waits for the backend. */
const needingBackend =
  (handler: Handler): Handler =>
  (server, call, body) => {
    if (!isBlockedByBackend(server, call)) return handler(server, call, body);
    const { id, event } = call;
    server.loop.blockedCalls.push({ type: 'call', call: id, body, event, since: server.out.now });
  };

/** Serves the calls that were waiting for the backend, if it is free. */
export function resumeBlockedCalls(server: ServerState): void {
  if (server.loop.blockedCalls.length === 0) return;
  for (const { call: id, body } of server.loop.blockedCalls.splice(0)) {
    const call = server.calls.get(id);
    if (call !== undefined)
      guarded(server, call, () => HANDLERS.get(call.method)?.(server, call, body));
  }
}

const HANDLERS: ReadonlyMap<string, Handler> = new Map<string, Handler>([
  ...AUTH_HANDLERS,
  ...CLUSTER_HANDLERS,
  ...CONCURRENCY_HANDLERS,
  [KVService.Range.path, range],
  [KVService.RangeStream.path, range],
  [KVService.Put.path, put],
  [KVService.DeleteRange.path, deleteRange],
  [KVService.Txn.path, txn],
  [
    KVService.Compact.path,
    (server, call, body) =>
      proposeCall(server, call.id, { compaction: rpc.CompactionRequest.decode(body) }, call.event),
  ],
  [WatchService.Watch.path, (server, call, body) => openWatchStream(server, call, body)],
  [LeaseService.LeaseGrant.path, leaseGrant],
  [
    LeaseService.LeaseRevoke.path,
    (server, call, body) =>
      proposeCall(
        server,
        call.id,
        { leaseRevoke: rpc.LeaseRevokeRequest.decode(body) },
        call.event,
      ),
  ],
  [LeaseService.LeaseKeepAlive.path, openLeaseKeepAlive],
  [LeaseService.LeaseTimeToLive.path, leaseTimeToLive],
  [LeaseService.LeaseLeases.path, needingBackend(leaseList)],
  [ClusterService.MemberList.path, memberList],
  [
    MaintenanceService.Alarm.path,
    (server, call, body) =>
      proposeCall(server, call.id, { alarm: rpc.AlarmRequest.decode(body) }, call.event),
  ],
  [MaintenanceService.Status.path, needingBackend(status)],
  [MaintenanceService.HashKV.path, guardedMaintenance(needingBackend(startHashKv))],
  [MaintenanceService.Hash.path, guardedMaintenance(needingBackend(startBackendHash))],
  [MaintenanceService.Defragment.path, guardedMaintenance(needingBackend(startDefragment))],
  [MaintenanceService.MoveLeader.path, moveLeader],
  [MaintenanceService.Snapshot.path, guardedMaintenance(needingBackend(sendSnapshot))],
  [MaintenanceService.Downgrade.path, downgrade],
  [HEALTH_CHECK, checkHealth],
  [HEALTH_WATCH, watchHealth],
]);
