/**
 * The size limit of run and trace files, for the code that reads them and the code that writes
 * them.
 */

import { utf8 } from '#base/bytes.ts';
import { FILE_BYTES_MAX } from '#base/files/read-error.ts';
import { fitsInFile } from '#base/files/size.ts';

export const FILE_CHARACTERS_MAX = 32 * 1024 * 1024;

export const isReadable = (text: string): boolean =>
  text.length <= FILE_CHARACTERS_MAX && fitsInFile(text);

/**
 * Returns the text of a file.
 * @throws Error if it is too large to be opened again
 */
export function requireReadable(text: string): string {
  if (isReadable(text)) return text;
  throw new Error(
    `the run is too large: a file of more than ${FILE_CHARACTERS_MAX / 1024 / 1024} MiB cannot be opened again`,
  );
}

/** Mutable. The room that is left in a file that is written in parts. */
export class FileRoom {
  #bytes = Math.min(FILE_CHARACTERS_MAX, FILE_BYTES_MAX);

  /** @param frame the text around the parts */
  constructor(frame: string) {
    this.take(frame);
  }

  /** Returns whether a part fits, and if so counts it. */
  take(part: string): boolean {
    const { length } = utf8(part);
    if (length > this.#bytes) return false;
    this.#bytes -= length;
    return true;
  }
}
