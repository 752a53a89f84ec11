/**
 * Formats requests as etcd's warnings do (InternalRaftStringer, LoggableTxnRequest). This is Go's
 * compact protobuf text format: default fields are omitted and each field has a trailing space.
 * Values are shown by size, never by content.
 */

import type {
  Compare,
  DeleteRangeRequest,
  PutRequest,
  RangeRequest,
  RequestOp,
  TxnRequest,
} from '#etcd/api/gen/rpc.ts';
import type { InternalRaftRequest } from '#etcd/api/gen/raft-internal.ts';
import type { Bytes } from '#base/bytes.ts';

/** Quotes bytes in protobuf text format, escaping anything but printable ASCII in octal. */
function protoQuote(bytes: Bytes): string {
  let out = '"';
  for (const byte of bytes) {
    if (byte === 0x22 || byte === 0x5c) out += `\\${String.fromCharCode(byte)}`;
    else if (byte >= 0x20 && byte < 0x7f) out += String.fromCharCode(byte);
    else out += ESCAPES[byte] ?? `\\${byte.toString(8).padStart(3, '0')}`;
  }
  return `${out}"`;
}
const ESCAPES: Readonly<Record<number, string>> = { 9: '\\t', 10: '\\n', 13: '\\r' };

const field = (name: string, value: Bytes | bigint | number | boolean): string => {
  if (typeof value === 'object') return value.length === 0 ? '' : `${name}:${protoQuote(value)} `;
  return value === false || value === 0n || value === 0 ? '' : `${name}:${value} `;
};
/** Formats an enum field. */
const named = (name: string, names: readonly string[], value: number): string =>
  value === 0 ? '' : `${name}:${names[value] ?? value} `;

const ORDERS = ['NONE', 'ASCEND', 'DESCEND'];
const SORT_TARGETS = ['KEY', 'VERSION', 'CREATE', 'MOD', 'VALUE'];
const TARGETS = ['VERSION', 'CREATE', 'MOD', 'VALUE', 'LEASE'];
const RESULTS = ['EQUAL', 'GREATER', 'LESS', 'NOT_EQUAL'];

/** Formats a range request for a slow-read warning. */
export const formatRangeRequest = (r: RangeRequest): string =>
  field('key', r.key) +
  field('range_end', r.rangeEnd) +
  field('limit', r.limit) +
  field('revision', r.revision) +
  named('sort_order', ORDERS, r.sortOrder) +
  named('sort_target', SORT_TARGETS, r.sortTarget) +
  field('serializable', r.serializable) +
  field('keys_only', r.keysOnly) +
  field('count_only', r.countOnly) +
  field('min_mod_revision', r.minModRevision) +
  field('max_mod_revision', r.maxModRevision) +
  field('min_create_revision', r.minCreateRevision) +
  field('max_create_revision', r.maxCreateRevision);

const formatPutRequest = (r: PutRequest): string =>
  field('key', r.key) +
  field('value_size', r.value.length) +
  field('lease', r.lease) +
  field('prev_kv', r.prevKv) +
  field('ignore_value', r.ignoreValue) +
  field('ignore_lease', r.ignoreLease);

const formatDeleteRequest = (r: DeleteRangeRequest): string =>
  field('key', r.key) + field('range_end', r.rangeEnd) + field('prev_kv', r.prevKv);

/**
 * Formats an operation. One with no value to redact is printed as a plain message, with a trailing
 * space.
 */
function formatRequestOp({ request }: RequestOp): string {
  switch (request?.type) {
    case 'requestPut':
      return `request_put:<${formatPutRequest(request.value)}>`;
    case 'requestTxn':
      return `request_txn:<${formatTxnRequest(request.value)}>`;
    case 'requestRange':
      return `request_range:<${formatRangeRequest(request.value)}> `;
    case 'requestDeleteRange':
      return `request_delete_range:<${formatDeleteRequest(request.value)}> `;
    case undefined:
      return '';
  }
}

function formatCompare({ result, target, key, targetUnion, rangeEnd }: Compare): string {
  const union =
    targetUnion === undefined
      ? ''
      : targetUnion.type === 'value'
        ? field('value_size', targetUnion.value.length)
        : `${snake(targetUnion.type)}:${targetUnion.value} `;
  return (
    named('result', RESULTS, result) +
    named('target', TARGETS, target) +
    field('key', key) +
    union +
    field('range_end', rangeEnd)
  );
}
const snake = (name: string): string =>
  name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);

export const formatTxnRequest = ({ compare, success, failure }: TxnRequest): string =>
  `compare:<${compare.map(formatCompare).join(' ')}> success:<${success.map(formatRequestOp).join(' ')}> failure:<${failure.map(formatRequestOp).join(' ')}>`;

const hex = (id: bigint): string => BigInt.asUintN(64, id).toString(16).padStart(16, '0');

/** Formats a request, for example `header:<ID:7587855094 > put:<key:"foo" value_size:3 >`. */
export function formatRaftRequest(r: InternalRaftRequest): string {
  const { header } = r;
  const user =
    header === undefined || header.username === ''
      ? ''
      : `username:"${header.username}" auth_revision:${header.authRevision} `;
  const head = header === undefined ? '' : `header:<ID:${header.ID} ${user}> `;
  if (r.put !== undefined) return `${head}put:<${formatPutRequest(r.put)}>`;
  if (r.txn !== undefined) return `${head}txn:<${formatTxnRequest(r.txn)}>`;
  if (r.leaseGrant !== undefined)
    return `${head}lease_grant:<ttl:${r.leaseGrant.TTL}-second id:${hex(r.leaseGrant.ID)}>`;
  if (r.leaseRevoke !== undefined) return `${head}lease_revoke:<id:${hex(r.leaseRevoke.ID)}>`;
  if (r.deleteRange !== undefined)
    return `${head}delete_range:<${formatDeleteRequest(r.deleteRange)}> `;
  if (r.compaction !== undefined)
    return `${head}compaction:<${field('revision', r.compaction.revision)}${field('physical', r.compaction.physical)}> `;
  return head;
}
