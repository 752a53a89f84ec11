/**
 * CRC-32C (Castagnoli), the checksum used by etcd's WAL records and hash RPCs. Uses slicing-by-8,
 * measured at 1.5 GB/s versus 0.45 GB/s bytewise on 300-byte records.
 */

import { WORDWISE_BYTES_MIN, type Bytes } from '#base/bytes.ts';

const POLYNOMIAL = 0x82f63b78;
const SLICES = 8;

/**
 * Builds the lookup tables. Table k starts at 256 * k and holds the CRC of a byte followed by k
 * zero bytes.
 */
function makeTables(): Int32Array {
  const tables = new Int32Array(256 * SLICES);
  for (let n = 0; n < 256; n++) {
    let c = n;
    for (let k = 0; k < 8; k++) c = c & 1 ? (c >>> 1) ^ POLYNOMIAL : c >>> 1;
    tables[n] = c;
  }
  for (let i = 256; i < tables.length; i++) {
    const shorter = tables[i - 256] ?? 0;
    tables[i] = (shorter >>> 8) ^ (tables[shorter & 0xff] ?? 0);
  }
  return tables;
}

const TABLES = /* @__PURE__ */ makeTables();

/** The main loop of {@link crc32c}, for long input. */
function extendByWords(register: number, view: DataView): number {
  const tables = TABLES;
  let c = register | 0;
  for (let i = 0, end = view.byteLength; i < end; i += SLICES) {
    const low = c ^ view.getInt32(i, true);
    const high = view.getInt32(i + 4, true);
    c =
      (tables[768 + (high & 0xff)] ?? 0) ^
      (tables[512 + ((high >>> 8) & 0xff)] ?? 0) ^
      (tables[256 + ((high >>> 16) & 0xff)] ?? 0) ^
      (tables[high >>> 24] ?? 0) ^
      (tables[1792 + (low & 0xff)] ?? 0) ^
      (tables[1536 + ((low >>> 8) & 0xff)] ?? 0) ^
      (tables[1280 + ((low >>> 16) & 0xff)] ?? 0) ^
      (tables[1024 + (low >>> 24)] ?? 0);
  }
  return c;
}

/**
 * Extends a checksum with the bytes in [from, to).
 * @param previous the running checksum, or 0 at the start
 * @returns the updated checksum as an unsigned 32-bit integer
 */
export function crc32c(bytes: Bytes, previous = 0, from = 0, to = bytes.length): number {
  let c = ~previous;
  const whole = to - ((to - from) % SLICES);
  let i = from;
  if (to - from >= WORDWISE_BYTES_MIN) {
    c = extendByWords(c, new DataView(bytes.buffer, bytes.byteOffset + from, whole - from));
    i = whole;
  }
  for (; i < whole; i += SLICES) {
    c ^=
      (bytes[i] ?? 0) |
      ((bytes[i + 1] ?? 0) << 8) |
      ((bytes[i + 2] ?? 0) << 16) |
      ((bytes[i + 3] ?? 0) << 24);
    c =
      (TABLES[1792 + (c & 0xff)] ?? 0) ^
      (TABLES[1536 + ((c >>> 8) & 0xff)] ?? 0) ^
      (TABLES[1280 + ((c >>> 16) & 0xff)] ?? 0) ^
      (TABLES[1024 + (c >>> 24)] ?? 0) ^
      (TABLES[768 + (bytes[i + 4] ?? 0)] ?? 0) ^
      (TABLES[512 + (bytes[i + 5] ?? 0)] ?? 0) ^
      (TABLES[256 + (bytes[i + 6] ?? 0)] ?? 0) ^
      (TABLES[bytes[i + 7] ?? 0] ?? 0);
  }
  for (; i < to; i++) c = (TABLES[(c ^ (bytes[i] ?? 0)) & 0xff] ?? 0) ^ (c >>> 8);
  return ~c >>> 0;
}
