/** Tests checkpoint eviction in long runs and the notice that reports it. */
import { describe, expect, it } from 'vitest';
import {
  CHECKPOINT_COUNT_MAX,
  CHECKPOINT_INTERVAL_MICROS,
} from '#runtime/time-travel/checkpoint-cache.ts';
import { FakeStorage, TestTab } from '#runtime/testing/test-tab.ts';
import { TimeTravel } from '#runtime/time-travel/time-travel.ts';
import type { StoredCheckpoint } from '#runtime/run/stored-run.ts';

const NOTHING = { branches: undefined, checkpoint: undefined, origin: undefined };

const tiny = (at: number): StoredCheckpoint => ({
  at,
  view: at,
  checkpoint: { world: Uint8Array.of(at % 251), members: [] },
});

function longRun(known: Parameters<TimeTravel['begin']>[0], count: number): TimeTravel {
  const travel = new TimeTravel(new TestTab(new FakeStorage()).environment, () => undefined);
  travel.begin(known);
  for (let i = 1; i <= count; i++) travel.past.add(tiny(i * CHECKPOINT_INTERVAL_MICROS));
  return travel;
}

describe('a long run', () => {
  it('keeps its start reachable for a virtual hour, with no notice', () => {
    const travel = longRun(NOTHING, 3_600_000_000 / CHECKPOINT_INTERVAL_MICROS);
    expect(travel.past.floor).toBe(0);
    expect(travel.takeEvictionNotice()).toBeUndefined();
  });

  it('reports the earliest reachable time once after its start is evicted', () => {
    const travel = longRun(NOTHING, 7_200_000_000 / CHECKPOINT_INTERVAL_MICROS);
    expect(travel.past.times.length).toBeLessThanOrEqual(CHECKPOINT_COUNT_MAX);
    expect(travel.past.floor).toBeGreaterThan(0);
    expect(travel.takeEvictionNotice()).toEqual({
      type: 'past-forgotten',
      since: travel.past.floor,
    });
    expect(travel.takeEvictionNotice()).toBeUndefined();
  });

  it('reports nothing if it started from existing disks', () => {
    const travel = longRun({ ...NOTHING, origin: tiny(7) }, 10);
    expect(travel.past.floor).toBe(7);
    expect(travel.takeEvictionNotice()).toBeUndefined();
  });
});
