/**
 * JSON values for jq. Integers outside the safe range are kept exact, because etcd IDs and
 * revisions are 64-bit.
 */

import { scanJsonSequence, type JsonNode } from '#etcd/api/json/scan.ts';

export type JqValue =
  | null
  | boolean
  | number
  | bigint
  | string
  | readonly JqValue[]
  | ReadonlyMap<string, JqValue>;

/** Thrown for invalid JSON. */
export class InvalidJsonError extends Error {
  override readonly name = 'InvalidJsonError';
}

/**
 * Parses a sequence of JSON values.
 * @throws InvalidJsonError
 */
export function readJsonTexts(text: string): readonly JqValue[] {
  const scanned = scanJsonSequence(text);
  if (scanned.type === 'error') throw new InvalidJsonError('Invalid JSON text');
  return scanned.nodes.map(valueOf);
}

function valueOf(node: JsonNode): JqValue {
  switch (node.type) {
    case 'object':
      return new Map(node.entries.map(([key, value]) => [key, valueOf(value)] as const));
    case 'array':
      return node.items.map(valueOf);
    case 'string':
      return node.text;
    case 'number': {
      const number = Number(node.text);
      return Number.isInteger(number) && !Number.isSafeInteger(number) && /^-?\d+$/.test(node.text)
        ? BigInt(node.text)
        : number;
    }
    case 'bool':
      return node.value;
    case 'null':
      return null;
  }
}

const isList = (
  value: Exclude<JqValue, string | number | bigint | boolean | null>,
): value is readonly JqValue[] => Array.isArray(value);
const byText = ([a]: readonly [string, JqValue], [b]: readonly [string, JqValue]): number =>
  a < b ? -1 : a > b ? 1 : 0;

/** @param indent Spaces per level, or 0 for compact output. */
export function formatJqJson(
  value: JqValue,
  indent: number | 'tab',
  sorted = false,
  level = 1,
): string {
  if (typeof value === 'number' && value !== 0 && Math.abs(value) < 1e-4)
    return value.toExponential().replace(/-(\d)$/, '-0$1');
  if (value === null || typeof value === 'boolean' || typeof value === 'number')
    return String(value);
  if (typeof value === 'bigint') return value.toString();
  if (typeof value === 'string') return JSON.stringify(value);
  const step = indent === 'tab' ? '\t' : ' '.repeat(indent);
  const gap = indent === 0 ? '' : `\n${step.repeat(level)}`;
  const end = indent === 0 ? '' : `\n${step.repeat(level - 1)}`;
  const inner = (v: JqValue): string => formatJqJson(v, indent, sorted, level + 1);
  if (!isList(value)) {
    const entries = sorted ? [...value].toSorted(byText) : [...value];
    const colon = indent === 0 ? ':' : ': ';
    return entries.length === 0
      ? '{}'
      : `{${entries.map(([k, v]) => `${gap}${JSON.stringify(k)}${colon}${inner(v)}`).join(',')}${end}}`;
  }
  return value.length === 0 ? '[]' : `[${value.map((v) => gap + inner(v)).join(',')}${end}]`;
}
