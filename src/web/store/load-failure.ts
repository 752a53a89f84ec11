/**
 * The messages of Chromium, Firefox, Safari, Vite and our own workers. No error type identifies a
 * failed import.
 */
const LOAD_FAILURE =
  /dynamically imported module|Importing a module script failed|Unable to preload CSS|could not be loaded$/;

/**
 * Whether a file of the site could not be loaded. Browsers remember a failed import, so only a
 * reload helps.
 */
export const isLoadFailure = (error: unknown): boolean =>
  error instanceof Error && LOAD_FAILURE.test(error.message);
