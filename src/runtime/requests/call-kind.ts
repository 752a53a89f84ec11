/** Classifies a call by its method and body. */

import { fromUtf8, type Bytes } from '#base/bytes.ts';
import { MemberListRequest, RangeRequest, TxnRequest } from '#etcd/api/gen/rpc.ts';
import { gatewayMethod, type GatewayRelease } from '#etcd/api/json/gateway.ts';
import { requestFromJson } from '#etcd/api/json/request.ts';
import {
  ClusterService,
  KVService,
  LeaseService,
  MaintenanceService,
  methodByPath,
  WatchService,
} from '#etcd/api/rpc.ts';
import { WireError } from '#etcd/api/wire.ts';
import { isReadOnlyTxn, isSerializableTxn } from '#etcd/server/kv/txn.ts';
import { localReadOf, type LocalRead } from '#runtime/requests/outdated-read.ts';

export interface CallKind {
  /** Whether it changes keys or leases through a single log entry. */
  readonly isWrite: boolean;
  readonly needsQuorum: boolean;
  readonly localRead?: LocalRead;
}

const pathsOf = (...methods: readonly { readonly path: string }[]): ReadonlySet<string> =>
  new Set(methods.map(({ path }) => path));

const { Put, DeleteRange, Txn, Compact, Range, RangeStream } = KVService;
const { MemberList } = ClusterService;
const WRITES = pathsOf(
  Put,
  DeleteRange,
  Txn,
  Compact,
  LeaseService.LeaseGrant,
  LeaseService.LeaseRevoke,
);
const { Status, Hash, HashKV, Defragment, Snapshot } = MaintenanceService;
const LOCAL = pathsOf(
  WatchService.Watch,
  LeaseService.LeaseLeases,
  Status,
  Hash,
  HashKV,
  Defragment,
  Snapshot,
);

/** Methods whose request says whether they need a quorum. */
const DECODED = pathsOf(Range, RangeStream, Txn, MemberList);
const QUORUM_PROBES = new Set(['/health', '/readyz', '/readyz/linearizable_read']);

const kindOf = (path: string): CallKind => ({
  isWrite: WRITES.has(path),
  needsQuorum: !LOCAL.has(path),
});

/** A call that the member rejects without asking the others. */
const INVALID: CallKind = { isWrite: false, needsQuorum: false };

/** @param gateway the member's, because releases accept different JSON */
export function httpKind(
  verb: string,
  target: string,
  body: Bytes,
  gateway: GatewayRelease,
): CallKind {
  const [path = '', query = ''] = target.split('?');
  const method = gatewayMethod(path);
  if (method !== undefined) {
    if (!DECODED.has(method.path)) return kindOf(method.path);
    const decoded = requestFromJson(gateway, method.requestType, fromUtf8(body));
    return decoded.type === 'ok'
      ? callKind(method.path, method.request.encode(decoded.message).finish())
      : INVALID;
  }
  const needsQuorum = verb !== 'GET' || query.includes('quorum=true') || QUORUM_PROBES.has(path);
  const isLocal = /serializable=true|exclude=linearizable_read/.test(query);
  return { isWrite: false, needsQuorum: needsQuorum && !isLocal };
}

export function callKind(method: string, body: Bytes): CallKind {
  try {
    return decodedKind(method, body);
  } catch (error) {
    if (error instanceof WireError) return INVALID;
    throw error;
  }
}

function decodedKind(method: string, body: Bytes): CallKind {
  if (method === MemberList.path)
    return { isWrite: false, needsQuorum: MemberListRequest.decode(body).linearizable };
  if (method === Range.path || method === RangeStream.path) {
    const request = RangeRequest.decode(body);
    const isCurrent = request.serializable && request.revision === 0n;
    return {
      isWrite: false,
      needsQuorum: !request.serializable,
      ...(isCurrent && { localRead: localReadOf(request) }),
    };
  }
  const txn = method === Txn.path ? TxnRequest.decode(body) : undefined;
  if (txn !== undefined && isReadOnlyTxn(txn))
    return { isWrite: false, needsQuorum: !isSerializableTxn(txn) };
  return methodByPath(method) === undefined ? INVALID : kindOf(method);
}
