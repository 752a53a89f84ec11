import { describe, expect, it } from 'vitest';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { ChunkPool } from '#runtime/time-travel/chunk-pool.ts';
import { CheckpointCache } from '#runtime/time-travel/checkpoint-cache.ts';
import { WarmUp } from '#runtime/time-travel/replay/warm-up.ts';
import type { StoredCheckpoint } from '#runtime/run/stored-run.ts';

const SECOND = 1_000_000;
const EMPTY = new Uint8Array(0);

/** A stub checkpoint. Only its time matters. */
const checkpoint = (at: number): StoredCheckpoint => ({
  at,
  checkpoint: { world: EMPTY, members: [] },
  view: { bytes: EMPTY, blocks: [] },
});

/**
 * Simulates a run with a checkpoint every three virtual seconds.
 * @param bytesOf returns the trace bytes produced in a given second
 * @returns the start of each warm-up replay, in virtual seconds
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

describe('WarmUp', () => {
  it('replays the first three intervals of an idle run, once per thread', () => {
    const warmUp = new WarmUp();
    expect(warmedUp(warmUp, 3600, () => 5000)).toEqual([-1, 3, 6]);
    expect(warmedUp(warmUp, 3600, () => 5000)).toEqual([]);
  });

  it('replays a busy interval each time the trace doubles', () => {
    const froms = warmedUp(new WarmUp(), 600, (second) => (second < 100 ? 5000 : 36_000));
    expect(froms.slice(0, 3)).toEqual([-1, 3, 6]);
    // The run is busy from 99 s. Warm-ups start there and whenever the trace has doubled since the
    // previous one ended.
    expect(froms.slice(3)).toEqual([99, 117, 153, 225, 369]);
  });

  it('limits the number of replays in a long busy run', FULL_RUN_ONLY, () => {
    expect(warmedUp(new WarmUp(), 20_000, (second) => 20_000 * second).length).toBeLessThanOrEqual(
      13,
    );
  });
});
