/** Tests checkpoint retention and its memory use. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { decodePlain, encodePlain } from '#base/serializable.ts';
import { sampleSize, FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { BRANCHES_MAX, BranchTree, branchesFrom } from '#runtime/run/branches.ts';
import { ChunkPool } from '#runtime/time-travel/chunk-pool.ts';
import {
  CHECKPOINT_GAP_SOFT_MAX,
  CHECKPOINT_COUNT_MAX,
  CHECKPOINT_GAP_HARD_MAX,
  CHECKPOINT_INTERVAL_MICROS,
  CheckpointCache,
} from '#runtime/time-travel/checkpoint-cache.ts';
import { concatBytes, type Bytes } from '#base/bytes.ts';
import { createPrng } from '#base/prng.ts';
import { defaultRunOptions } from '#sim/run/options.ts';
import { newRunSpec } from '#sim/commands/spec.ts';

const random = (seed: number, size: number): Bytes => {
  const draws = createPrng(seed, 'bytes');
  return Uint8Array.from({ length: size }, () => draws.nextBelow(256));
};

describe('ChunkPool', () => {
  it('returns the stored bytes and is empty after they are released', async () => {
    await fc.assert(
      fc.property(fc.array(fc.uint8Array({ maxLength: 20_000 }), { maxLength: 6 }), (strings) => {
        const pool = new ChunkPool();
        const kept = strings.map((bytes) => pool.keep(bytes));
        kept.forEach((pooled, i) =>
          expect(pool.read(pooled)).toEqual(strings[i] ?? new Uint8Array(0)),
        );
        for (const pooled of kept) pool.release(pooled);
        expect(pool.size).toBe(0);
      }),
      { numRuns: sampleSize(40) },
    );
  });

  it('stores shared content once, even at a different offset', () => {
    const pool = new ChunkPool();
    const common = random(1, 300_000);
    pool.keep(common);
    const before = pool.size;
    pool.keep(concatBytes([random(2, 777), common, random(3, 500)]));
    expect(pool.size - before).toBeLessThan(100_000);
  });
});

describe('CheckpointCache', () => {
  const checkpoint = (at: number, size: number) => ({
    at,
    view: at,
    checkpoint: { world: random(at, size), members: [] },
  });

  it('keeps the past when the blocks that all checkpoints share exceed the limit', () => {
    const past = CheckpointCache.begin(new ChunkPool(), 5000);
    const members = [1, 2].map((actor) => ({
      actor,
      state: undefined,
      disk: random(actor, 1),
      stateBlocks: [random(1, 10_000)],
      diskBlocks: [],
    }));
    const withMembers = (at: number) => ({
      at,
      view: at,
      checkpoint: { world: random(at, 10), members },
    });
    for (const at of [10, 20, 30]) past.add(withMembers(at));
    expect(past.times).toEqual([10, 20, 30]);
    const shared = past.deduplicated(withMembers(40)).checkpoint.members;
    expect(new Set(shared.flatMap(({ stateBlocks }) => stateBlocks)).size).toBe(1);
  });

  it('returns the latest checkpoint at or before a time', () => {
    const past = CheckpointCache.begin(new ChunkPool());
    for (const at of [10, 30, 20]) past.add(checkpoint(at, 10));
    expect(past.times).toEqual([10, 20, 30]);
    expect(past.nearest(9)).toBeUndefined();
    expect(past.nearest(29)).toEqual(checkpoint(20, 10));
  });

  it('stays under its size limit and keeps recent checkpoints densest', FULL_RUN_ONLY, () => {
    const past = CheckpointCache.begin(new ChunkPool(), 1_000_000);
    for (let i = 1; i <= 200; i++) past.add(checkpoint(i * CHECKPOINT_INTERVAL_MICROS, 50_000));
    const { times } = past;
    expect(times.length).toBeGreaterThan(10);
    expect(times.length).toBeLessThanOrEqual(20);
    expect(times.at(-1)).toBe(200 * CHECKPOINT_INTERVAL_MICROS);
    const gaps = times.slice(1).map((at, i) => at - (times[i] ?? 0));
    expect(gaps.at(-1)).toBeLessThan(gaps[0] ?? 0);
  });

  it('evicts the oldest checkpoints and raises the floor when gaps would get too long', () => {
    const past = CheckpointCache.begin(new ChunkPool(), 60_000);
    for (let i = 1; i <= 200; i++) past.add(checkpoint(i * CHECKPOINT_INTERVAL_MICROS, 5_000));
    const { times, floor } = past;
    expect(floor).toBe(times[0]);
    expect(past.nearest(floor - 1)).toBeUndefined();
    for (const [i, at] of times.slice(1).entries())
      expect(at - (times[i] ?? 0)).toBeLessThanOrEqual(CHECKPOINT_GAP_HARD_MAX);
    expect(past.fork(floor + CHECKPOINT_INTERVAL_MICROS).floor).toBe(floor);
  });

  it('caps the number of checkpoints without raising the floor early', () => {
    const past = CheckpointCache.begin(new ChunkPool());
    for (let i = 1; i <= 2 * CHECKPOINT_COUNT_MAX; i++)
      past.add(checkpoint(i * CHECKPOINT_INTERVAL_MICROS, 10));
    expect(past.times.length).toBe(CHECKPOINT_COUNT_MAX);
    expect(past.floor).toBe(0);
  });

  it('keeps gaps within 5 seconds over ten minutes, regardless of checkpoint frequency', () => {
    const past = CheckpointCache.begin(new ChunkPool());
    const draws = createPrng(1, 'distances');
    for (let at = 0; at <= 600_000_000; at += 250_000 + draws.nextBelow(2_750_000))
      past.add(checkpoint(at, 10));
    for (let at = 601_000_000; at <= 660_000_000; at += 250_000) past.add(checkpoint(at, 10));
    const { times } = past;
    expect(times).toHaveLength(CHECKPOINT_COUNT_MAX);
    const gaps = times.slice(1).map((at, i) => at - (times[i] ?? 0));
    expect(Math.max(...gaps)).toBeLessThanOrEqual(CHECKPOINT_GAP_SOFT_MAX);
  });

  it('never evicts the origin checkpoint', () => {
    const past = CheckpointCache.begin(new ChunkPool(), 50_000);
    past.add(checkpoint(7, 5_000));
    past.beginsAt(7);
    for (let i = 1; i <= 20; i++) past.add(checkpoint(i * CHECKPOINT_INTERVAL_MICROS, 5_000));
    expect(past.times.length).toBeLessThan(12);
    expect(past.nearest(7)).toEqual(checkpoint(7, 5_000));
  });

  it('stores unchanged parts of the UI state once', () => {
    const pool = new ChunkPool();
    const past = CheckpointCache.begin(pool);
    const feed = random(1, 20_000);
    for (let i = 1; i <= 10; i++)
      past.add({ ...checkpoint(i * CHECKPOINT_INTERVAL_MICROS, 10), view: { feed, safety: i } });
    expect(pool.size).toBeLessThan(25_000);
    expect(past.nearest(3 * CHECKPOINT_INTERVAL_MICROS)?.view).toEqual({ feed, safety: 3 });
  });

  it('shares checkpoints with a fork, which survives clearing the original', () => {
    const pool = new ChunkPool();
    const past = CheckpointCache.begin(pool);
    for (const at of [10, 20, 30]) past.add(checkpoint(at, 5000));
    const before = pool.size;
    const fork = past.fork(20);
    expect(pool.size).toBe(before);
    past.clear();
    expect(fork.times).toEqual([10, 20]);
    expect(fork.nearest(20)).toEqual(checkpoint(20, 5000));
  });
});

describe('BranchTree', () => {
  it('does not reuse the IDs of deleted branches and bookmarks, even after a reload', () => {
    const tree = new BranchTree();
    tree.fork([], 10);
    tree.bookmark(5, { name: 'first' });
    tree.select(1);
    tree.delete(2);
    const stored = decodePlain(encodePlain(tree.save()));
    const reloaded = new BranchTree(branchesFrom(stored, newRunSpec(1, defaultRunOptions())));
    reloaded.fork([], 20);
    reloaded.bookmark(5, { name: 'second' });
    expect([reloaded.current.id, reloaded.bookmarks.map(({ id }) => id)]).toEqual([3, [2]]);
  });

  it('never evicts the current branch or the one just left', () => {
    const tree = new BranchTree();
    for (let i = 0; i < 3 * BRANCHES_MAX; i++) {
      const { left } = tree.fork([], i);
      expect(tree.find(left.id)).toBeDefined();
      if (i % 3 === 0) tree.select(left.id);
    }
    expect(tree.all.length).toBeLessThanOrEqual(BRANCHES_MAX + 1);
    expect(tree.current).toBeDefined();
  });

  it("moves a deleted branch's children to its parent", () => {
    const tree = new BranchTree();
    tree.fork([], 10);
    tree.fork([], 20);
    expect(tree.delete(2)).toBe(true);
    expect(tree.current).toMatchObject({ id: 3, parent: 1, forkedAt: 10 });
    expect(tree.delete(3)).toBe(false);
  });

  it('rejects invalid stored branches', () => {
    const spec = newRunSpec(1, defaultRunOptions());
    const tree = new BranchTree();
    tree.fork([], 5);
    expect(
      branchesFrom({ ...tree.save(), branches: [...tree.save().branches] } as never, spec),
    ).toEqual(tree.save());
    expect(branchesFrom({ current: 9, branches: [] }, spec)).toBeUndefined();
    expect(branchesFrom('x', spec)).toBeUndefined();
  });
});
