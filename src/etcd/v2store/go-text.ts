/**
 * Go's strings as ours: Go's hold any bytes, and keys and values of the v2 API may be no UTF-8 (`textOfBytes` in the
 * kernel).
 */

import { goJsonString } from '#etcd/api/json/encode.ts';
import { bytesOfText, compareBytes } from '#base/bytes.ts';

/** A text as Go's encoding/json writes it: what is no UTF-8 as `\ufffd`. */
export const goTextJson = (text: string): string =>
  goJsonString(text).replace(
    /(?<!\\)((?:\\\\)*)\\udc[89a-f][0-9a-f]/g,
    (_, slashes: string) => `${slashes}\\ufffd`,
  );

/** Order of Go's strings: by bytes. */
export const compareText = (a: string, b: string): number =>
  compareBytes(bytesOfText(a), bytesOfText(b));
