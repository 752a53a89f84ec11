/**
 * Returns at most `limit` rows in their original order, preferring those of higher rank. Rows of
 * infinite rank are always kept.
 */
export function chooseRows<Row>(
  rows: readonly Row[],
  limit: number,
  rankOf: (row: Row) => number,
): readonly Row[] {
  const pinned = rows.filter((row) => rankOf(row) === Infinity);
  const others = rows.filter((row) => rankOf(row) !== Infinity);
  const best = others.toReversed().toSorted((a, b) => rankOf(b) - rankOf(a));
  const chosen = new Set([...pinned, ...best.slice(0, Math.max(0, limit - pinned.length))]);
  return rows.filter((row) => chosen.has(row));
}
