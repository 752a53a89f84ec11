/**
 * Returns the cases of a data-driven test, and throws if there are none. A loop over an empty list
 * would pass without checking anything.
 * @param what names the data in the error message
 */
export function nonEmpty<List extends readonly unknown[]>(cases: List, what: string): List {
  if (cases.length === 0) throw new Error(`found no ${what}`);
  return cases;
}
