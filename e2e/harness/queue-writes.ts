/** Sends a run's chain of writes to the real IndexedDB, and reports how each write ended. */
import { openRecords } from '#runtime/browser/stored-records.ts';
import { WriteChain } from '#runtime/run/write-chain.ts';
import type { RecordStorage } from '#runtime/workers/environment.ts';
import type { HarnessWrites } from './requests.ts';

const RANDOM_BYTES_MAX = 65_536;

/** Random, so that the browser cannot compress the record to fit its quota. */
function randomBytes(size: number): Uint8Array {
  const bytes = new Uint8Array(size);
  for (let at = 0; at < size; at += RANDOM_BYTES_MAX)
    crypto.getRandomValues(bytes.subarray(at, at + RANDOM_BYTES_MAX));
  return bytes;
}

export async function queueWrites(sizes: readonly number[]): Promise<HarnessWrites> {
  const records = await openRecords(['harness']);
  const outcomes: Promise<string>[] = [];
  const observed: RecordStorage = {
    ...records,
    write: (changes, absent) => {
      // Chromium refuses all writes that wait for the same quota check, which would prove nothing.
      const written = Promise.all(outcomes).then(() => records.write(changes, absent));
      outcomes.push(
        written.then(
          () => 'committed',
          (error: unknown) => (error instanceof Error ? error.name : String(error)),
        ),
      );
      return written;
    },
  };
  const chain = new WriteChain(observed, () => undefined);
  for (const [i, size] of sizes.entries())
    void chain.write(new Map([[`write-${i}`, randomBytes(size)]]));
  await chain.settled();
  return {
    outcomes: await Promise.all(outcomes),
    stored: [...(await records.read()).keys()].filter((name) => name.startsWith('write-')),
  };
}
