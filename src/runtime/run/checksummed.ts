/** Prefixes bytes with their checksum. Most stored records use this format. */

import type { Bytes } from '#base/bytes.ts';
import { DecodeError, Reader, varintSize, Writer } from '#base/codec.ts';
import { crc32c } from '#base/crc32c.ts';
import { decodePlain, encodePlain } from '#base/serializable.ts';
import type { StoredCheckpoint } from '#runtime/run/stored-run.ts';
import { decodeCheckpoint, encodeCheckpoint } from '#sim/simulator/checkpoint.ts';

const CRC_BYTES = 4;

export const seal = (bytes: Bytes): Bytes =>
  new Writer(bytes.length + 16).u32(crc32c(bytes)).bytes(bytes).finish();

/** Seals a list of blocks in the format of `writeBlocks`, and copies them only once. */
export function sealBlocks(blocks: readonly Bytes[]): Bytes {
  const size = blocks.reduce(
    (sum, { length }) => sum + varintSize(length) + length,
    varintSize(blocks.length),
  );
  const start = CRC_BYTES + varintSize(size);
  const sealed = new Uint8Array(start + size);
  const lengths = new Writer().varint(blocks.length);
  let at = start;
  for (const block of blocks) {
    sealed.set(lengths.varint(block.length).view(), at);
    sealed.set(block, at + lengths.length);
    at += lengths.length + block.length;
    lengths.reset();
  }
  sealed.set(
    new Writer()
      .u32(crc32c(sealed, 0, start))
      .varint(size)
      .view(),
  );
  return sealed;
}

/** @throws DecodeError with `what` in its message */
export function unseal(sealed: Bytes, what: string): Bytes {
  const r = new Reader(sealed);
  const crc = r.u32();
  const bytes = r.bytes();
  if (crc32c(bytes) !== crc)
    throw new DecodeError(
      `${what}: checksum ${crc32c(bytes).toString(16)}, expected ${crc.toString(16)}`,
    );
  return bytes;
}

export const sealCheckpoint = ({ at, view, checkpoint }: StoredCheckpoint): Bytes =>
  seal(
    new Writer(1 << 16)
      .varint(at)
      .bytes(encodePlain(view))
      .bytes(encodeCheckpoint(checkpoint))
      .finish(),
  );

/** @throws DecodeError */
export function unsealCheckpoint(sealed: Bytes, what: string): StoredCheckpoint {
  const r = new Reader(unseal(sealed, what));
  return { at: r.varint(), view: decodePlain(r.bytes()), checkpoint: decodeCheckpoint(r.bytes()) };
}
