/** Classifies a call by its method and body. */

import { fromUtf8, type Bytes } from '#base/bytes.ts';
import { RangeRequest, TxnRequest } from '#etcd/api/gen/rpc.ts';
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

export interface CallKind {
  /** Whether it changes keys or leases through a single log entry. */
  readonly isWrite: boolean;
  readonly needsQuorum: boolean;
  /** The keys of a serializable read of the current revision. */
  readonly localRead?: {
    readonly key: Bytes;
    readonly rangeEnd: Bytes;
    readonly hasValues: boolean;
  };
}

const pathsOf = (...methods: readonly { readonly path: string }[]): ReadonlySet<string> =>
  new Set(methods.map(({ path }) => path));

const { Put, DeleteRange, Txn, Compact, Range } = KVService;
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
  ClusterService.MemberList,
  LeaseService.LeaseLeases,
  Status,
  Hash,
  HashKV,
  Defragment,
  Snapshot,
);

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
    if (method.path !== Range.path && method.path !== Txn.path) return kindOf(method.path);
    const decoded = requestFromJson(gateway, method.requestType, fromUtf8(body));
    return decoded.type === 'ok'
      ? callKind(method.path, method.request.encode(decoded.message).finish())
      : INVALID;
  }
  const needsQuorum = verb !== 'GET' || query.includes('quorum=true') || path === '/health';
  return { isWrite: false, needsQuorum: needsQuorum && !query.includes('serializable=true') };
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
  if (method === Range.path) {
    const { serializable, revision, key, rangeEnd, keysOnly, countOnly } =
      RangeRequest.decode(body);
    const isCurrent = serializable && revision === 0n;
    return {
      isWrite: false,
      needsQuorum: !serializable,
      ...(isCurrent && { localRead: { key, rangeEnd, hasValues: !keysOnly && !countOnly } }),
    };
  }
  const txn = method === Txn.path ? TxnRequest.decode(body) : undefined;
  if (txn !== undefined && isReadOnlyTxn(txn))
    return { isWrite: false, needsQuorum: !isSerializableTxn(txn) };
  return methodByPath(method) === undefined ? INVALID : kindOf(method);
}
