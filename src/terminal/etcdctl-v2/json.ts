/** Helpers to read untrusted JSON responses and to write JSON like Go's encoding/json. */

import { goJsonString } from '#etcd/api/json/encode.ts';

export type JsonValue =
  | string
  | number
  | boolean
  | null
  | undefined
  | JsonObject
  | readonly JsonValue[];
export interface JsonObject {
  readonly [name: string]: JsonValue;
}

/** Parses JSON, returning undefined if it is invalid. */
export function parseJson(text: string): JsonValue {
  try {
    return JSON.parse(text) as JsonValue; // `JSON.parse` only returns JSON values.
  } catch {
    return undefined;
  }
}

const isList = (value: JsonValue): value is readonly JsonValue[] => Array.isArray(value);
const isObject = (value: JsonValue): value is JsonObject =>
  typeof value === 'object' && value !== null && !isList(value);

export const fieldOf = (value: JsonValue, name: string): JsonValue =>
  isObject(value) && Object.hasOwn(value, name) ? value[name] : undefined;
export const itemsOf = (value: JsonValue): readonly JsonValue[] => (isList(value) ? value : []);
export const textOf = (value: JsonValue): string => (typeof value === 'string' ? value : '');
export const numberOf = (value: JsonValue): number => (typeof value === 'number' ? value : 0);

/** Returns Go's JSON parse error for the cases that a member's plain-text responses can cause. */
export function jsonError(text: string): string {
  if (text === '') return 'unexpected end of JSON input';
  const number = /^\s*-?\d+(?:\.\d+)?\s*(\S)/.exec(text)?.[1];
  if (number !== undefined) return `invalid character '${number}' after top-level value`;
  return `invalid character '${text.trimStart().charAt(0)}' looking for beginning of value`;
}

/** Encodes a string list like a Go slice. An empty list is a nil slice, encoded as null. */
export const goStrings = (items: readonly string[]): string =>
  items.length === 0 ? 'null' : `[${items.map(goJsonString).join(',')}]`;
