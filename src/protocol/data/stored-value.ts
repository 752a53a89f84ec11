/** Limits the size of the values in a response. */

import { EMPTY_BYTES, type Bytes } from '#base/bytes.ts';
import { bytesStart, isContinuationByte } from '#base/text/shorten.ts';
import type { ChangeExcerpt, StoredChange, StoredKey } from '#protocol/data/data.ts';

/** Unchanged bytes to keep on each side of a change. */
const CONTEXT_BYTES = 256;

/** Always copies, because a view would carry its whole buffer to the page. */
const cut = (value: Bytes, max: number): Bytes =>
  value.length > max ? bytesStart(value, max) : value.slice();

export const storedValue = (value: Bytes, max: number): Pick<StoredKey, 'value' | 'size'> => ({
  value: cut(value, max),
  size: value.length,
});

function excerptOf(before: Bytes, after: Bytes, max: number): ChangeExcerpt {
  const shorter = Math.min(before.length, after.length);
  let [head, tail] = [0, 0];
  while (head < shorter && before[head] === after[head]) head++;
  while (head + tail < shorter && before.at(-1 - tail) === after.at(-1 - tail)) tail++;
  const context = Math.min(CONTEXT_BYTES, max >> 2);
  const isSame = head === Math.max(before.length, after.length);
  let start = isSame ? 0 : Math.max(0, head - context);
  for (let n = 0; n < 3 && start > 0 && isContinuationByte(after[start]); n++) start--;
  const skipped = Math.max(0, tail - context);
  const part = (value: Bytes): Bytes =>
    cut(value.subarray(start), Math.min(max, value.length - skipped - start));
  const isCut = Math.max(before.length, after.length) - skipped - start > max;
  const reachesEnd = ({ length }: Bytes): boolean =>
    isCut && skipped === 0 && length - start <= max;
  return {
    before: part(before),
    after: part(after),
    omitsStart: start > 0,
    omitsEnd: isCut || skipped > 0,
    complete: reachesEnd(before) ? 'before' : reachesEnd(after) ? 'after' : undefined,
    isCut,
  };
}

/** Returns a change's values, and the part in which they differ if one of them is cut. */
export function changedValues(
  before: Bytes | undefined,
  after: Bytes,
  max: number,
): Pick<StoredChange, 'value' | 'size' | 'before' | 'excerpt'> {
  const values = { ...storedValue(after, max), before: before && cut(before, max) };
  return Math.max(before?.length ?? 0, after.length) > max
    ? { ...values, excerpt: excerptOf(before ?? EMPTY_BYTES, after, max) }
    : values;
}
