/** Formats virtual durations for the command language. */

/** Uses milliseconds if the value is a whole number of them, and microseconds otherwise. */
export const formatCommandTime = (micros: number): string =>
  micros % 1000 === 0 ? `${micros / 1000}ms` : `${micros}us`;
