import { expect, it, onTestFinished, vi } from 'vitest';
import { MemoryFile } from '#etcd/wal/memory-file.ts';
import { LiveRunFixture } from '#runtime/testing/live-run-fixture.ts';
import { CHECKPOINT_GAP_SOFT_MAX, CheckpointCache } from '#runtime/time-travel/checkpoint-cache.ts';
import { Checkpoints } from '#runtime/time-travel/checkpoints.ts';
import { ChunkPool } from '#runtime/time-travel/chunk-pool.ts';

it('spreads the encoding of large snapshots over the steps before a checkpoint', async () => {
  const lab = new LiveRunFixture(7, { snapshotCount: 50 });
  const { run } = lab;
  await lab.untilLeader();
  const pool = new ChunkPool();
  const past = CheckpointCache.begin(pool);
  const checkpoints = new Checkpoints(() => 0);
  checkpoints.reset(run, past);
  const start = run.played;
  await lab.type('play traffic start --rate 100 --mix put --size 4000');
  const encode = vi.spyOn(MemoryFile.prototype, 'encodeAhead');
  onTestFinished(() => encode.mockRestore());
  let [total, most] = [0, 0];
  while (past.times.length === 0) {
    await run.runNextStep();
    await checkpoints.played(run, past);
    const work = encode.mock.results.filter(({ value }) => value !== undefined).length;
    [total, most] = [total + work, Math.max(most, work)];
    encode.mockClear();
  }
  expect(most).toBeLessThan(total / 2);
  expect(run.played - start).toBeLessThanOrEqual(CHECKPOINT_GAP_SOFT_MAX);
  past.clear();
  expect(pool.held).toBe(0);
});
