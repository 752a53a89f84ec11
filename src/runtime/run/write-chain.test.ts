import { expect, it } from 'vitest';
import { EMPTY_BYTES } from '#base/bytes.ts';
import { TURNS, WriteChain } from '#runtime/run/write-chain.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const WRITES = Array.from({ length: 3 * TURNS }, (_, i) => i);
const change = (write: number) => new Map([[`write-${write}`, EMPTY_BYTES]]);
const turnOfLoop = () => new Promise((resolve) => setTimeout(resolve));

it.each(WRITES)('stores nothing after write %d if it is refused late', async (refusedWrite) => {
  // An earlier tab has left the gap in the ring at each possible place.
  for (let earlierWrites = 0; earlierWrites <= TURNS; earlierWrites++) {
    const old = new FakeStorage();
    const earlier = new WriteChain(old, () => undefined);
    for (let i = 0; i < earlierWrites; i++) await earlier.write(new Map());
    const storage = Object.assign(old.copy(), { refusedWrite, queuedBehindRefusal: Infinity });
    const errors: unknown[] = [];
    const chain = new WriteChain(storage, (error) => errors.push(error));
    const writing = Promise.all(WRITES.map((write) => chain.write(change(write))));
    await turnOfLoop();
    expect(storage.writes).toBe(
      refusedWrite === 0 ? 1 : Math.min(refusedWrite + TURNS, WRITES.length),
    );
    storage.flush();
    await writing;
    await chain.settled();
    expect([...storage.records.keys()].filter((name) => name.startsWith('write-'))).toEqual(
      WRITES.slice(0, refusedWrite).map((write) => `write-${write}`),
    );
    expect(errors).toEqual([new Error('no room')]);
  }
});
