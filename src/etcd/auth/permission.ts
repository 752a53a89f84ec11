/**
 * Checks whether permissions jointly cover a key range (server/auth/range_perm_cache.go and the
 * interval tree in pkg/adt). As in etcd, reversed and empty ranges are compared only by their
 * bounds.
 */

import { Permission_Type, type Permission } from '#etcd/api/gen/auth.ts';
import { compareBytes, type Bytes } from '#base/bytes.ts';

/**
 * The key range [start, end). An empty bound sorts after all keys, so a permission that starts at
 * the empty key grants nothing.
 */
interface Interval {
  readonly start: Bytes;
  readonly end: Bytes;
}

const AFTER_ALL_KEYS: Bytes = new Uint8Array(0);

const isFromKey = (rangeEnd: Bytes): boolean => rangeEnd.length === 1 && rangeEnd[0] === 0;

function intervalOf(key: Bytes, rangeEnd: Bytes): Interval {
  if (isFromKey(rangeEnd)) return { start: key, end: AFTER_ALL_KEYS };
  if (rangeEnd.length > 0) return { start: key, end: rangeEnd };
  const next = new Uint8Array(key.length + 1);
  next.set(key);
  return { start: key, end: next };
}

/** Compares two interval bounds. */
function compareBounds(a: Bytes, b: Bytes): number {
  if (a.length === 0 || b.length === 0) return (a.length === 0 ? 1 : 0) - (b.length === 0 ? 1 : 0);
  return compareBytes(a, b);
}

/**
 * Returns whether two intervals overlap by etcd's definition: `a` is neither left nor right of `b`.
 */
function isOverlapping(a: Interval, b: Interval): boolean {
  const isLeft = compareBounds(a.start, b.start) < 0 && compareBounds(a.end, b.start) <= 0;
  return !isLeft && compareBounds(a.start, b.end) < 0;
}

/** Returns whether a permission's range contains any keys. 3.5 rejects those that do not. */
export const isPermissionRange = (key: Bytes, rangeEnd: Bytes): boolean =>
  key.length > 0 &&
  (rangeEnd.length === 0 || isFromKey(rangeEnd) || compareBytes(key, rangeEnd) < 0);

const allows = (granted: Permission_Type, wanted: 'read' | 'write'): boolean =>
  granted === Permission_Type.READWRITE ||
  granted === (wanted === 'read' ? Permission_Type.READ : Permission_Type.WRITE);

/** @param rangeEnd empty for a single key, or one zero byte for all keys from `key` onward */
export function isCovered(
  permissions: readonly Permission[],
  wanted: 'read' | 'write',
  key: Bytes,
  rangeEnd: Bytes,
): boolean {
  const asked = intervalOf(key, rangeEnd);
  const touching = permissions
    .filter((p) => allows(p.permType, wanted))
    .map((p) => intervalOf(p.key, p.rangeEnd))
    .filter((granted) => isOverlapping(asked, granted))
    .sort((a, b) => compareBounds(a.start, b.start));
  const [first, ...others] = touching;
  if (first === undefined || compareBounds(first.start, asked.start) > 0) return false;
  // Any overlapping permission covers a single key.
  if (rangeEnd.length === 0) return true;
  let covered = first.end;
  for (const { start, end } of others) {
    if (compareBounds(covered, start) < 0) return false;
    if (compareBounds(end, covered) > 0) covered = end;
  }
  return compareBounds(covered, asked.end) >= 0;
}
