/**
 * Parses JSON histories, with one object per line or a list of objects. The objects are either
 * Jepsen events (`{"type":"invoke","process":0,"f":"write","value":3}`) or operations in our own
 * format: `{"client":"c1","begin":0,"end":12,"op":"put","key":"x","value":"1"}`.
 * - `op` is `put`, `get`, `delete`, `append` or `cas`.
 * - For `get`, `value` is the result: null if the key is missing.
 * - `cas` has `expected`, `value` and `ok` (whether it succeeded). Any other operation with
 *   `"ok":false` was rejected.
 * - Values are strings, numbers or booleans.
 * - Without `end`, the outcome is unknown.
 * - `ops` lists several actions performed atomically.
 * - `revision` is etcd's revision after the operation.
 */

import * as v from 'valibot';

import type { JepsenOperation, HistoryResult, OperationStep } from '#analysis/jepsen/operation.ts';
import { eventOf, type HistoryEvent } from '#analysis/jepsen/event.ts';
import { gapError, unknownFieldsOf } from '#analysis/jepsen/missing-field.ts';
import { operationsOf } from '#analysis/jepsen/pair-events.ts';
import { valueOf, withLongNumbers, type Plain } from '#analysis/jepsen/value.ts';
import { errorMessage } from '#base/error-message.ts';
import type { HistoryError } from '#protocol/explain/client-history.ts';

const text = v.pipe(v.string(), v.maxLength(1_000_000));
/** Unix nanoseconds exceed a number's precision, so they arrive as strings. */
const time = v.union(
  [
    v.pipe(v.number(), v.finite()),
    v.pipe(
      v.string(),
      v.regex(/^-?\d+$/, 'a number'),
      v.transform((digits) => BigInt(digits)),
    ),
  ],
  'a number',
);
const name = v.pipe(v.union([text, v.number()], 'a string or a number'), v.transform(String));
const value = v.nullable(
  v.union([text, v.number(), v.boolean()], 'a string, a number, true, false or null'),
);
const step = v.object({
  op: v.picklist(['put', 'get', 'delete', 'cas', 'append']),
  key: v.optional(name, ''),
  value: v.optional(value),
  expected: v.optional(value),
  ok: v.optional(v.boolean(), true),
});
const frame = {
  client: name,
  begin: time,
  end: v.optional(v.nullable(time)),
  revision: v.optional(v.pipe(v.number(), v.safeInteger())),
};
const several = v.object({ ...frame, ops: v.array(step) });
const single = v.object({ ...frame, ...step.entries });

function stepOf(
  { op, key, value, expected, ok }: v.InferOutput<typeof step>,
  isKnown: boolean,
): OperationStep {
  // A rejected operation changed and observed nothing.
  if (!ok && op !== 'cas' && isKnown)
    return { type: 'read', key, value: undefined, isKnown: false };
  switch (op) {
    case 'get':
      return { type: 'read', key, value: valueOf(value), isKnown };
    case 'cas':
      return { type: 'cas', key, expected: valueOf(expected), value: valueOf(value), done: ok };
    case 'delete':
      return { type: 'write', key, value: undefined };
    case 'append':
    case 'put':
      return { type: op === 'put' ? 'write' : 'append', key, value: valueOf(value ?? '') };
  }
}

const isMap = (json: unknown): json is { readonly [name: string]: Plain } =>
  typeof json === 'object' && json !== null && !Array.isArray(json);

const FIELDS = [...Object.keys(single.entries), 'ops'];

/** Returns the unknown fields of an operation and of the actions in its `ops`. */
function unknownFieldsIn(json: unknown): readonly string[] {
  if (!isMap(json)) return [];
  const maps = [json, json['ops']].flat().filter(isMap);
  return [...new Set(maps.flatMap((map) => unknownFieldsOf(map, FIELDS)))];
}

/** Returns the field that an action needs in order to be checked, if it is missing. */
function missingField(
  { op, value, expected, ok }: v.InferOutput<typeof step>,
  isFinished: boolean,
): 'value' | 'expected' | undefined {
  if (op === 'cas' && expected === undefined) return 'expected';
  const needsValue = isFinished ? ok && op !== 'delete' : op !== 'get' && op !== 'delete';
  return needsValue && value === undefined ? 'value' : undefined;
}

/** What the lines of a file have in common. */
interface FileFacts {
  /** A base time near the file's timestamps, subtracted to keep long ones precise. */
  readonly since: bigint;
  /** The unknown fields of operations that have an `end`, which therefore mean something else. */
  readonly extraFields: ReadonlySet<string>;
}

