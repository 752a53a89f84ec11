/** Reference model of a range request's filters, sorting and limit. */

import { isSameVersion } from '#analysis/checker/history/change-log.ts';
import {
  isSortedByChunk,
  type ActionResult,
  type KeyVersion,
  type ReadAction,
  type Selection,
} from '#analysis/checker/history/operations.ts';

type ReadResult = Extract<ActionResult, { readonly type: 'range' }>;

export interface ModelRead extends ReadResult {
  /** Set if `kvs` is the whole range, of which a response may repeat and miss keys. */
  readonly isSample?: true;
}

export function compareValues<T extends string | number | bigint>(a: T, b: T): number {
  if (a < b) return -1;
  return a > b ? 1 : 0;
}

/** @param all the keys in the range, sorted by key */
export function readResult(action: ReadAction, all: readonly KeyVersion[]): ModelRead {
  const { limit, countOnly, keysOnly, selection } = action;
  const omitsLeases = action.readsIndex === true && selection?.target !== 'value';
  const withoutValue = (kv: KeyVersion): KeyVersion => ({
    ...kv,
    value: '',
    lease: omitsLeases ? 0n : kv.lease,
  });
  const shown = (kvs: readonly KeyVersion[]): readonly KeyVersion[] =>
    keysOnly ? kvs.map(withoutValue) : kvs;
  const common = { type: 'range', count: all.length } as const;
  if (isSortedByChunk(action)) return { ...common, kvs: shown(all), more: false, isSample: true };
  if (countOnly) return { ...common, kvs: [], more: false };
  const selected = selection === undefined ? all : select(all, selection, limit);
  const more = limit > 0 && selected.length > limit;
  return { ...common, kvs: shown(more ? selected.slice(0, limit) : selected), more };
}

/** Returns whether a response matches the model. */
export function isSameRead(model: ModelRead, real: ReadResult): boolean {
  const { kvs } = model;
  if (model.isSample === undefined)
    return model.count === real.count && model.more === real.more && isSameList(kvs, real.kvs);
  const byKey = new Map(kvs.map((kv) => [kv.key, kv]));
  return real.kvs.length === 0
    ? kvs.length === 0
    : real.kvs.every((kv) => isSameVersion(byKey.get(kv.key), kv));
}

export const isSameList = (a: readonly KeyVersion[], b: readonly KeyVersion[]): boolean =>
  a.length === b.length && a.every((version, i) => isSameVersion(version, b[i]));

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
