/**
 * CRC-32 as gzip uses it (RFC 1952, section 8). etcd's own checksums use a different polynomial:
 * see `crc32c`.
 */

import type { Bytes } from '#base/bytes.ts';

const POLYNOMIAL = 0xedb88320;

const TABLE = /* @__PURE__ */ Int32Array.from({ length: 256 }, (_, byte) => {
  let crc = byte;
  for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >>> 1) ^ POLYNOMIAL : crc >>> 1;
  return crc;
});

/**
 * Returns the unsigned checksum of `bytes`, continuing from the checksum of the preceding bytes.
 */
export function crc32(bytes: Bytes, previous: number): number {
  let crc = ~previous;
  for (let i = 0; i < bytes.length; i++)
    crc = (TABLE[(crc ^ (bytes[i] ?? 0)) & 0xff] ?? 0) ^ (crc >>> 8);
  return ~crc >>> 0;
}
