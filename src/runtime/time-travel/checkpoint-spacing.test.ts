/** Checkpoints must be at most 5 virtual seconds apart, at any speed and under any load. */
import { describe, expect, it } from 'vitest';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { CheckpointSpacing } from '#runtime/time-travel/checkpoint-spacing.ts';
import { ChunkPool } from '#runtime/time-travel/chunk-pool.ts';
import { Session } from '#runtime/controller/session.ts';
import {
  CHECKPOINT_GAP_SOFT_MAX,
  CHECKPOINT_INTERVAL_MICROS,
  CheckpointCache,
} from '#runtime/time-travel/checkpoint-cache.ts';
import { playStep } from '#runtime/playback/step.ts';
import { FakeStorage, TestTab } from '#runtime/testing/test-tab.ts';
import type { PlaybackSpeed } from '#protocol/frame.ts';

const SECOND = 1_000_000;

interface Played {
  readonly session: Session;
  readonly tab: TestTab;
}

/**
 * Returns a tab that has played `seconds` of virtual time.
 * @param readingMicros wall time consumed by each clock read; lower values make slices longer
 */
async function played(
  seconds: number,
  pace: PlaybackSpeed,
  lines: readonly string[],
  readingMicros = 10,
): Promise<Played> {
  const tab = new TestTab(new FakeStorage(), { readingMicros });
  const session = new Session(tab.environment);
  await session.boot({ fragment: '', scope: '' }, () => undefined);
  for (const line of lines) {
    await session.withRun(async (run) => {
      run.catchUp();
      await run.terminals.execute('main', line);
      run.saveCommands();
    });
    await tab.passUntil(() => session.run !== undefined && session.run.played >= 0, SECOND);
  }
  session.playback.pace = pace;
  expect(
    await tab.passUntil(() => (session.run?.played ?? 0) >= seconds * SECOND, 600 * SECOND),
  ).toBe(true);
  return { session, tab };
}

/** Returns the gaps between the run's start, its checkpoints and the present, in virtual µs. */
function gapsOf({ run, travel }: Session): readonly number[] {
  const times = [0, ...travel.past.times, run?.played ?? 0];
  return times.slice(1).map((at, i) => at - (times[i] ?? 0));
}

const FASTEST: PlaybackSpeed = { type: 'fastest' };

describe('a new checkpoint', () => {
  const begun = { played: 5 * SECOND, sim: { traceBytes: 100_000 } };
  const after = (micros: number, bytes: number) => ({
    played: begun.played + micros,
    sim: { traceBytes: begun.sim.traceBytes + bytes },
  });
  const kept = (at: number) => ({
    at,
    view: at,
    checkpoint: { world: new Uint8Array(1), members: [] },
  });

  it('is due after the interval, or earlier under load if the time budget allows, but never immediately', () => {
    const past = CheckpointCache.begin(new ChunkPool());
    let wall = 0;
    const isDue = (micros: number, bytes: number, waited = 1_000_000) => {
      const spacing = new CheckpointSpacing(() => wall, begun, past);
      wall += waited;
      return spacing.isDue(after(micros, bytes), past);
    };
    expect(isDue(CHECKPOINT_INTERVAL_MICROS - 1, 1000)).toBe(false);
    expect(isDue(CHECKPOINT_INTERVAL_MICROS, 1000, 0)).toBe(true);
    expect(isDue(SECOND, 100_000)).toBe(true);
    expect(isDue(SECOND, 100_000, 0)).toBe(false);
    expect(isDue(1000, 10_000_000)).toBe(false);
  });

  it('comes early in a burst of large writes', () => {
    const spacing = new CheckpointSpacing(() => 0, begun, CheckpointCache.begin(new ChunkPool()));
    expect(spacing.isInBurst(after(1000, 1_000_000))).toBe(false);
    expect(spacing.isInBurst(after(1000, 10_000_000))).toBe(true);
  });

  it('is not due at or shortly before an existing one', () => {
    const past = CheckpointCache.begin(new ChunkPool());
    past.add(kept(begun.played));
    past.add(kept(begun.played + 4 * SECOND));
    let wall = 0;
    const spacing = new CheckpointSpacing(() => (wall += SECOND), begun, past);
    const isDue = (micros: number, bytes: number) => spacing.isDue(after(micros, bytes), past);
    expect(isDue(3_100_000, 1000)).toBe(false);
    expect(isDue(3_900_000, 100_000)).toBe(false);
    expect(isDue(4 * SECOND, 100_000)).toBe(false);
    // The interval now counts from the existing checkpoint.
    expect(isDue(6_900_000, 100_100)).toBe(false);
    expect(isDue(7 * SECOND, 100_100)).toBe(true);
  });

  it('is due if the next existing one is too far away', () => {
    const past = CheckpointCache.begin(new ChunkPool());
    past.add(kept(begun.played));
    past.add(kept(begun.played + 5_500_000));
    expect(new CheckpointSpacing(() => 0, begun, past).isDue(after(3 * SECOND, 1000), past)).toBe(
      true,
    );
  });
});

