/**
 * The size limit of run and trace files, for the code that reads them and the code that writes
 * them.
 */

import { fitsInFile } from '#base/files/size.ts';

export const FILE_CHARACTERS_MAX = 32 * 1024 * 1024;

/**
 * Returns the text of a file.
 * @throws Error if it is too large to be opened again
 */
export function requireReadable(text: string): string {
  if (text.length <= FILE_CHARACTERS_MAX && fitsInFile(text)) return text;
  throw new Error(
    `the run is too large: a file of more than ${FILE_CHARACTERS_MAX / 1024 / 1024} MiB cannot be opened again`,
  );
}
