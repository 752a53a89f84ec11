/** Classifies a call by its method and body. */

import { fromUtf8, type Bytes } from '#base/bytes.ts';
import { RangeRequest, TxnRequest } from '#etcd/api/gen/rpc.ts';
import { wireFromJson } from '#etcd/api/json/decode.ts';
import { gatewayMethod } from '#etcd/api/json/gateway.ts';
import {
  ClusterService,
  KVService,
  LeaseService,
  MaintenanceService,
  methodByPath,
  WatchService,
} from '#etcd/api/rpc.ts';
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

function httpKind(verb: string, target: string, body: Bytes): CallKind {
  const [path = '', query = ''] = target.split('?');
  const method = gatewayMethod(path);
  if (method !== undefined) {
    const mayBeRead = method === Range || method === Txn;
    const wire = mayBeRead ? wireFromJson(method, 'request', fromUtf8(body)) : undefined;
    return wire === undefined ? kindOf(method.path) : callKind(method.path, wire);
  }
  const isLocal = query.includes('serializable=true');
  const needsQuorum = verb !== 'GET' || query.includes('quorum=true') || path === '/health';
  return { isWrite: false, needsQuorum: needsQuorum && !isLocal };
}

/** @param target the path of an HTTP request, whose `method` is its verb */
export function callKind(method: string, body: Bytes, target?: string): CallKind {
  if (target !== undefined) return httpKind(method, target, body);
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
  return methodByPath(method) === undefined
    ? { isWrite: false, needsQuorum: false }
    : kindOf(method);
}
