/**
 * Structural sharing. Each update is a full copy, so reusing the unchanged parts of the previous
 * state lets React rerender only what changed.
 */

import { isRecord } from '#base/serializable.ts';

function shareArrays(before: readonly unknown[], after: readonly unknown[]): readonly unknown[] {
  // Most parts are unchanged, so the copy is made only at the first difference.
  let shared = before.length === after.length ? undefined : before.slice(0, after.length);
  for (let at = 0; at < after.length; at++) {
    const kept = share(before[at], after[at]);
    if (!Object.is(kept, before[at])) shared ??= [...before];
    if (shared !== undefined) shared[at] = kept;
  }
  return shared ?? before;
}

function shareRecords(
  before: Readonly<Record<string, unknown>>,
  after: Readonly<Record<string, unknown>>,
): Readonly<Record<string, unknown>> {
  // The copy has every key as its own, so assigning to one called `__proto__` is safe.
  const shared = { ...after };
  let count = 0;
  let same = true;
  for (const name in after) {
    count++;
    if (!Object.hasOwn(before, name)) same = false;
    else if (!Object.is(before[name], after[name])) {
      shared[name] = share(before[name], after[name]);
      same &&= Object.is(shared[name], before[name]);
    }
  }
  return same && count === Object.keys(before).length ? before : shared;
}

function share(before: unknown, after: unknown): unknown {
  if (Object.is(before, after)) return before;
  if (Array.isArray(before) && Array.isArray(after)) return shareArrays(before, after);
  if (isRecord(before) && isRecord(after)) return shareRecords(before, after);
  return after;
}

/**
 * Returns `after` with each unchanged part replaced by the equal part of `before`. Both must be
 * plain data.
 */
export function keepUnchanged<T>(before: T | undefined, after: T): T {
  return share(before, after) as T; // deeply equal to `after`
}