function operationOf(
  json: unknown,
  at: number,
  { since, extraFields }: FileFacts,
): JepsenOperation | HistoryError | string {
  const parsed = v.safeParse(isMap(json) && 'ops' in json ? several : single, json);
  if (!parsed.success)
    return parsed.issues
      .map((issue) => `${v.getDotPath(issue) ?? 'the line'}: ${issue.message}`)
      .join('; ');
  const { client, begin, end, revision } = parsed.output;
  const isKnown = end !== undefined && end !== null;
  if (isKnown && end < begin) return `the end time (${end}) is before the start time (${begin})`;
  const counted = (instant: number | bigint): number =>
    typeof instant === 'bigint' ? Number(instant - since) : instant - Number(since);
  const actions = 'ops' in parsed.output ? parsed.output.ops : [parsed.output];
  const unknownFields = unknownFieldsIn(json);
  // Otherwise, a read whose end time has a different name would have its result ignored.
  const hasMisnamedEnd =
    end === undefined &&
    isMap(json) &&
    unknownFields.some((field) => !extraFields.has(field) && v.is(time, json[field]));
  for (const action of actions) {
    const hasResult = action.op === 'get' && action.value !== undefined;
    const field = hasResult && hasMisnamedEnd ? 'end' : missingField(action, isKnown);
    if (field !== undefined)
      return gapError(at, { type: 'field', operation: action.op, field, unknownFields });
  }
  const steps = actions.map((one) => stepOf(one, isKnown));
  const times = [String(begin), isKnown ? String(end) : undefined] as const;
  return {
    lines: [at, at],
    process: client,
    steps,
    invokedAt: counted(begin),
    returnedAt: isKnown ? counted(end) : Infinity,
    times,
    revision: isKnown ? revision : undefined,
  };
}

interface Item {
  readonly line: number;
  readonly json: unknown;
}

/**
 * Returns the objects with their line numbers, or with their positions if the list is not one
 * object per line.
 */
function itemsOf(content: string): readonly Item[] | HistoryError {
  const whole = withLongNumbers(content, (digits) => `"${digits}"`);
  const items: Item[] = [];
  for (const [i, raw] of whole.split('\n').entries()) {
    const object = raw.trim().replace(/^\[(?=\s*(?:\{|$))/, '').replace(/,$(?<=\}\s*,)/, '').replace(/\]$(?<=(?:^|\}\s*)\])/, ''); // prettier-ignore
    if (object.trim() === '') continue;
    try {
      items.push({ line: i + 1, json: JSON.parse(object) });
    } catch (error) {
      const list = listOf(whole);
      if (list !== undefined) return list.map((json, at) => ({ line: at + 1, json }));
      return {
        type: 'error',
        line: i + 1,
        message: errorMessage(error),
      };
    }
  }
  return items;
}

function listOf(text: string): readonly unknown[] | undefined {
  try {
    const json: unknown = JSON.parse(text);
    // The elements are validated later.
    return Array.isArray(json) ? (json as readonly unknown[]) : undefined;
  } catch {
    return undefined;
  }
}

export const isJson = (content: string): boolean =>
  /^\s*(?:\[\s*)?\{\s*"[^"\\]*(?:\\.[^"\\]*)*"\s*:/.test(content);

export function readJsonLines(content: string): HistoryResult {
  const items = itemsOf(content);
  if ('type' in items) return items;
  const since = BigInt(/"begin"\s*:\s*"?(\d{16,})/.exec(content)?.[1] ?? 0);
  const extraFields = new Set(
    items.flatMap(({ json }) => (isMap(json) && 'end' in json ? unknownFieldsIn(json) : [])),
  );
  const areEvents = items.some(({ json }) => isMap(json) && 'type' in json && 'process' in json);
  const operations: JepsenOperation[] = [];
  const events: HistoryEvent[] = [];
  for (const { line, json } of items) {
    const read = areEvents
      ? isMap(json)
        ? eventOf(json, line)
        : 'no object'
      : operationOf(json, line, { since, extraFields });
    if (typeof read === 'string') return { type: 'error', line, message: read };
    if ('steps' in read) operations.push(read);
    else if (read.type === 'error') return read;
    else events.push(read);
  }
  if (areEvents) return operationsOf(events, false);
  operations.sort((a, b) => a.invokedAt - b.invokedAt);
  return {
    type: 'ok',
    operations,
    nilReads: 0,
    unknownFields: unknownFieldsIn(
      items.find(({ line }) => line === operations[0]?.lines[0])?.json,
    ),
    isLog: true,
    isVersioned: false,
  };
}
