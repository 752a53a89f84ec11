/**
 * A Jepsen event. A process starts an operation (`invoke`), which then succeeds (`ok`), fails with
 * no effect (`fail`) or has an unknown outcome (`info`).
 */

import { gapError, unknownFieldsOf } from '#analysis/jepsen/missing-field.ts';
import { DEPTH_MAX, isDeeperThan, textOf, type Plain } from '#analysis/jepsen/value.ts';
import type { HistoryError } from '#protocol/explain/client-history.ts';

export interface HistoryEvent {
  readonly line: number;
  readonly process: string;
  readonly type: 'invoke' | 'ok' | 'fail' | 'info';
  /** The operation, such as `read`, `write`, `cas`, `txn` or `acquire`. */
  readonly f: string;
  readonly key: string | undefined;
  /** Undefined if the field is missing, and null for nil. */
  readonly value: Plain;
  readonly time: string | undefined;
  /** The key's version after the operation, if the response includes it. */
  readonly version: number | undefined;
  /** Whether the event gives a reason for the failure or unknown outcome. */
  readonly hasError: boolean;
  /** The event as the file has it. */
  readonly fields: { readonly [name: string]: Plain };
  readonly unknownFields: readonly string[];
}

export type ReadEventsResult =
  | { readonly type: 'ok'; readonly events: readonly HistoryEvent[] }
  | HistoryError;

const TYPES: ReadonlySet<string> = new Set(['invoke', 'ok', 'fail', 'info']);
const FIELDS = ['process', 'type', 'f', 'key', 'value', 'time', 'error', 'index'];

/** Converts an EDN or JSON map to an event. */
export function eventOf(
  map: { readonly [name: string]: Plain },
  line: number,
): HistoryEvent | HistoryError {
  const { process, type, f, key, value, time, error } = map;
  const invalid = (message: string): HistoryError => ({ type: 'error', line, message });
  if (isDeeperThan([process, type, f, key, value, time], DEPTH_MAX))
    return invalid(`a value is nested more than ${DEPTH_MAX} levels deep`);
  const unknownFields = unknownFieldsOf(map, FIELDS);
  const operation = textOf(f)?.replace(/^:/, '') ?? '';
  const lacks = (field: string): HistoryError =>
    gapError(line, { type: 'field', operation, field, unknownFields });
  const kind = textOf(type)?.replace(/^:/, '');
  if (kind === undefined) return lacks('type');
  if (!TYPES.has(kind))
    return invalid(`type is ${textOf(type)}: expected invoke, ok, fail or info`);
  if (process === undefined || process === null) return lacks('process');
  if (operation === '' && kind === 'invoke' && unknownFields.length > 0) return lacks('f');
  const hasError = error !== undefined && error !== null;
  const common = {
    line,
    process: String(textOf(process)),
    key: textOf(key),
    value,
    time: textOf(time),
    version: undefined,
    hasError,
    fields: map,
    unknownFields,
  };
  // Checked against TYPES above.
  return { ...common, type: kind as HistoryEvent['type'], f: operation };
}
