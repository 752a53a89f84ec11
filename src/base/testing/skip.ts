/** A program or data set that a test needs and that a machine may lack. */
export interface Prerequisite {
  readonly isMissing: boolean;
  /** Shown in the test report when the prerequisite is missing. */
  readonly skipReason: string;
}

/**
 * Skips the current test if a prerequisite is missing, with the reason as the skip note. To skip a
 * whole suite, call it from `beforeEach`.
 * @param context vitest's test context
 */
export function skipIfMissing(
  context: { readonly skip: (note: string) => void },
  ...prerequisites: readonly Prerequisite[]
): void {
  const missing = prerequisites.find(({ isMissing }) => isMissing);
  if (missing !== undefined) context.skip(missing.skipReason);
}
