/**
 * React keys for drawn messages. Duplicates share their original's ID, and duplicate keys would
 * leave stale elements in the DOM.
 */

/**
 * Returns a unique key for each name, in order: `name` for the first occurrence, then `name.1`,
 * `name.2` and so on.
 */
export function distinctKeys(names: readonly (string | number)[]): readonly string[] {
  const seen = new Map<string | number, number>();
  return names.map((name) => {
    const copy = seen.get(name) ?? 0;
    seen.set(name, copy + 1);
    return copy === 0 ? String(name) : `${name}.${copy}`;
  });
}
