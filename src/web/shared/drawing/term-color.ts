/**
 * Terms cycle through a fixed set of fill colors. The term number is always shown along with the
 * color.
 */

/** Number of colors in the cycle, defined as `--term-1-fill` and so on in the stylesheet. */
export const TERM_COLORS = 8;

/**
 * Returns the class that sets a term's fill and text colors. Term 0, before any election, is
 * neutral.
 */
export function termClass(term: number): string {
  return term <= 0 ? 'term-0' : `term-${((term - 1) % TERM_COLORS) + 1}`;
}
