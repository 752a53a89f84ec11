/**
 * Peer HTTP endpoints for learner promotion, HashKV, lease renewal and lease TTL. Deviation: these
 * return a response where etcd's handler panics and drops the connection (any hash error in 3.4, or
 * an empty request to `/leases/internal`). Nothing else would need a way to drop a connection.
 */

import {
  LeaseKeepAliveRequest,
  LeaseTimeToLiveRequest,
  MemberPromoteRequest,
} from '#etcd/api/gen/rpc.ts';
import { scanJsonSequence } from '#etcd/api/json/scan.ts';
import { ClusterService, LeaseService } from '#etcd/api/rpc.ts';
import { BinaryReader, WireError } from '#etcd/api/wire.ts';
import { leaseId } from '#base/brand.ts';
import { EMPTY_BYTES, fromUtf8, type Bytes } from '#base/bytes.ts';
import { mapWork } from '#base/work.ts';
import { sendPlainError, sendHttpResponse, type Header } from '#etcd/server/responses/http-head.ts';
import {
  framingOf,
  headerOf,
  rejectUnlessMethod,
  type ParsedHttpRequest,
} from '#etcd/server/responses/http-request.ts';
import { toApiError } from '#etcd/server/responses/kv-messages.ts';
import { LEASE_WRAPPER_TAG } from '#etcd/server/responses/peer-calls.ts';
import { clusterHeader, JSON_TYPE } from '#etcd/server/responses/v2.ts';
import { hashAt } from '#etcd/server/backend/maintenance.ts';
import { memberPromote } from '#etcd/server/cluster/member-changes.ts';
import { formatId } from '#etcd/server/contract/ids.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import { serveLocalLeaseRequest, NOT_PRIMARY } from '#etcd/server/lease/forwarding.ts';
import { sendLeaseResponse } from '#etcd/server/lease/renewal.ts';
import { callKey, type OpenCall } from '#etcd/server/state/calls.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';
import type { LeaseQuery } from '#etcd/server/state/waits.ts';
import type { ResultOf } from '#etcd/server/state/jobs.ts';

export const PROMOTE_PATH = '/members/promote/';
const UNREADABLE = 'error unmarshalling request';
/** Go's maximum duration in seconds, which non-leaders report as a lease's remaining TTL. */
const FOREVER_SECONDS = 9_223_372_036n;

const refuse = (
  server: ServerState,
  ask: ParsedHttpRequest,
  status: number,
  text: string,
  headers: readonly Header[] = [],
): void => sendPlainError(server, ask.item.id, framingOf(ask, status, headers), text, ask.event);

/** Opens a call to `method`, bypassing the gRPC checks and counters. */
function open(
  server: ServerState,
  { item, event: cause }: ParsedHttpRequest,
  method: string,
): OpenCall {
  const { id, body } = item;
  const event = server.out.emit(
    'request-received',
    { client: id.client, call: id.call, method, key: EMPTY_BYTES, bytes: body.length },
    cause,
  );
  const token = versionRules(server.config).promotesWithToken
    ? headerOf(item, 'authorization')
    : '';
  const call: OpenCall = {
    id,
    method,
    token,
    event,
    halfClosed: true,
    http: { kind: 'peer', started: false },
  };
  server.calls.open(call);
  return call;
}

/** Serves a promotion request. The member ID in the path is decimal. */
export function servePromotion(server: ServerState, ask: ParsedHttpRequest): void {
  if (rejectUnlessMethod(server, ask, 'POST')) return;
  const id = ask.path.slice(PROMOTE_PATH.length);
  if (!/^\d+$/.test(id) || BigInt(id) >= 2n ** 64n)
    return refuse(server, ask, 404, `member ${id} not found in cluster`, [clusterHeader(server)]);
  memberPromote(
    server,
    open(server, ask, ClusterService.MemberPromote.path),
    MemberPromoteRequest.encode({ ID: BigInt(id) }).finish(),
  );
}

/**
 * Parses the revision as Go's encoding/json does: a case-insensitive field name and an unquoted
 * integer.
 */
