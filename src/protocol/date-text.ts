/** Creating it takes far longer than using it. */
let format: Intl.DateTimeFormat | undefined;

/**
 * Returns the local time in a form that sorts, and that reads the same in every language. Swedish
 * has that form: `2027-01-04 10:15`.
 */
export const dateText = (at: number): string =>
  (format ??= new Intl.DateTimeFormat('sv-SE', { dateStyle: 'short', timeStyle: 'short' })).format(
    at,
  );
