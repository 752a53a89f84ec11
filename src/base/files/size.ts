import { FILE_BYTES_MAX } from '#base/files/read-error.ts';

/** Returns whether a text, saved as UTF-8, is small enough to be read again. */
export function fitsInFile(text: string): boolean {
  let bytes = text.length;
  for (let i = 0; i < text.length && bytes <= FILE_BYTES_MAX; i++) {
    const unit = text.charCodeAt(i);
    // Each half of a surrogate pair counts as two bytes.
    if (unit >= 0x80) bytes += unit < 0x800 || (unit >= 0xd800 && unit < 0xe000) ? 1 : 2;
  }
  return bytes <= FILE_BYTES_MAX;
}
