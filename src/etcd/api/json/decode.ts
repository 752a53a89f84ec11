/**
 * Decodes JSON requests like etcd's gateway (grpc-gateway v1 with jsonpb), with the same error
 * messages. Accepts both name styles, 64-bit integers as strings or numbers, enums as names or
 * numbers, and bytes as base64. Unknown fields are ignored.
 */

import { assertDefined } from '#base/assert.ts';
import { goQuote } from '#base/text/go-quote.ts';
import { EMPTY_BYTES } from '#base/bytes.ts';
import { ownValue } from '#base/text/own-value.ts';
import { ENUMS, MESSAGES } from '#etcd/api/gen/schema.ts';
import { fromBase64 } from '#base/text/base64.ts';
import { scanJson, scanWholeJson, type JsonNode } from '#etcd/api/json/scan.ts';
import type { FieldSchema } from '#etcd/api/schema.ts';

/** A message in the form that its codec accepts. */
export type ProtoMessage = Readonly<Record<string, unknown>>;
export type DecodeResult =
  | { readonly type: 'ok'; readonly message: ProtoMessage }
  | { readonly type: 'error'; readonly message: string };

/** Never escapes this file. */
class JsonDecodeError extends Error {
  readonly newerMessage: string;

  constructor(message: string, newerMessage = message) {
    super(message);
    this.newerMessage = newerMessage;
  }
}

/**
 * Decodes a request.
 * @param type full message name, such as `etcdserverpb.PutRequest`
 * @param text JSON; an empty string decodes to the zero message
 * @param hasNewerErrors whether to use the wording of the jsonpb that etcd 3.5 pins
 */
export function messageFromJson(type: string, text: string, hasNewerErrors = false): DecodeResult {
  const scanned = scanJson(text);
  if (scanned.type === 'error')
    return scanned.message === 'EOF' ? { type: 'ok', message: zeroMessage(type) } : scanned;
  try {
    return { type: 'ok', message: readMessage(type, scanned.node) };
  } catch (error) {
    if (error instanceof JsonDecodeError)
      return { type: 'error', message: hasNewerErrors ? error.newerMessage : error.message };
    throw error;
  }
}

function zeroValue(field: FieldSchema): unknown {
  if (field.repeated === true) return [];
  switch (field.kind) {
    case 'bytes':
      return EMPTY_BYTES;
    case 'string':
      return '';
    case 'int64':
    case 'uint64':
      return 0n;
    case 'uint32':
    case 'enum':
      return 0;
    case 'bool':
      return false;
    case 'message':
      return undefined;
  }
}

/** Returns a message with every field set to its zero value. */
export function zeroMessage(type: string): Record<string, unknown> {
  const out: Record<string, unknown> = {};
  for (const field of MESSAGES[type] ?? [])
    out[field.oneof ?? field.prop] = field.oneof === undefined ? zeroValue(field) : undefined;
  return out;
}

const shown = (node: JsonNode): string => (node.type === 'bool' ? 'bool' : node.type);
const mismatch = (node: JsonNode, goType: string): never => {
  throw new JsonDecodeError(
    `json: cannot unmarshal ${shown(node)} into Go value of type ${goType}`,
  );
};

function readMessage(type: string, node: JsonNode): ProtoMessage {
  const out = zeroMessage(type);
  if (node.type === 'null') return out;
  if (node.type !== 'object') return mismatch(node, 'map[string]json.RawMessage');
  const values = new Map(node.entries);
  for (const field of MESSAGES[type] ?? []) {
    // The camelCase name wins if both are present.
    const value = values.get(field.prop) ?? values.get(field.name);
    if (value === undefined || value.type === 'null') continue;
    if (field.oneof !== undefined)
      out[field.oneof] = { type: field.prop, value: readScalar(field, value) };
    else if (field.repeated === true)
      out[field.prop] =
        value.type === 'array'
          ? value.items.map((item) => readScalar(field, item))
          : mismatch(value, '[]json.RawMessage');
    else out[field.prop] = readScalar(field, value);
  }
  return out;
}

function readScalar(field: FieldSchema, node: JsonNode): unknown {
  switch (field.kind) {
    case 'message':
      return readMessage(field.type, node);
    case 'bytes': {
      if (node.type === 'null') return EMPTY_BYTES;
      // Go also accepts an array of numbers as bytes.
      if (node.type === 'array')
        return Uint8Array.from(node.items, (item) => (item.type === 'null' ? 0 : readByte(item)));
      if (node.type !== 'string') return mismatch(node, '[]uint8');
      const decoded = fromBase64(node.text);
      if (decoded.type === 'error') throw new JsonDecodeError(decoded.message);
      return decoded.bytes;
    }
    case 'string':
      return node.type === 'string' ? node.text : mismatch(node, 'string');
    case 'bool':
      return node.type === 'bool' ? node.value : mismatch(node, 'bool');
    case 'int64':
      return readInteger(node, 'int64', -(2n ** 63n), 2n ** 63n - 1n);
    case 'uint64':
      return readInteger(node, 'uint64', 0n, 2n ** 64n - 1n);
    case 'uint32':
      return Number(readInteger(node, 'uint32', 0n, 2n ** 32n - 1n));
    case 'enum':
      return readEnum(field.type, node);
  }
}

/** Parses an optionally quoted integer. */
function readInteger(node: JsonNode, goType: string, low: bigint, high: bigint): bigint {
  let inner = node;
  if (node.type === 'string') {
    // The quoted text is parsed verbatim, without unescaping.
    const scanned = scanWholeJson(node.raw);
    if (scanned.type === 'error') throw new JsonDecodeError(scanned.message);
    inner = scanned.node;
  }
  if (inner.type === 'null') return 0n;
  if (inner.type !== 'number') return mismatch(inner, goType);
  // Go rejects any sign on an unsigned integer, even for zero.
  const value = (low < 0n ? /^-?\d+$/ : /^\d+$/).test(inner.text) ? BigInt(inner.text) : undefined;
  if (value === undefined || value < low || value > high)
    throw new JsonDecodeError(
      `json: cannot unmarshal number ${inner.text} into Go value of type ${goType}`,
    );
  return value;
}

const readByte = (node: JsonNode): number =>
  node.type === 'string' ? mismatch(node, 'uint8') : Number(readInteger(node, 'uint8', 0n, 255n));

/** `etcdserverpb.Compare.CompareTarget` is `etcdserverpb.Compare_CompareTarget` in Go. */
function goEnumName(type: string): string {
  const [pkg, ...names] = type.split('.');
  return `${assertDefined(pkg, 'package name')}.${names.join('_')}`;
}

function readEnum(type: string, node: JsonNode): number {
  if (node.type === 'string') {
    // Names are looked up and reported verbatim, without unescaping.
    const value = ownValue(ENUMS[type] ?? {}, node.raw);
    if (value === undefined)
      throw new JsonDecodeError(
        `unknown value ${goQuote(node.raw)} for enum ${goEnumName(type)}`,
        `unknown value ${goQuote(`"${node.raw}"`)} for enum ${type}`,
      );
    return value;
  }
  return Number(readInteger(node, goEnumName(type), -(2n ** 31n), 2n ** 31n - 1n));
}
