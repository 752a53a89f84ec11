/**
 * Appends to a list that usually ends up with one item. Use only the returned list afterward. In
 * V8, the first `push` to an empty array reserves room for 17 items.
 */
export function appended<T>(list: T[] | undefined, item: T): T[] {
  if (list === undefined || list.length === 0) return [item];
  list.push(item);
  return list;
}
