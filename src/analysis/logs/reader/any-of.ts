/**
 * Combines patterns that are anchored at the start into one. Most lines match none of a table's
 * patterns, and one test shows that several times faster than testing each.
 */
export function anyOf(patterns: readonly RegExp[], flags = ''): RegExp {
  const sources = patterns.map(({ source }) => source.slice(1).replaceAll(/\(\?<\w+>/g, '(?:'));
  return new RegExp(`^(?:${sources.join('|')})`, flags);
}
