/**
 * Assertions for impossible conditions. A failed assertion visibly stops the member that made it
 * and preserves its trace. Expected failures are returned as values instead.
 */

/** A violated invariant. `message` names the rule and the offending values. */
export class AssertionError extends Error {
  override readonly name = 'AssertionError';
}

/**
 * Throws {@link AssertionError} unless `condition` holds.
 * @param message the rule and the values involved. Pass a function on hot paths, since it is called
 * only on failure.
 */
export function assert(condition: boolean, message: string | (() => string)): asserts condition {
  if (!condition) throw new AssertionError(typeof message === 'string' ? message : message());
}

/**
 * Makes a switch over a discriminated union exhaustive. A missing case fails to compile, and an
 * unexpected runtime value throws.
 */
export function unreachable(value: never, what: string): never {
  throw new AssertionError(`${what}: unexpected ${JSON.stringify(value)}`);
}

/** Returns `value`, or throws an error naming what is missing. */
export function assertDefined<T>(value: T | undefined, what: string | (() => string)): T {
  if (value === undefined)
    throw new AssertionError(typeof what === 'string' ? `missing ${what}` : `missing ${what()}`);
  return value;
}

/** Returns the element at an index that must be in range. */
export function elementAt<T>(items: ArrayLike<T>, index: number): T {
  const item = items[index];
  if (item === undefined) throw new AssertionError(`missing element ${index} of ${items.length}`);
  return item;
}
