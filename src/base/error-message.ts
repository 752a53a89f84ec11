/** Text for a caught value, which need not be an `Error`. */

export const errorMessage = (error: unknown): string =>
  error instanceof Error ? error.message : String(error);

/** Includes the error's name, as in `QuotaExceededError: …`, for errors that are unexpected. */
export const describeError = (error: unknown): string =>
  error instanceof Error ? `${error.name}: ${error.message}` : String(error);
