/** Converts etcd's protobuf messages to history types. */

import {
  Compare_CompareResult,
  Compare_CompareTarget,
  RangeRequest_SortOrder,
  RangeRequest_SortTarget,
  TxnRequest as TxnMessage,
  WatchRequest,
  type Compare,
  type DeleteRangeRequest,
  type DeleteRangeResponse,
  type PutRequest,
  type PutResponse,
  type RangeRequest,
  type RangeResponse,
  type RequestOp,
  type ResponseOp,
  type TxnResponse,
} from '#etcd/api/gen/rpc.ts';
import type { KeyValue } from '#etcd/api/gen/kv.ts';
import { ElectionService, KVService, LeaseService, LockService } from '#etcd/api/rpc.ts';
import { BinaryReader, WireError } from '#etcd/api/wire.ts';
import { unreachable } from '#base/assert.ts';
import type { Bytes } from '#base/bytes.ts';
import { bytesToKey, keyRange } from '#etcd/mvcc/keys/byte-key.ts';
import type {
  TxnAction,
  ActionResult,
  OperationResponse,
  Guard,
  Request,
  KeyVersion,
  PutAction,
  ReadAction,
  Selection,
  Txn,
  TxnResult,
} from '#analysis/checker/history/operations.ts';
import type { Shortener } from '#analysis/checker/history/short-value.ts';

export const toVersion = ({
  key,
  value,
  createRevision,
  modRevision,
  version,
  lease,
}: KeyValue): KeyVersion => ({
  key: bytesToKey(key),
  value: bytesToKey(value),
  create: Number(createRevision),
  mod: Number(modRevision),
  version: Number(version),
  lease,
});

/** Like {@link toVersion}, with a shortened value. */
export const toShortVersion = (kv: KeyValue, shortener: Shortener): KeyVersion => ({
  key: bytesToKey(kv.key),
  value: shortener.bytes(kv.value),
  create: Number(kv.createRevision),
  mod: Number(kv.modRevision),
  version: Number(kv.version),
  lease: kv.lease,
  isShortened: true,
});

const ORDERS = new Map<number, Selection['order']>([
  [RangeRequest_SortOrder.NONE, 'none'],
  [RangeRequest_SortOrder.ASCEND, 'ascend'],
  [RangeRequest_SortOrder.DESCEND, 'descend'],
]);
const SORT_TARGETS = new Map<number, Selection['target']>([
  [RangeRequest_SortTarget.VERSION, 'version'],
  [RangeRequest_SortTarget.CREATE, 'create'],
  [RangeRequest_SortTarget.MOD, 'mod'],
  [RangeRequest_SortTarget.VALUE, 'value'],
]);

function rangeAction(r: RangeRequest): ReadAction {
  const action: ReadAction = {
    type: 'range',
    range: keyRange(r.key, r.rangeEnd),
    revision: Number(r.revision),
    limit: Math.max(0, Number(r.limit)),
    countOnly: r.countOnly,
    keysOnly: r.keysOnly,
  };
  const isPlain =
    r.sortOrder === RangeRequest_SortOrder.NONE &&
    r.sortTarget === RangeRequest_SortTarget.KEY &&
    r.minModRevision === 0n &&
    r.maxModRevision === 0n &&
    r.minCreateRevision === 0n &&
    r.maxCreateRevision === 0n;
  if (isPlain) return action;
  const selection: Selection = {
    order: ORDERS.get(r.sortOrder) ?? 'unknown',
    target: SORT_TARGETS.get(r.sortTarget) ?? 'key',
    minMod: Number(r.minModRevision),
    maxMod: Number(r.maxModRevision),
    minCreate: Number(r.minCreateRevision),
    maxCreate: Number(r.maxCreateRevision),
  };
  return { ...action, selection };
}

function putAction(r: PutRequest, shortener?: Shortener): PutAction {
  const { lease, prevKv, ignoreValue, ignoreLease } = r;
  const key = bytesToKey(r.key);
  const action: PutAction = shortener
    ? { type: 'put', key, value: shortener.bytes(r.value), lease, prevKv, isShortened: true }
    : { type: 'put', key, value: bytesToKey(r.value), lease, prevKv };
  if (!ignoreValue && !ignoreLease) return action;
  return { ...action, ...(ignoreValue && { ignoreValue }), ...(ignoreLease && { ignoreLease }) };
}