describe('checkpoints are at most 5 virtual seconds apart', () => {
  it('for an idle five-member cluster at the fastest speed, with slices longer than that', async () => {
    const { session } = await played(90, FASTEST, ['play new --nodes 5 --seed 7']);
    expect(session.run?.sim.core.slots).toHaveLength(5);
    expect(session.travel.past.times.length).toBeGreaterThan(18);
    expect(Math.max(...gapsOf(session))).toBeLessThanOrEqual(CHECKPOINT_GAP_SOFT_MAX);
  });

  it('at 20 puts per second, and each matches a replay', FULL_RUN_ONLY, async () => {
    const { session, tab } = await played(30, FASTEST, [
      'play new --nodes 5 --seed 7',
      'play traffic start --rate 20',
    ]);
    expect(Math.max(...gapsOf(session))).toBeLessThanOrEqual(CHECKPOINT_GAP_SOFT_MAX);
    const { run, travel } = session;
    if (run === undefined) throw new Error('no run');
    // Each checkpoint is compared with a replay from the previous one. A mismatch would produce a
    // notice.
    const reported: string[] = [];
    session.updates.onUpdate = (update) =>
      void reported.push(...update.notices.map(({ type }) => type));
    session.halt(run);
    for (const at of [0, ...travel.past.times].slice(0, -1)) {
      await session.turn(() => travel.look(run, at + SECOND, travel.startSeek()));
      expect(travel.viewedPast?.played).toBeGreaterThan(at);
      await tab.passUntil(() => false, SECOND);
    }
    expect(reported).toEqual([]);
  });

  it('at 1,000 puts per second on seven members', FULL_RUN_ONLY, async () => {
    const { session } = await played(
      8,
      FASTEST,
      ['play new --nodes 7 --seed 5', 'play traffic start --clients 10 --rate 1000'],
      30,
    );
    expect(session.travel.past.times.length).toBeGreaterThan(1);
    expect(Math.max(...gapsOf(session))).toBeLessThanOrEqual(CHECKPOINT_GAP_SOFT_MAX);
  });

  it('at 60x speed and during manual stepping', FULL_RUN_ONLY, async () => {
    const { session } = await played(30, { type: 'fixed', rate: 60 }, [
      'play new --nodes 5 --seed 7',
    ]);
    await session.withRun(async (run) => {
      session.halt(run);
      // An idle cluster never changes term, so this runs to the step's time limit.
      await playStep(run, 'term', session.loop.stops);
    });
    expect(session.run?.played).toBeGreaterThan(80 * SECOND);
    expect(Math.max(...gapsOf(session))).toBeLessThanOrEqual(CHECKPOINT_GAP_SOFT_MAX);
  });
});
