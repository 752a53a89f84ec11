/** Writes ascending terms with consecutive ones merged, such as `2–5` and `7`. */
export function termRanges(terms: readonly number[]): readonly string[] {
  const lasts = terms.filter((term, at) => terms[at + 1] !== term + 1);
  return terms
    .filter((term, at) => terms[at - 1] !== term - 1)
    .map((first, at) => [...new Set([first, lasts[at]])].join('–'));
}
