import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { leaseId } from '#base/brand.ts';
import { equalBytes, utf8, type Bytes } from '#base/bytes.ts';
import { crc32c } from '#base/crc32c.ts';
import { encodeDeferred, type DeferredBytes } from '#base/deferred-bytes.ts';
import { createPrng, type Prng } from '#base/prng.ts';
import { sampleSize } from '#base/testing/sampling.ts';
import { BlockSource } from '#base/blocks.ts';
import { finish } from '#base/work.ts';
import { captureStore, decodeStore, encodeStore } from '#etcd/mvcc/store-codec.ts';
import { MvccStore } from '#etcd/mvcc/store.ts';

const OPTIONS = { profile: '3.5' } as const;
const ROUNDS = 12;

/** Writes, compacts and commits. A few rounds fill several chunks and groups of leaves. */
function playRound(store: MvccStore, random: Prng): void {
  const isOneIn = (n: number): boolean => random.nextBelow(n) === 0;
  for (let n = random.nextBelow(600); n > 0; n--) {
    const key = utf8(isOneIn(3) ? `key-${random.nextBelow(2000)}` : 'hot');
    const value = new Uint8Array(random.nextBelow(isOneIn(8) ? 5000 : 200)).fill(n);
    if (isOneIn(10)) store.deleteRange(key);
    else store.put(key, value, leaseId(BigInt(random.nextBelow(2))));
  }
  if (isOneIn(3)) store.compact(store.currentRevision - random.nextBelow(300));
  store.compactStep(isOneIn(2) ? 20 : 700);
  if (!isOneIn(4)) store.size.commit();
  if (isOneIn(12)) store.size.defragment();
}

// The checksums come from an implementation that visited every leaf and encoded every change at
// once. Snapshot sizes are part of the trace, so they must not drift.
test.each([
  [1, 0xf1acfa28],
  [2, 0x40899c59],
  [3, 0xd5198e65],
])('encodes history %i as a full pass over the store does', (seed, expected) => {
  const store = new MvccStore(OPTIONS);
  const random = createPrng(seed, 'store');
  const captures = Array.from({ length: ROUNDS }, () => {
    playRound(store, random);
    return captureStore(store);
  });
  expect(captures.reduce((crc, each) => crc32c(encodeDeferred(each), crc), 0)).toBe(expected);
});

test('a capture that is read later equals the immediate encoding of a restored store', async () => {
  await fc.assert(
    fc.property(fc.nat(), (seed) => {
      const live = new MvccStore(OPTIONS);
      let restored = new MvccStore(OPTIONS);
      const pairs: (readonly [DeferredBytes, Bytes])[] = [];
      for (let round = 0; round < ROUNDS; round++) {
        for (const store of [live, restored]) {
          playRound(store, createPrng(seed, `round ${round}`));
          const old = store.changesBetween(0, store.currentRevision).at(-500);
          if (old?.tombstone === false) store.corrupt(old, utf8('rotten'));
        }
        const [ours, theirs] = [live, restored].map(
          (store) => [...store.history(utf8('hot'))].length,
        );
        expect(ours).toBe(theirs);
        const image = encodeStore(restored);
        pairs.push([captureStore(live), image]);
        // Every other round goes through a checkpoint, whose blocks must not be stale.
        const blocks: Bytes[] = [];
        const rest = encodeDeferred(captureStore(round % 4 === 1 ? live : restored, blocks));
        const state =
          round % 2 === 0
            ? finish(decodeStore(image))
            : finish(decodeStore(rest, undefined, new BlockSource(blocks)));
        restored = new MvccStore(OPTIONS, state);
      }
      return pairs.every(([capture, image]) => equalBytes(encodeDeferred(capture), image));
    }),
    { numRuns: sampleSize(10) },
  );
});

test('changes share buffers, and those that survive a compaction do not keep them alive', () => {
  const store = new MvccStore(OPTIONS);
  const buffers = (): number =>
    new Set(store.changesBetween(0, store.currentRevision).map(({ value }) => value.buffer)).size;
  for (let n = 0; n < 5000; n++)
    store.put(utf8(n % 100 === 0 ? `kept-${n}` : 'hot'), new Uint8Array(256));
  expect(buffers()).toBeLessThan(50);
  store.compact(store.currentRevision);
  store.finishCompaction();
  expect(buffers()).toBeLessThan(10);
});
