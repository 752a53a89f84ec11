/** Reference model of a range request's filters, sorting and limit. */

import type {
  ActionResult,
  KeyVersion,
  ReadAction,
  Selection,
} from '#analysis/checker/history/operations.ts';

export type ModelRead = Extract<ActionResult, { readonly type: 'range' }> & {
  /** Whether the response may omit all leases, as a keys-only read of etcd 3.7 does. */
  readonly mayOmitLeases?: boolean;
};

export const compareValues = <T extends string | number | bigint>(a: T, b: T): number =>
  a < b ? -1 : a > b ? 1 : 0;

/** @param all the keys in the range, sorted by key */
export function readResult(action: ReadAction, all: readonly KeyVersion[]): ModelRead {
  const { limit, countOnly, keysOnly, selection } = action;
  const selected = countOnly ? [] : selection === undefined ? all : select(all, selection, limit);
  const more = limit > 0 && selected.length > limit;
  const kept = more ? selected.slice(0, limit) : selected;
  const result = { type: 'range', kvs: kept, count: all.length, more } as const;
  if (!keysOnly) return result;
  const kvs = kept.map((kv) => ({ ...kv, value: '' }));
  return { ...result, kvs, mayOmitLeases: selection?.target !== 'value' };
}

const isWithin = (revision: number, min: number, max: number): boolean =>
  revision >= min && (max === 0 || revision <= max);

/** Keys that tie stay in key order. etcd does not promise that, but the simulated members do it. */
function select(
  all: readonly KeyVersion[],
  { order, target, minMod, maxMod, minCreate, maxCreate }: Selection,
  limit: number,
): readonly KeyVersion[] {
  // With a target but neither an order nor a filter, etcd sorts only the first `limit + 1` keys.
  const isCutFirst =
    limit > 0 && order === 'none' && [minMod, maxMod, minCreate, maxCreate].every((n) => n === 0);
  const kept = (isCutFirst ? all.slice(0, limit + 1) : all).filter(
    ({ mod, create }) => isWithin(mod, minMod, maxMod) && isWithin(create, minCreate, maxCreate),
  );
  if (order === 'unknown') return kept;
  const direction = order === 'descend' ? -1 : 1;
  return kept.sort((a, b) => direction * compareValues(a[target], b[target]));
}
