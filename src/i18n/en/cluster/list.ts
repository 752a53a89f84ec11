/** Joins names as `a`, `a and b`, or `a, b and c`. */
export function englishList(names: readonly string[]): string {
  if (names.length < 2) return names.join('');
  return `${names.slice(0, -1).join(', ')} and ${names.at(-1) ?? ''}`;
}
