/** Formats values like Go: encoding/json, `%x` IDs and human-readable sizes. */

import { elementAt } from '#base/assert.ts';
import { toHex, type Bytes } from '#base/bytes.ts';
import { MESSAGES } from '#etcd/api/gen/schema.ts';
import { base64 } from '#base/text/base64.ts';
import { goJsonString } from '#etcd/api/json/encode.ts';
import type { FieldSchema } from '#etcd/api/schema.ts';

/** Formats bytes like etcdctl's --hex: `\x66\x6f`. */
export const hexBytes = (bytes: Bytes): string => toHex(bytes).replace(/../g, '\\x$&');

/** Formats an unsigned ID like `%x`. */
export const hexId = (id: bigint): string => id.toString(16);
/** Formats a lease ID like `%016x`. */
export const leaseHex = (id: bigint): string =>
  id < 0n ? `-${(-id).toString(16).padStart(15, '0')}` : id.toString(16).padStart(16, '0');

const SIZE_UNITS = ['B', 'kB', 'MB', 'GB', 'TB', 'PB', 'EB'];

/** Formats a size in decimal units, with one decimal place below 10: `20 kB`, `3.0 MB`. */
export function humanSize(bytes: bigint): string {
  const value = Number(bytes);
  if (value < 10) return `${value} B`;
  const exponent = Math.min(
    Math.floor(Math.log(value) / Math.log(1000) + 1e-12),
    SIZE_UNITS.length - 1,
  );
  const scaled = Math.floor((value / 1000 ** exponent) * 10 + 0.5) / 10;
  return `${scaled < 10 ? scaled.toFixed(1) : roundHalfEven(scaled)} ${elementAt(SIZE_UNITS, exponent)}`;
}

/** Rounds half to even like Go's `%.0f`, so that 20480 bytes is 20 kB. */
function roundHalfEven(value: number): number {
  const low = Math.floor(value);
  return value - low === 0.5 ? low + (low % 2) : Math.round(value);
}

/** A JSON value with ordered keys and arbitrarily large integers. */
export type Json = string | number | bigint | boolean | null | readonly Json[] | JsonObject;
export class JsonObject {
  readonly entries: readonly (readonly [string, Json])[];
  constructor(entries: readonly (readonly [string, Json])[]) {
    this.entries = entries;
  }
}
/** Builds an object, omitting undefined entries. */
export const jsonObject = (
  ...entries: readonly (readonly [string, Json | undefined])[]
): JsonObject =>
  new JsonObject(entries.flatMap(([k, v]) => (v === undefined ? [] : [[k, v] as const])));

/** Serializes like Go's encoding/json: no whitespace, and `<`, `>` and `&` escaped. */
export function goJson(value: Json): string {
  if (value === null) return 'null';
  if (typeof value === 'string') return goJsonString(value);
  if (value instanceof JsonObject)
    return `{${value.entries.map(([k, v]) => `${goJsonString(k)}:${goJson(v)}`).join(',')}}`;
  if (typeof value === 'object') return `[${value.map(goJson).join(',')}]`;
  return String(value);
}

const pascal = (name: string): string => `${name.slice(0, 1).toUpperCase()}${name.slice(1)}`;

/**
 * Converts a message as Go's encoding/json does for etcd's generated structs. Zero fields are
 * omitted, bytes are base64, enums are numbers, and a oneof is an object with Go field names.
 * @param message A generated message of the given type.
 * @param usesProtoNames Whether to use the .proto names for oneof cases, as 3.5 does.
 */
export function messageJson(type: string, message: object, usesProtoNames = false): JsonObject {
  const values: ReadonlyMap<string, unknown> = new Map(Object.entries(message));
  const entries: (readonly [string, Json])[] = [];
  const unions = new Set<string>();
  for (const field of MESSAGES[type] ?? []) {
    if (field.oneof !== undefined) {
      if (unions.has(field.oneof)) continue;
      unions.add(field.oneof);
      const union = unionJson(MESSAGES[type] ?? [], values.get(field.oneof), usesProtoNames);
      if (union !== undefined) entries.push([pascal(field.oneof), union]);
      continue;
    }
    const json = fieldJson(field, values.get(field.prop), usesProtoNames);
    if (json !== undefined) entries.push([field.name, json]);
  }
  return new JsonObject(entries);
}

function unionJson(
  fields: readonly FieldSchema[],
  value: unknown,
  usesProtoNames: boolean,
): JsonObject | undefined {
  if (typeof value !== 'object' || value === null || !('type' in value) || !('value' in value))
    return undefined;
  const field = fields.find((f) => f.prop === value.type);
  if (field === undefined) return undefined;
  return jsonObject([
    usesProtoNames ? field.name : pascal(field.prop),
    scalarJson(field, value.value, usesProtoNames),
  ]);
}

/** Converts a field, returning undefined for a zero value. */
function fieldJson(field: FieldSchema, value: unknown, usesProtoNames: boolean): Json | undefined {
  if (field.repeated === true)
    return Array.isArray(value) && value.length > 0
      ? value.map((v) => scalarJson(field, v, usesProtoNames))
      : undefined;
  if (value === undefined || value === 0 || value === 0n || value === false || value === '')
    return undefined;
  if (value instanceof Uint8Array && value.length === 0) return undefined;
  return scalarJson(field, value, usesProtoNames);
}

function scalarJson(field: FieldSchema, value: unknown, usesProtoNames: boolean): Json {
  if (value instanceof Uint8Array) return base64(value);
  if (
    typeof value === 'string' ||
    typeof value === 'number' ||
    typeof value === 'bigint' ||
    typeof value === 'boolean'
  )
    return value;
  return typeof value === 'object' && value !== null && field.type !== undefined
    ? messageJson(field.type, value, usesProtoNames)
    : null;
}
