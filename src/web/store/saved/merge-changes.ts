/**
 * Applies the fields that changed between `before` and `after` to `stored`. Tabs share
 * localStorage, so writing all of `after` would undo the changes that other tabs have made since
 * this one read it.
 */
export function mergeChanges<T extends object>(stored: T, before: T, after: T): T {
  const previous = new Map<string, unknown>(Object.entries(before));
  return {
    ...stored,
    ...Object.fromEntries(
      Object.entries(after).filter(([name, value]) => value !== previous.get(name)),
    ),
  };
}
