import { gzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { detectFileType } from '#base/files/file-type.ts';
import { readTextChunks } from '#base/files/text-chunks.ts';
import { readText } from '#base/files/text.ts';
import { unpack } from '#base/files/unpack.ts';
import { concatBytes, utf8, type Bytes } from '#base/bytes.ts';

const DAMAGED = { type: 'error', problem: { type: 'damaged-gzip' } };
/** The gzip header and the header of a stored block. */
const HEADER_BYTES = 15;

/** Level 0 stores the content as it is, so only the checksum can reveal a changed byte. */
const gzip = (content: string | Bytes, level = 0): Bytes =>
  new Uint8Array(gzipSync(content, { level }));
const flipped = (file: Bytes, at: number): Bytes => file.with(at, (file.at(at) ?? 0) ^ 1);

const MEMBERS = ['etcdctl put balance 100\n', '', 'etcdctl get balance\n'].map((text) =>
  gzip(text),
);

describe('gzip files', () => {
  it.each([0, 1, 2])('are rejected if any byte after the header of member %i changed', (index) => {
    const member = MEMBERS[index] ?? new Uint8Array();
    for (let at = HEADER_BYTES; at < member.length; at++)
      expect(unpack(concatBytes(MEMBERS.with(index, flipped(member, at)))), `byte ${at}`).toEqual(
        DAMAGED,
      );
  });

  it.each([0, 6])('are rejected if truncated anywhere but between members (level %i)', (level) => {
    const first = gzip('etcdctl put a 1\n', level);
    const file = concatBytes([first, gzip('etcdctl put b 2\n', level)]);
    for (let length = 2; length < file.length; length++)
      if (length !== first.length)
        expect(unpack(file.subarray(0, length)), `${length} bytes`).toEqual(DAMAGED);
  });

  it.each(['\n', '\r\n'])('may be followed by %j', (ending) => {
    expect(unpack(concatBytes([gzip('a'), utf8(ending)]))).toEqual({
      type: 'ok',
      bytes: utf8('a'),
    });
  });

  it('are verified when a trailer or header spans two input chunks', () => {
    for (let length = 16 * 1024 - 40; length < 16 * 1024; length++) {
      const first = gzip('a'.repeat(length));
      expect(readText(concatBytes([first, gzip('b', 6)]))).toEqual({
        type: 'ok',
        text: `${'a'.repeat(length)}b`,
      });
      expect(unpack(concatBytes([flipped(first, -5), gzip('b', 6)]))).toEqual(DAMAGED);
    }
  });

  it(
    'are accepted with any number of members and any compression level',
    FULL_RUN_ONLY,
    async () => {
      const member = fc.tuple(
        fc.string({ minLength: 1 }),
        fc.integer({ min: 1, max: 5000 }),
        fc.integer({ min: 0, max: 9 }),
      );
      await fc.assert(
        fc.property(fc.array(member, { minLength: 1 }), (members) => {
          const unpacked = unpack(
            concatBytes(members.map(([text, times, level]) => gzip(text.repeat(times), level))),
          );
          const content = members.map(([text, times]) => text.repeat(times)).join('');
          expect(unpacked.type === 'ok' && Buffer.from(unpacked.bytes).toString()).toBe(content);
        }),
      );
    },
  );

  it('are reported as damaged by every reader, even after pieces were delivered', () => {
    const file = flipped(gzip('etcdctl put a 1\n'.repeat(100_000)), 20);
    expect(readText(file)).toEqual(DAMAGED);
    expect(detectFileType(file)).toEqual({ ...DAMAGED, type: 'problem' });
    const pieces = readTextChunks(file, Infinity);
    let next = pieces.next();
    expect(next.done).toBe(false);
    while (next.done !== true) next = pieces.next();
    expect(next.value).toEqual(DAMAGED.problem);
  });
});
