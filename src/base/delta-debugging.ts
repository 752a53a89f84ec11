/** The search order of delta debugging (Zeller and Hildebrandt, 2002), shared by the shrinkers. */

/** A part of a list, from `start` up to but excluding `end`. */
export interface Stretch {
  readonly start: number;
  readonly end: number;
}

/**
 * Yields ever shorter stretches to try removing from a list, down to single items. Each pass starts
 * at the end, where items are more often irrelevant.
 * @param length returns the list's current length, which falls when the caller keeps a removal
 */
export function* stretchesToRemove(
  length: () => number,
  longest: number = Math.ceil(length() / 2),
): Generator<Stretch> {
  for (let size = longest; size > 0; size = size === 1 ? 0 : Math.ceil(size / 2))
    for (let end = length(); end > 0; end = Math.min(end - size, length()))
      yield { start: Math.max(0, end - size), end };
}

/**
 * Shrinks a list until no single item can be removed.
 * @param attempt returns the list to continue with, or undefined if the removed items are needed
 */
export function minimize<T>(
  items: readonly T[],
  attempt: (rest: readonly T[]) => readonly T[] | undefined,
): readonly T[] {
  let best = items;
  // Removing one item can make another one unnecessary, so repeat the last pass.
  for (let longest = Math.ceil(items.length / 2); ; longest = 1) {
    const before = best.length;
    for (const { start, end } of stretchesToRemove(() => best.length, longest))
      best = attempt(best.toSpliced(start, end - start)) ?? best;
    if (best.length === before) return best;
  }
}
