import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { elementAt } from '#base/assert.ts';
import { concatBytes, equalBytes, type Bytes } from '#base/bytes.ts';
import { asDeferred, concatDeferred } from '#base/deferred-bytes.ts';
import { sampleSize } from '#base/testing/sampling.ts';
import { MemoryFile } from '#etcd/wal/memory-file.ts';

const SOURCE = Uint8Array.from({ length: 40_000 }, (_, i) => i % 251);
const size = fc.oneof(fc.nat(SOURCE.length), fc.constantFrom(0, 1, 16_383, 16_384, 32_768));
const action = fc.tuple(
  fc.constantFrom('append', 'defer', 'ahead', 'truncate', 'flip', 'read'),
  size,
);

test('a file matches a plain array, and never changes its earlier copies', async () => {
  await fc.assert(
    fc.property(fc.array(action), (actions) => {
      let file = new MemoryFile();
      let model: Bytes = new Uint8Array(0);
      const copies: (readonly [MemoryFile, Bytes])[] = [];
      for (const [type, n] of actions) {
        const bytes = SOURCE.subarray(0, n);
        if (type === 'append') {
          file.append(bytes);
          model = concatBytes([model, bytes]);
        } else if (type === 'defer') {
          const halves = [bytes.subarray(0, n >> 1), bytes.subarray(n >> 1)];
          [file, model] = [MemoryFile.deferred(concatDeferred(halves.map(asDeferred))), bytes];
        } else if (type === 'ahead') file.encodeAhead();
        else if (type === 'read' || n >= model.length)
          expect(equalBytes(file.read(n, n), model.subarray(n, 2 * n))).toBe(true);
        else if (type === 'truncate') [file, model] = [file.prefix(n), model.subarray(0, n)];
        else {
          file.flipBit(n, 2);
          model = model.with(n, elementAt(model, n) ^ 4);
        }
        expect(file.length).toBe(model.length);
        copies.push([file.prefix(file.length), model]);
      }
      return copies.every(([copy, bytes]) => equalBytes(copy.read(), bytes));
    }),
    { numRuns: sampleSize(300) },
  );
});
