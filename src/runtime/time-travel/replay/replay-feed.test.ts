import { expect, it } from 'vitest';
import { ChunkPool } from '#runtime/time-travel/chunk-pool.ts';
import { CheckpointCache } from '#runtime/time-travel/checkpoint-cache.ts';
import { replayTo } from '#runtime/time-travel/replay/replica.ts';
import { FakeStorage, TestTab } from '#runtime/testing/test-tab.ts';
import { defaultRunOptions } from '#sim/run/options.ts';
import { newRunSpec, type TimedCommand } from '#sim/commands/spec.ts';

const SECOND = 1_000_000;

const putAt = (at: number): TimedCommand => ({
  at,
  command: {
    type: 'start',
    process: `p${at}`,
    client: 'you',
    argv: ['etcdctl', 'put', 'a', '1'],
    env: {},
    stdin: undefined,
    columns: 80,
  },
});

it('a long replay reports a late request in the feed as fully as an early one', async () => {
  const [early, late] = [5 * SECOND, 125 * SECOND];
  const spec = { ...newRunSpec(7, defaultRunOptions()), commands: [putAt(early), putAt(late)] };
  const { environment } = new TestTab(new FakeStorage());
  const past = CheckpointCache.begin(new ChunkPool());
  const run = await replayTo(late + SECOND, {
    environment,
    spec,
    past,
    known: undefined,
    isStale: () => false,
  });
  const factsAfter = (from: number): ReadonlySet<string> =>
    new Set(
      run?.recentFacts
        .filter(({ at }) => at >= from && at < from + SECOND)
        .map(({ fact }) => fact.type),
    );
  // More than the feed decodes in full between two frames.
  expect(run?.sim.traceBytes).toBeGreaterThan(256 * 1024);
  expect(factsAfter(early)).toContain('replicated');
  expect(factsAfter(late)).toEqual(factsAfter(early));
});
