/** An ordered map with string keys. This is the only module that imports the B-tree library. */

import BTreeModule from 'sorted-btree';

/** Ordered by `<` on strings. */
export interface OrderedMap<V> {
  readonly size: number;
  set(key: string, value: V): boolean;
  delete(key: string): boolean;
  /**
   * Visits keys in [low, high), or [low, high] with `includeHigh`. Stops when `visit` returns `{
   * break }`. The map must not change during iteration.
   */
  forRange(
    low: string,
    high: string,
    includeHigh: boolean,
    visit: (key: string, value: V) => { readonly break: number } | undefined,
  ): number;
  maxKey(): string | undefined;
}

type Constructor = new <V>(
  entries: undefined,
  compare: (a: string, b: string) => number,
) => OrderedMap<V>;

/**
 * Resolves the class from the CommonJS library. The default import is the module object in Node and
 * some bundlers, and the class in others.
 */
function resolveConstructor(): Constructor {
  const found: unknown = BTreeModule;
  if (typeof found === 'object' && found !== null && 'default' in found)
    return found.default as Constructor; // the module's default export is the class
  return found as Constructor; // the import is the class itself
}

const Tree = resolveConstructor();
const compareKeys = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

export const createOrderedMap = <V>(): OrderedMap<V> => new Tree<V>(undefined, compareKeys);
