/** Output formats (`-w`) and shared printing helpers. */

import { goQuoteBytes } from '#base/text/go-quote.ts';
import { concatBytes, utf8, type Bytes } from '#base/bytes.ts';
import type { Event, KeyValue } from '#etcd/api/gen/kv.ts';
import type { ResponseHeader } from '#etcd/api/gen/rpc.ts';
import { clientRules } from '#etcd/api/releases/rules.ts';
import { METHODS } from '#etcd/api/rpc.ts';
import type { MessageCodec } from '#etcd/api/wire.ts';
import {
  goJson,
  hexBytes,
  messageJson,
  type Json,
  hexId,
  leaseHex,
} from '#terminal/etcdctl/output/go-text.ts';
import { Exit, fail, flagBool, flagString, type ScriptContext } from '#terminal/etcdctl/script.ts';

export type Format = 'simple' | 'json' | 'fields' | 'table' | 'protobuf';

/** Returns the requested format. Exits the command if it is unknown. */
export function outputFormat(ctx: ScriptContext): Format {
  const name = flagString(ctx, 'write-out');
  switch (name) {
    case 'simple':
    case 'json':
    case 'fields':
    case 'table':
    case 'protobuf':
      return name;
    default:
      return fail(Exit.BadFeature, 'unsupported output format');
  }
}

/** Exits the command because it does not support the format. */
export const notSupported = (format: Format): never =>
  fail(Exit.BadFeature, `${format} not supported as output format`);

const RESPONSES: ReadonlyMap<string, MessageCodec<unknown>> = new Map(
  [...METHODS.values()].map((method) => [method.responseType, method.response]),
);

/**
 * Handles formats without a dedicated printer. Prints binary protobuf without a newline, and exits
 * the command for any other format.
 * @param type Full name of the response message, such as `etcdserverpb.PutResponse`.
 */
export function printProtobufOrFail(
  ctx: ScriptContext,
  format: Format,
  type: string,
  response: object,
): void {
  const codec = format === 'protobuf' ? RESPONSES.get(type) : undefined;
  if (codec === undefined) return notSupported(format);
  ctx.stdout(codec.encode(response).finish());
}

/** Prints one line of JSON. */
export const printJson = (ctx: ScriptContext, value: Json): void =>
  ctx.stdout(`${goJson(value)}\n`);
/** Prints a message as Go's encoding/json does. */
export const printMessage = (ctx: ScriptContext, type: string, message: object): void =>
  printJson(ctx, messageJson(type, message, clientRules(ctx.start.profile).usesProtoOneofNames));

/** Prints a key or value on one line, raw or in hex. */
export function printBytes(ctx: ScriptContext, bytes: Bytes): void {
  ctx.stdout(flagBool(ctx, 'hex') ? `${hexBytes(bytes)}\n` : concatBytes([bytes, utf8('\n')]));
}

/** Prints a key and its value on separate lines. */
export function printKv(ctx: ScriptContext, kv: KeyValue, valueOnly = false): void {
  if (!valueOnly) printBytes(ctx, kv.key);
  printBytes(ctx, kv.value);
}

/** Prints a `"Name" : value` line. */
export const field = (
  ctx: ScriptContext,
  name: string,
  value: string | bigint | number | boolean,
): void => ctx.stdout(`"${name}" : ${value}\n`);

const hasHexFields = (ctx: ScriptContext): boolean =>
  flagBool(ctx, 'hex') && clientRules(ctx.start.profile).hasHexFields;

/** Prints a member or cluster ID. Since 3.6, `--hex` applies to these and to lease IDs. */
export const idField = (ctx: ScriptContext, name: string, id: bigint): void =>
  field(ctx, name, hasHexFields(ctx) ? hexId(id) : id);
export const leaseField = (ctx: ScriptContext, name: string, id: bigint): void =>
  field(ctx, name, hasHexFields(ctx) ? leaseHex(id) : id);

export function printHeader(ctx: ScriptContext, h: ResponseHeader | undefined): void {
  idField(ctx, 'ClusterID', h?.clusterId ?? 0n);
  idField(ctx, 'MemberID', h?.memberId ?? 0n);
  const revision = h?.revision ?? 0n;
  if (revision !== 0n || clientRules(ctx.start.profile).printsZeroRevision)
    field(ctx, 'Revision', revision);
  field(ctx, 'RaftTerm', h?.raftTerm ?? 0n);
}

/**
 * Prints a key-value pair in fields format.
 * @param prefix `Prev` for a previous key-value pair.
 */
export function printKvFields(ctx: ScriptContext, prefix: string, kv: KeyValue): void {
  field(ctx, `${prefix}Key`, goQuoteBytes(kv.key));
  field(ctx, `${prefix}CreateRevision`, kv.createRevision);
  field(ctx, `${prefix}ModRevision`, kv.modRevision);
  field(ctx, `${prefix}Version`, kv.version);
  field(ctx, `${prefix}Value`, goQuoteBytes(kv.value));
  leaseField(ctx, `${prefix}Lease`, kv.lease);
}

export const eventName = (event: Event): string => (event.type === 1 ? 'DELETE' : 'PUT');

/** Returns the header's fields for flattening into a JSON object, like an embedded Go struct. */
export function headerEntries(
  h: ResponseHeader | undefined,
): readonly (readonly [string, Json | undefined])[] {
  return [
    ['cluster_id', nonZero(h?.clusterId)],
    ['member_id', nonZero(h?.memberId)],
    ['revision', nonZero(h?.revision)],
    ['raft_term', nonZero(h?.raftTerm)],
  ];
}
const nonZero = (n: bigint | undefined): bigint | undefined => (n === 0n ? undefined : n);
