/**
 * Helpers for Go strings, which can hold arbitrary bytes. v2 keys and values need not be valid
 * UTF-8 (see `decodeLossless`).
 */

import { goJsonString } from '#etcd/api/json/encode.ts';
import { encodeLossless, compareBytes } from '#base/bytes.ts';

/** Encodes a string as Go's encoding/json does, replacing invalid UTF-8 with `\ufffd`. */
export const goTextJson = (text: string): string =>
  goJsonString(text).replace(
    /(?<!\\)((?:\\\\)*)\\udc[89a-f][0-9a-f]/g,
    (_, slashes: string) => `${slashes}\\ufffd`,
  );

/** Compares strings bytewise, as Go does. */
export const compareText = (a: string, b: string): number =>
  compareBytes(encodeLossless(a), encodeLossless(b));
