/** Reads a member's keys the same way as the data views. */

import { utf8, prefixEnd } from '#base/bytes.ts';
import { showBytes } from '#protocol/data/byte-text.ts';
import type { SimController } from '#protocol/controller.ts';
import type { StoredKey } from '#protocol/data/data.ts';

/** A key, and the start of its value, as text. */
export type TextKey = Omit<StoredKey, 'key' | 'value'> & {
  readonly key: string;
  readonly value: string;
};

/** Returns the current keys with a prefix. Throws if the member does not respond. */
export async function keysOf(
  controller: SimController,
  member: string,
  prefix: string,
): Promise<readonly TextKey[]> {
  const key = prefix === '' ? Uint8Array.of(0) : utf8(prefix);
  const answer = await controller.data({
    type: 'range',
    member,
    key,
    rangeEnd: prefixEnd(utf8(prefix)),
    revision: 0,
    limit: 500,
  });
  if (answer.type !== 'range' || answer.error !== undefined)
    throw new Error(answer.error ?? answer.type);
  return answer.keys.map((stored) => ({
    ...stored,
    key: showBytes(stored.key),
    value: showBytes(stored.value),
  }));
}
