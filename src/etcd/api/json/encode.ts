/**
 * Encodes messages like etcd's gateway: .proto field names, 64-bit integers as strings, and zero
 * values omitted.
 */

import { ENUMS, MESSAGES } from '#etcd/api/gen/schema.ts';
import { base64 } from '#base/text/base64.ts';
import type { FieldSchema } from '#etcd/api/schema.ts';

/** Quotes a string like Go's encoding/json, which also escapes `<`, `>` and `&`. */
export function goJsonString(text: string): string {
  return JSON.stringify(text)
    .replace(/[<>&\u2028\u2029]/g, (c) => `\\u${c.charCodeAt(0).toString(16).padStart(4, '0')}`)
    .replace(
      /(?<!\\)((?:\\\\)*)\\([bf])/g,
      (_, slashes: string, c: string) => `${slashes}${c === 'b' ? '\\u0008' : '\\u000c'}`,
    );
}

const ENUM_NAMES: ReadonlyMap<string, ReadonlyMap<number, string>> = new Map(
  Object.entries(ENUMS).map(([type, values]) => [
    type,
    new Map(Object.entries(values).map(([name, n]) => [n, name])),
  ]),
);

/** The separator and string escaping used in the output. */
interface Style {
  readonly comma: string;
  readonly text: (text: string) => string;
}
const GO_STYLE: Style = { comma: ',', text: goJsonString };
/** Whether protojson adds a space after each comma depends on the build. Debian's builds do. */
const PROTO_STYLE: Style = { comma: ',', text: (text) => JSON.stringify(text) };
const SPACED_STYLE: Style = { ...PROTO_STYLE, comma: ', ' };

/**
 * Encodes a message as JSON.
 * @param type full message name
 * @param message a decoded message of that type
 */
export const messageToJson = (type: string, message: object): string =>
  writeMessage(type, message, GO_STYLE);

/**
 * Encodes a message like the 3.6 gateway.
 * @param isSpaced whether to add a space after each comma
 */
export const messageToProtoJson = (type: string, message: object, isSpaced: boolean): string =>
  writeMessage(type, message, isSpaced ? SPACED_STYLE : PROTO_STYLE);

function writeMessage(type: string, message: object, style: Style): string {
  const values: ReadonlyMap<string, unknown> = new Map(Object.entries(message));
  const parts: string[] = [];
  for (const field of MESSAGES[type] ?? []) {
    const json =
      field.oneof === undefined
        ? fieldToJson(field, values.get(field.prop), style)
        : caseToJson(field, values.get(field.oneof), style);
    if (json !== undefined) parts.push(`${goJsonString(field.name)}:${json}`);
  }
  return `{${parts.join(style.comma)}}`;
}

function caseToJson(field: FieldSchema, union: unknown, style: Style): string | undefined {
  if (
    typeof union !== 'object' ||
    union === null ||
    !('type' in union) ||
    !('value' in union) ||
    union.type !== field.prop
  )
    return undefined;
  return valueToJson(field, union.value, style);
}

function fieldToJson(field: FieldSchema, value: unknown, style: Style): string | undefined {
  if (field.repeated === true)
    return Array.isArray(value) && value.length > 0
      ? `[${value.map((v) => valueToJson(field, v, style)).join(style.comma)}]`
      : undefined;
  if (value === undefined || value === 0 || value === 0n || value === false || value === '')
    return undefined;
  if (value instanceof Uint8Array && value.length === 0) return undefined;
  return valueToJson(field, value, style);
}

function valueToJson(field: FieldSchema, value: unknown, style: Style): string {
  if (value instanceof Uint8Array) return `"${base64(value)}"`;
  if (typeof value === 'string') return style.text(value);
  if (typeof value === 'bigint') return `"${value}"`;
  if (typeof value === 'boolean') return String(value);
  if (typeof value === 'number') {
    const name = field.kind === 'enum' ? ENUM_NAMES.get(field.type)?.get(value) : undefined;
    return name === undefined ? String(value) : `"${name}"`;
  }
  return typeof value === 'object' && value !== null
    ? writeMessage(field.type ?? '', value, style)
    : 'null';
}
