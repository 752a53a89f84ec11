/**
 * What the page remembers with a checkpoint, in parts: each item of its lists is one, so that facts and marks that a
 * checkpoint has in common with the one before it are encoded once and kept once.
 */

import type { Bytes } from '#base/bytes.ts';
import { DecodeError } from '#base/codec.ts';
import { decodePlain, encodePlain, isPlainRecord, type Serializable } from '#base/serializable.ts';

type PlainRecord = Readonly<Record<string, Serializable>>;

/** Records in lists are never changed once they are there: facts, marks, bands of terms. */
const ENCODED = new WeakMap<PlainRecord, Bytes>();

function encodeItem(item: Serializable): Bytes {
  if (!isPlainRecord(item)) return encodePlain(item);
  const bytes = ENCODED.get(item) ?? encodePlain(item);
  ENCODED.set(item, bytes);
  return bytes;
}

/** The first part says how the others are put together. */
export function partsOf(view: Serializable): readonly Bytes[] {
  const items: Bytes[] = [];
  const frame = frameOf(view, items);
  return [encodePlain(frame), ...items];
}

/** What holds the parts together: a list is the number of its items, any other value null; both stand in `items`. */
function frameOf(value: Serializable, items: Bytes[]): Serializable {
  if (isPlainRecord(value))
    return Object.fromEntries(
      Object.entries(value).map(([name, each]) => [name, frameOf(each, items)]),
    );
  if (!Array.isArray(value)) {
    items.push(encodePlain(value));
    return null;
  }
  for (const item of value as readonly Serializable[])
    /* isArray forgets the items' type */ items.push(encodeItem(item));
  return value.length;
}

/** What {@link partsOf} was given. @throws DecodeError */
export function viewOf([frame, ...items]: readonly Bytes[]): Serializable {
  if (frame === undefined) throw new DecodeError('a view of no parts');
  let at = 0;
  const take = (count: number): readonly Serializable[] =>
    items.slice(at, (at += count)).map(decodePlain);
  const fill = (part: Serializable): Serializable => {
    if (isPlainRecord(part))
      return Object.fromEntries(Object.entries(part).map(([name, each]) => [name, fill(each)]));
    return typeof part === 'number' ? take(part) : take(1)[0];
  };
  return fill(decodePlain(frame));
}
