/** Sorts names and removes duplicates. */
export const sortedNames = (names: readonly string[]): readonly string[] =>
  [...new Set(names)].sort();
