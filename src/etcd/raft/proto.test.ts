import { describe, expect, it } from 'vitest';
import { toHex, utf8 } from '#base/bytes.ts';
import { ProtoReader, ProtoWriter } from '#etcd/raft/proto.ts';

const bytesOf = (hex: string): Uint8Array =>
  Uint8Array.from(hex.match(/../g) ?? [], (pair) => Number.parseInt(pair, 16));
/** Returns a reader positioned at the first field. */
function readerOf(hex: string): ProtoReader {
  const reader = new ProtoReader(bytesOf(hex));
  reader.next();
  return reader;
}

describe('varints', () => {
  it.each([
    [0n, '0800'],
    [127n, '087f'],
    [128n, '088001'],
    [300n, '08ac02'],
    [16383n, '08ff7f'],
    [16384n, '08808001'],
    [2n ** 64n - 1n, '08ffffffffffffffffff01'],
  ])('round-trips %i as %s', (value, hex) => {
    expect(toHex(new ProtoWriter().uint64(1, value).finish())).toBe(hex);
    expect(readerOf(hex).uint64()).toBe(value);
  });

  it.each([
    ['08ffffffffffffffffff02', 'varint beyond 2^64 in field 1'],
    ['088080808080808080808000', 'varint too long in field 1'],
    ['0880', 'need 1 bytes at offset 2, have 0'],
    ['0a01', 'field 1 has wire type 2, expected 0'],
  ])('rejects %s', (hex, text) => {
    expect(() => readerOf(hex).uint64()).toThrow(text);
  });
});

describe('bytes', () => {
  it('are prefixed with their length', () => {
    expect(toHex(new ProtoWriter().bytes(2, utf8('ab')).finish())).toBe('12026162');
    expect(readerOf('12026162').bytes()).toEqual(utf8('ab'));
    expect(() => readerOf('1001').bytes()).toThrow('field 2 has wire type 0, expected 2');
    expect(() => readerOf('12036162').bytes()).toThrow('need 3 bytes at offset 2, have 2');
  });
});

describe('enums', () => {
  it('are decoded by their index in a list', () => {
    expect(readerOf('1001').oneOf(['a', 'b'])).toBe('b');
    expect(() => readerOf('1002').oneOf(['a', 'b'])).toThrow('field 2 has unknown value 2');
    expect(() => readerOf('10ffffffffffffffffff01').oneOf(['a', 'b'])).toThrow(
      'field 2 has unknown value 18446744073709551615',
    );
  });
});

describe('fields', () => {
  it('are read in order, and can be skipped for every supported wire type', () => {
    // 1: varint, 2: eight bytes, 3: bytes, 4: four bytes, 200: varint
    const reader = new ProtoReader(
      bytesOf('08ac02' + '110102030405060708' + '1a026162' + '2501020304' + 'c00c01'),
    );
    const seen: number[] = [];
    while (reader.next()) {
      seen.push(reader.field);
      reader.skip();
    }
    expect(seen).toEqual([1, 2, 3, 4, 200]);
    expect(reader.next()).toBe(false);
  });

  it.each([
    ['0b', 'field 1 has unknown wire type 3'],
    ['0c', 'field 1 has unknown wire type 4'],
    ['0f', 'field 1 has unknown wire type 7'],
    ['0901020304050607', 'need 8 bytes at offset 1, have 7'],
    ['0d010203', 'need 4 bytes at offset 1, have 3'],
  ])('throw when skipping %s', (hex, text) => {
    expect(() => readerOf(hex).skip()).toThrow(text);
  });

  it('cannot have number 0', () => {
    expect(() => new ProtoReader(bytesOf('0001')).next()).toThrow('field number 0 at offset 1');
  });
});
