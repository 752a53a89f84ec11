/** Describes a key range in words. */

import type { Bytes } from '#base/bytes.ts';
import { isPrefix, showBytes } from '#protocol/data/byte-text.ts';
import type { DataMessages } from '#i18n/en/data.ts';

export function formatKeyRange(key: Bytes, rangeEnd: Bytes, messages: DataMessages): string {
  const { range } = messages.watchers;
  if (rangeEnd.length === 0) return showBytes(key);
  const isOpen = rangeEnd.length === 1 && rangeEnd[0] === 0;
  if (isOpen)
    return key.length === 0 || (key.length === 1 && key[0] === 0)
      ? range.all
      : range.from(showBytes(key));
  return isPrefix(key, rangeEnd)
    ? range.prefix(showBytes(key))
    : range.between(showBytes(key), showBytes(rangeEnd));
}
