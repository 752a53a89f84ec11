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
 * - `ops` lists several actions performed atomically. An `ok` or `key` next to it applies to all.
 * - `revision` is etcd's revision after the operation.
 */

import * as v from 'valibot';

import type { JepsenOperation, HistoryResult, OperationStep } from '#analysis/jepsen/operation.ts';
import { eventOf, type HistoryEvent } from '#analysis/jepsen/event.ts';
import {
  findMisnamedField,
  type OptionalField,
  type WrittenFields,
} from '#analysis/jepsen/misnamed-field.ts';
import { gapError, unknownFieldsOf } from '#analysis/jepsen/missing-field.ts';
import { operationsOf } from '#analysis/jepsen/pair-events.ts';
import { isList, valueOf, withLongNumbers, type Plain } from '#analysis/jepsen/value.ts';
import { elementAt } from '#base/assert.ts';
import { errorMessage } from '#base/error-message.ts';
import { shorten } from '#base/text/shorten.ts';
import type { HistoryError } from '#protocol/explain/client-history.ts';

/** Maximum length of a value that an error quotes. */
const FOUND_MAX = 60;

const text = v.pipe(v.string(), v.maxLength(1_000_000));
/** Unix nanoseconds exceed a number's precision, so they arrive as strings. */
const time = v.union([
  v.pipe(v.number(), v.finite()),
  v.pipe(
    v.string(),
    v.regex(/^-?\d+$/),
    v.transform((digits) => BigInt(digits)),
  ),
]);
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
const several = v.object({
  ...frame,
  ops: v.array(step),
  ok: step.entries.ok,
  key: step.entries.key,
});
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

/** Returns the unknown fields of an operation, or of one of the actions in its `ops`. */
const unknownFieldsIn = (map: object, isAction = false): readonly string[] =>
  unknownFieldsOf(map, Object.keys((isAction ? step : 'ops' in map ? several : single).entries));

/** Returns each action of an operation, together with the fields around it. */
function writtenFieldsOf({ line, json }: Item): WrittenFields[] {
  if (!isMap(json)) return [];
  const { ops, end } = json;
  const isFinished = end !== undefined && end !== null;
  const outer = unknownFieldsIn(json);
  return (isList(ops) ? ops.filter(isMap) : [json]).map((action) => {
    const fields = { ...json, ...action };
    const unknownFields =
      action === json ? outer : [...new Set([...outer, ...unknownFieldsIn(action, true)])];
    const { op, value } = action;
    // A read without a result says nothing, unless its result is misnamed too.
    const isSilent = op === 'get' && value === undefined && unknownFields.length < 2;
    const relevant: OptionalField[] = isFinished
      ? ['key', 'ok', 'revision']
      : isSilent
        ? []
        : ['key', 'end'];
    return { line, operation: typeof op === 'string' ? op : '', fields, unknownFields, relevant };
  });
}

/** Explains why a line is not an operation. */
function invalidOperation(item: Item, issues: readonly v.BaseIssue<unknown>[]): HistoryError {
  const { line } = item;
  const written = writtenFieldsOf(item);
  for (const issue of issues) {
    const field = issue.path?.at(-1)?.key;
    if (typeof field !== 'string') continue;
    if (issue.input === undefined) {
      const { operation = '', unknownFields = [] } =
        written.find(({ fields }) => !(field in fields)) ?? {};
      return gapError(line, { type: 'field', operation, field, unknownFields });
    }
    if (field === 'begin' || field === 'end') {
      const found = shorten(issue.received, FOUND_MAX);
      return gapError(line, { type: 'time', field, found, unknownFields: [] });
    }
  }
  const problems = issues.map((issue) => `${v.getDotPath(issue) ?? 'the line'}: ${issue.message}`);
  return { type: 'error', line, message: problems.join('; ') };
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

/** @param since a time near the file's timestamps, subtracted to keep long ones precise */
function operationOf(item: Item, since: bigint): JepsenOperation | HistoryError {
  const { line: at, json } = item;
  const parsed = v.safeParse(isMap(json) && 'ops' in json ? several : single, json);
  if (!parsed.success) return invalidOperation(item, parsed.issues);
  const { client, begin, end, revision } = parsed.output;
  const isKnown = end !== undefined && end !== null;
  if (isKnown && end < begin)
    return {
      type: 'error',
      line: at,
      message: `the end time (${end}) is before the start time (${begin})`,
    };
  const counted = (instant: number | bigint): number =>
    typeof instant === 'bigint' ? Number(instant - since) : instant - Number(since);
  const { ok, key } = parsed.output;
  const actions =
    'ops' in parsed.output
      ? parsed.output.ops.map((action) => ({
          ...action,
          key: action.key || key,
          // No action of a rejected transaction ran, not even a comparison.
          ...(isKnown && !ok && { op: 'get' as const, ok }),
        }))
      : [parsed.output];
  for (const [index, action] of actions.entries()) {
    const field = missingField(action, isKnown);
    if (field === undefined) continue;
    const { unknownFields } = elementAt(writtenFieldsOf(item), index);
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
  const count = (names: readonly string[]): number =>
    items.flatMap(({ json }) => names.filter((one) => isMap(json) && one in json)).length;
  // Any one of these fields may be misnamed, or be an extra field of the other format.
  const areEvents = count(['type', 'process', 'f']) > count(['client', 'begin', 'op', 'ops']);
  const operations: JepsenOperation[] = [];
  const events: HistoryEvent[] = [];
  for (const item of items) {
    const { line, json } = item;
    if (!isMap(json)) return { type: 'error', line, message: 'expected an object' };
    const read = areEvents ? eventOf(json, line) : operationOf(item, since);
    if ('steps' in read) operations.push(read);
    else if (read.type === 'error') return read;
    else events.push(read);
  }
  if (areEvents) return operationsOf(events, false);
  const written = items.flatMap(writtenFieldsOf);
  const misnamed = findMisnamedField(written);
  if (misnamed !== undefined) return misnamed;
  operations.sort((a, b) => a.invokedAt - b.invokedAt);
  return {
    type: 'ok',
    operations,
    nilReads: 0,
    unknownFields: [...new Set(written.flatMap(({ unknownFields }) => unknownFields))],
    isLog: true,
    isVersioned: false,
  };
}