const deleteAction = (r: DeleteRangeRequest): TxnAction => ({
  type: 'delete',
  range: keyRange(r.key, r.rangeEnd),
  prevKv: r.prevKv,
});

function actionOf({ request }: RequestOp): TxnAction | readonly [] {
  switch (request?.type) {
    case 'requestRange':
      return rangeAction(request.value);
    case 'requestPut':
      return putAction(request.value);
    case 'requestDeleteRange':
      return deleteAction(request.value);
    case 'requestTxn':
      return txnOf(request.value);
    case undefined:
      return []; // The member rejects the whole transaction.
    default:
      return unreachable(request, 'operation of a transaction');
  }
}

const TARGETS = new Map<number, Guard['target']>([
  [Compare_CompareTarget.VERSION, 'version'],
  [Compare_CompareTarget.CREATE, 'create'],
  [Compare_CompareTarget.MOD, 'mod'],
  [Compare_CompareTarget.LEASE, 'lease'],
  [Compare_CompareTarget.VALUE, 'value'],
]);
const RESULTS = new Map<number, Guard['result']>([
  [Compare_CompareResult.EQUAL, 'equal'],
  [Compare_CompareResult.GREATER, 'greater'],
  [Compare_CompareResult.LESS, 'less'],
  [Compare_CompareResult.NOT_EQUAL, 'not-equal'],
]);

const OPERANDS = {
  version: 'version',
  createRevision: 'create',
  modRevision: 'mod',
  lease: 'lease',
  value: 'value',
} as const;

function guardOf({ key, rangeEnd, target, result, targetUnion }: Compare): Guard {
  const kind = TARGETS.get(target) ?? 'unknown';
  // etcd ignores an operand that is meant for a different target.
  const operand =
    targetUnion && OPERANDS[targetUnion.type] === kind ? targetUnion.value : undefined;
  const wanted = operand ?? (kind === 'value' ? '' : 0n);
  const { start, end } = keyRange(key, rangeEnd);
  return {
    key: start,
    ...(end !== undefined && { end }),
    target: kind,
    result: RESULTS.get(result) ?? 'unknown',
    wanted: typeof wanted === 'object' ? bytesToKey(wanted) : wanted,
  };
}

const single = (action: TxnAction, serializable = false): Request => ({
  type: 'txn',
  guards: [],
  success: [action],
  failure: [],
  serializable,
});

const txnOf = ({ compare, success, failure }: TxnMessage): Txn => ({
  type: 'txn',
  guards: compare.map(guardOf),
  success: success.flatMap(actionOf),
  failure: failure.flatMap(actionOf),
});

function txnRequest(r: TxnMessage): Request {
  // etcd serves a read-only transaction locally if all of its operations are serializable.
  const serializable = [...r.success, ...r.failure].every(
    ({ request }) => request?.type === 'requestRange' && request.value.serializable,
  );
  const { guards, success, failure } = txnOf(r);
  return { type: 'txn', guards, success, failure, serializable };
}

/** The methods for which the member writes keys that the request does not spell out. */
const RECIPES = new Set<string>(
  [
    LockService.Lock,
    LockService.Unlock,
    ElectionService.Campaign,
    ElectionService.Proclaim,
    ElectionService.Resign,
  ].map(({ path }) => path),
);

/**
 * Decodes a request. External clients can send anything, but a malformed body changes nothing
 * because the member rejects it.
 * @param shortener shortens the value of a single put
 */
export function toRequest(method: string, body: Bytes, shortener?: Shortener): Request {
  try {
    return (
      knownRequest(method, body, shortener) ?? {
        type: 'other',
        method,
        writes: RECIPES.has(method),
      }
    );
  } catch (error) {
    if (error instanceof WireError) return { type: 'other', method, writes: false };
    throw error;
  }
}

/** Decodes a watch request. Returns undefined if it is malformed. */
export function toWatchRequest(body: Bytes): WatchRequest['requestUnion'] {
  try {
    return WatchRequest.decode(body).requestUnion;
  } catch (error) {
    if (error instanceof WireError) return undefined;
    throw error;
  }
}

