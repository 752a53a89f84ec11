/**
 * Events as Jepsen writes them: a process begins something (`invoke`), and it ends well (`ok`), without effect
 * (`fail`), or nobody knows how (`info`).
 */

import { isDeeperThan, textOf, type Plain } from '#analysis/jepsen/value.ts';

export interface HistoryEvent {
  readonly line: number;
  readonly process: string;
  readonly type: 'invoke' | 'ok' | 'fail' | 'info';
  /** Which operation: `read`, `write`, `cas`, `txn`, `acquire` and so on. */
  readonly f: string;
  readonly key: string | undefined;
  readonly value: Plain;
  readonly time: string | undefined;
  /** Of the key, after the operation, if the answer says so. */
  readonly version: number | undefined;
  /** It says why it failed, or why nobody knows. */
  readonly hasError: boolean;
}

export type ReadEvents =
  | { readonly type: 'ok'; readonly events: readonly HistoryEvent[] }
  | { readonly type: 'error'; readonly line: number; readonly message: string };

const TYPES: ReadonlySet<string> = new Set(['invoke', 'ok', 'fail', 'info']);
const DEPTH_MAX = 64;

/** An event out of a map of EDN or JSON; a text says what is wrong with it. */
export function eventOf(
  map: { readonly [name: string]: Plain },
  line: number,
): HistoryEvent | string {
  const { process, type, f, key, value, time, error } = map;
  if (isDeeperThan([process, type, f, key, value, time], DEPTH_MAX))
    return `a value is nested more than ${DEPTH_MAX} levels deep`;
  const kind = textOf(type)?.replace(/^:/, '');
  if (kind === undefined || !TYPES.has(kind))
    return `type is ${textOf(type) ?? 'missing'}: there are invoke, ok, fail and info`;
  if (process === undefined || process === null) return 'process is missing';
  const hasError = error !== undefined && error !== null;
  const common = {
    line,
    process: String(textOf(process)),
    key: textOf(key),
    value,
    time: textOf(time),
    version: undefined,
    hasError,
  };
  return { ...common, type: kind as HistoryEvent['type'], f: textOf(f)?.replace(/^:/, '') ?? '' }; // one of TYPES
}
