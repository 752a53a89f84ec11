import { describe, expect, it } from 'vitest';
import { ChunkPool } from '#runtime/time-travel/chunk-pool.ts';
import { CheckpointCache } from '#runtime/time-travel/checkpoint-cache.ts';
import { WarmUp } from '#runtime/time-travel/replay/warm-up.ts';
import type { StoredCheckpoint } from '#runtime/run/stored-run.ts';

const SECOND = 1_000_000;
const EMPTY = new Uint8Array(0);

/** Only its time counts here. */
const checkpoint = (at: number): StoredCheckpoint => ({
  at,
  checkpoint: { world: EMPTY, members: [] },
  view: { bytes: EMPTY, blocks: [] },
});

/**
 * Plays a run with a checkpoint every three virtual seconds.
 * @param bytesOf of trace that a second makes
 * @returns where ways were warmed up from, in virtual seconds
 */
function warmedUp(
  warmUp: WarmUp,
  seconds: number,
  bytesOf: (second: number) => number,
): readonly number[] {
  const past = CheckpointCache.begin(new ChunkPool());
  const froms: number[] = [];
  let traceBytes = 0;
  for (let second = 1; second <= seconds; second++) {
    traceBytes += bytesOf(second);
    if (second % 3 === 0) past.add(checkpoint(second * SECOND));
    const from = warmUp.next({ played: second * SECOND, sim: { traceBytes } }, past);
    if (from !== undefined) froms.push(from < 0 ? from : from / SECOND);
  }
  return froms;
}

describe('warmUps', () => {
  it('are the first three ways of a calm run, once in a thread', () => {
    const warmUp = new WarmUp();
    expect(warmedUp(warmUp, 3600, () => 5000)).toEqual([-1, 3, 6]);
    expect(warmedUp(warmUp, 3600, () => 5000)).toEqual([]);
  });

  it('are ways of busy time too, whenever the trace has doubled', () => {
    const froms = warmedUp(new WarmUp(), 600, (second) => (second < 100 ? 5000 : 36_000));
    expect(froms.slice(0, 3)).toEqual([-1, 3, 6]);
    // Busy from 99 s on: from there, and from where the trace has twice the bytes that it had at the end of the last
    // one.
    expect(froms.slice(3)).toEqual([99, 117, 153, 225, 369]);
  });

  it('end, however long a run is busy', () => {
    expect(warmedUp(new WarmUp(), 20_000, (second) => 20_000 * second).length).toBeLessThanOrEqual(
      13,
    );
  });
});