function knownRequest(method: string, body: Bytes, shortener?: Shortener): Request | undefined {
  switch (method) {
    case KVService.Range.path: {
      const request = KVService.Range.request.decode(body);
      return single(rangeAction(request), request.serializable);
    }
    case KVService.RangeStream.path: {
      const request = KVService.RangeStream.request.decode(body);
      return single({ ...rangeAction(request), isStreamed: true }, request.serializable);
    }
    case KVService.Put.path:
      return single(
        putAction(KVService.Put.request.decode(new BinaryReader(body, 'view')), shortener),
      );
    case KVService.DeleteRange.path:
      return single(deleteAction(KVService.DeleteRange.request.decode(body)));
    case KVService.Txn.path:
      return txnRequest(TxnMessage.decode(body));
    case KVService.Compact.path:
      return { type: 'compact', revision: Number(KVService.Compact.request.decode(body).revision) };
    case LeaseService.LeaseGrant.path: {
      const { ID, TTL } = LeaseService.LeaseGrant.request.decode(body);
      return { type: 'lease-grant', id: ID, ttl: TTL };
    }
    case LeaseService.LeaseRevoke.path:
      return { type: 'lease-revoke', id: LeaseService.LeaseRevoke.request.decode(body).ID };
    case LeaseService.LeaseKeepAlive.path:
      return { type: 'lease-renew', id: LeaseService.LeaseKeepAlive.request.decode(body).ID };
    default:
      return undefined;
  }
}

const rangeResult = (r: RangeResponse, shortener?: Shortener): ActionResult => ({
  type: 'range',
  kvs: r.kvs.map((kv) => (shortener ? toShortVersion(kv, shortener) : toVersion(kv))),
  count: Number(r.count),
  more: r.more,
});
const putResult = ({ prevKv }: PutResponse): ActionResult => ({
  type: 'put',
  previous: prevKv === undefined ? undefined : toVersion(prevKv),
});
const deleteResult = ({ deleted, prevKvs }: DeleteRangeResponse): ActionResult => ({
  type: 'delete',
  deleted: Number(deleted),
  previous: prevKvs.map(toVersion),
});

function resultOf({ response }: ResponseOp): readonly ActionResult[] {
  switch (response?.type) {
    case 'responseRange':
      return [rangeResult(response.value)];
    case 'responsePut':
      return [putResult(response.value)];
    case 'responseDeleteRange':
      return [deleteResult(response.value)];
    case 'responseTxn':
      return [txnResult(response.value)];
    case undefined:
      return [];
  }
}

const txnResult = ({ succeeded, responses }: TxnResponse): TxnResult => ({
  type: 'txn',
  succeeded,
  results: responses.flatMap(resultOf),
});

interface WithHeader {
  readonly header: { readonly revision: bigint } | undefined;
}

const revisionOf = ({ header }: WithHeader): number => Number(header?.revision ?? 0n);
const alone = (response: WithHeader, result: ActionResult): OperationResponse => ({
  type: 'txn',
  revision: revisionOf(response),
  succeeded: true,
  results: [result],
});

/**
 * Decodes a response.
 * @param shortener shortens the values of a single range
 * @throws WireError
 */
export function toOperationResponse(
  method: string,
  body: Bytes,
  shortener?: Shortener,
): OperationResponse {
  switch (method) {
    case KVService.Range.path: {
      const response = KVService.Range.response.decode(new BinaryReader(body, 'view'));
      return alone(response, rangeResult(response, shortener));
    }
    case KVService.Put.path: {
      const response = KVService.Put.response.decode(body);
      return alone(response, putResult(response));
    }
    case KVService.DeleteRange.path: {
      const response = KVService.DeleteRange.response.decode(body);
      return alone(response, deleteResult(response));
    }
    case KVService.Txn.path: {
      const response = KVService.Txn.response.decode(body);
      const { succeeded, results } = txnResult(response);
      return { type: 'txn', revision: revisionOf(response), succeeded, results };
    }
    case KVService.Compact.path:
      return { type: 'done', revision: revisionOf(KVService.Compact.response.decode(body)) };
    case LeaseService.LeaseRevoke.path:
      return { type: 'done', revision: revisionOf(LeaseService.LeaseRevoke.response.decode(body)) };
    case LeaseService.LeaseGrant.path: {
      const response = LeaseService.LeaseGrant.response.decode(body);
      return { type: 'lease', revision: revisionOf(response), id: response.ID, ttl: response.TTL };
    }
    case LeaseService.LeaseKeepAlive.path: {
      const response = LeaseService.LeaseKeepAlive.response.decode(body);
      return { type: 'lease', revision: revisionOf(response), id: response.ID, ttl: response.TTL };
    }
    default:
      return { type: 'done', revision: 0 };
  }
}
