/**
 * Structural sharing. Each update is a full copy, so reusing the unchanged parts of the previous
 * state lets React rerender only what changed.
 */

import { isRecord } from '#base/serializable.ts';

function shareArrays(before: readonly unknown[], after: readonly unknown[]): readonly unknown[] {
  let same = before.length === after.length;
  const shared = after.map((value, at) => {
    const kept = share(before[at], value);
    if (!Object.is(kept, before[at])) same = false;
    return kept;
  });
  return same ? before : shared;
}

function shareRecords(
  before: Readonly<Record<string, unknown>>,
  after: Readonly<Record<string, unknown>>,
): Readonly<Record<string, unknown>> {
  const names = Object.keys(after);
  let same = names.length === Object.keys(before).length;
  const shared = names.map((name) => {
    const known = Object.hasOwn(before, name);
    const kept = known ? share(before[name], after[name]) : after[name];
    if (!known || !Object.is(kept, before[name])) same = false;
    return [name, kept] as const;
  });
  // Avoid assignment, because a key may be `__proto__`.
  return same ? before : Object.fromEntries(shared);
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
