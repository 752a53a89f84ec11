/** Escapes for strings that may hold raw bytes (see `decodeLossless`). */

import { encodeLossless, decodeLossless, toHex } from '#base/bytes.ts';

/** Writes every byte as `\xNN`, which both bash's `$'…'` and Go's string literals accept. */
export const hexEscapes = (text: string): string =>
  toHex(encodeLossless(text)).replace(/../g, '\\x$&');

/** Like `encodeURIComponent`, which throws on a raw byte. */
export const encodeUriBytes = (text: string): string =>
  text.replace(/[^\w.!~*'()-]+/g, (run) =>
    toHex(encodeLossless(run)).toUpperCase().replace(/../g, '%$&'),
  );

/**
 * Merges adjacent raw bytes into the characters they encode, so that equal bytes give equal
 * strings.
 */
export const mergeRawBytes = (text: string): string =>
  text.replace(/[\udc80-\udcff]{2,}/gu, (run) => decodeLossless(encodeLossless(run)));