function parseRevision(body: Bytes): number | undefined {
  const scanned = scanJsonSequence(fromUtf8(body));
  const node = scanned.type === 'ok' && scanned.nodes.length === 1 ? scanned.nodes[0] : undefined;
  if (node?.type !== 'object') return node?.type === 'null' ? 0 : undefined;
  const value = node.entries.findLast(([name]) => name.toLowerCase() === 'revision')?.[1];
  if (value === undefined || value.type === 'null') return 0;
  return value.type === 'number' && /^-?\d{1,19}$/.test(value.text)
    ? Number(value.text)
    : undefined;
}

export function serveHash(server: ServerState, ask: ParsedHttpRequest): void {
  if (rejectUnlessMethod(server, ask, 'GET')) return;
  const { hashesForOwnCluster } = versionRules(server.config);
  const cluster = headerOf(ask.item, 'x-etcd-cluster-id');
  if (hashesForOwnCluster && cluster !== '' && cluster !== formatId(server.clusterId))
    return refuse(server, ask, 412, 'cluster ID mismatch');
  const asked = parseRevision(ask.item.body);
  if (asked === undefined) return refuse(server, ask, 400, UNREADABLE);
  const [call, cause] = [ask.item.id, ask.event];
  const done = server.jobs.start(
    callKey(call),
    mapWork(hashAt(server, asked), (hashed) => ({
      type: 'peer-port-hash',
      cause,
      call,
      asked,
      hashed,
    })),
  );
  if (done !== undefined) finishPeerPortHash(server, done);
}

export function finishPeerPortHash(
  server: ServerState,
  { call, cause, asked, hashed }: ResultOf<'peer-port-hash'>,
): void {
  if (hashed.type !== 'hash') {
    const text = toApiError(hashed).message.replace('etcdserver: ', '');
    return sendPlainError(server, call, { status: 400, isPeer: true }, text, cause);
  }
  const revision = hashed.currentRevision;
  const body = JSON.stringify({
    header: { revision },
    hash: hashed.hash,
    compact_revision: hashed.compactRevision || undefined,
    hash_revision: versionRules(server.config).reportsHashRevision ? asked || revision : undefined,
  });
  const headers = [JSON_TYPE, clusterHeader(server)];
  sendHttpResponse(server, call, { status: 200, headers, isPeer: true }, body, cause);
}

function parseLeaseRequest({ path, item }: ParsedHttpRequest): LeaseQuery | undefined {
  try {
    if (path === '/leases')
      return { type: 'renew', id: LeaseKeepAliveRequest.decode(item.body).ID };
    const reader = new BinaryReader(item.body);
    if (reader.uint32() !== LEASE_WRAPPER_TAG) return undefined;
    const { ID, keys } = LeaseTimeToLiveRequest.decode(reader.bytes());
    return { type: 'remaining', id: ID, withKeys: keys };
  } catch (error) {
    if (error instanceof WireError) return undefined;
    throw error;
  }
}

/** Serves a peer's lease request without forwarding it to the leader. */
export function serveLease(server: ServerState, ask: ParsedHttpRequest): void {
  if (ask.item.method !== 'POST') return refuse(server, ask, 405, 'Method Not Allowed');
  const question = parseLeaseRequest(ask);
  if (question === undefined) return refuse(server, ask, 400, UNREADABLE);
  const { lessor } = server.machine;
  if (question.type === 'renew' && !lessor.isPrimary)
    return refuse(server, ask, 400, NOT_PRIMARY.message);
  const lease = lessor.get(leaseId(question.id));
  if (!lessor.isPrimary && lease !== undefined && versionRules(server.config).confirmsLeadership)
    return refuse(server, ask, 500, NOT_PRIMARY.message);
  const { id, event } = open(
    server,
    ask,
    (question.type === 'renew' ? LeaseService.LeaseKeepAlive : LeaseService.LeaseTimeToLive).path,
  );
  if (lessor.isPrimary) return serveLocalLeaseRequest(server, id, question, event);
  const keys = question.type === 'remaining' && question.withKeys ? (lease?.keys ?? []) : [];
  sendLeaseResponse(
    server,
    id,
    { type: 'remaining', id: question.id, ttl: FOREVER_SECONDS, granted: lease?.ttl ?? 0n, keys },
    event,
  );
}
