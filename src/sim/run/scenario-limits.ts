/** The size limits of a scenario file, for the code that reads one and the code that writes one. */

import { LINE_LENGTH_MAX } from '#terminal/text/lexer.ts';
import { FILE_BYTES_MAX } from '#base/files/read-error.ts';
import { fitsInFile } from '#base/files/size.ts';

export const LINES_MAX = 100_000;

/** Returns why a scenario file with this text could not be read back, or undefined if it can. */
export function whyUnreadable(script: string): string | undefined {
  if (!fitsInFile(script))
    return `a scenario file can have at most ${FILE_BYTES_MAX / 1024 / 1024} MiB`;
  const lines = script.split('\n');
  if (lines.length > LINES_MAX) return `a scenario file can have at most ${LINES_MAX} lines`;
  return lines.some((line) => line.length > LINE_LENGTH_MAX)
    ? `a line can have at most ${LINE_LENGTH_MAX} characters`
    : undefined;
}
