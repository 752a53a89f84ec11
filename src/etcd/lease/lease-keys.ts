/** The keys that are attached to one lease. */

import { compareBytes, fromLatin1, type Bytes } from '#base/bytes.ts';
import { encodeWith, varintSize, type Reader, type Writer } from '#base/codec.ts';
import type { DeferredBytes } from '#base/deferred-bytes.ts';
import { COST, repeatWork, type Work } from '#base/work.ts';

const nameOf = (key: Bytes): string => fromLatin1(key, 0, key.length);
const encodedSize = ({ length }: Bytes): number => varintSize(length) + length;

function writeKeys(w: Writer, keys: readonly Bytes[]): void {
  w.varint(keys.length);
  for (const key of keys) w.bytes(key);
}

export class LeaseKeys {
  readonly #keys = new Map<string, Bytes>();
  #encodedBytes = 0;
  /** Shared by all snapshots until the keys change. */
  #captured: DeferredBytes | undefined;

  add(key: Bytes): void {
    const name = nameOf(key);
    if (this.#keys.has(name)) return;
    // The key may be a view, which would keep a much larger buffer alive.
    this.#keys.set(name, key.slice());
    this.#encodedBytes += encodedSize(key);
    this.#captured = undefined;
  }

  delete(key: Bytes): void {
    if (!this.#keys.delete(nameOf(key))) return;
    this.#encodedBytes -= encodedSize(key);
    this.#captured = undefined;
  }

  sorted(): readonly Bytes[] {
    return [...this.#keys.values()].sort(compareBytes);
  }

  /** Returns the encoding of the current keys in byte order, which is equal on all members. */
  captureSorted(): DeferredBytes {
    if (this.#captured !== undefined) return this.#captured;
    const keys = [...this.#keys.values()];
    return (this.#captured = {
      length: varintSize(keys.length) + this.#encodedBytes,
      chunks: () => [encodeWith(writeKeys, keys.toSorted(compareBytes))],
    });
  }

  /** Writes the keys in the order in which they were attached. */
  write(w: Writer): void {
    writeKeys(w, [...this.#keys.values()]);
  }

  /** @throws DecodeError */
  static *read(r: Reader): Work<LeaseKeys> {
    const keys = new LeaseKeys();
    yield* repeatWork(r.varint(), COST.indexKey, () => keys.add(r.bytes()));
    return keys;
  }
}
