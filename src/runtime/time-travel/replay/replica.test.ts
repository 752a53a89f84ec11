/** A replay that diverges from the original run must be detected. */
import { describe, expect, it } from 'vitest';
import { ChunkPool } from '#runtime/time-travel/chunk-pool.ts';
import { CheckpointCache } from '#runtime/time-travel/checkpoint-cache.ts';
import {
  verifyInterval,
  replayTo,
  type ReplayToOptions,
} from '#runtime/time-travel/replay/replica.ts';
import { TraceMarks } from '#runtime/time-travel/trace-marks.ts';
import { ETCD_KIND } from '#sim/hosts/etcd-members.ts';
import { SHELL } from '#runtime/terminal/shell.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import { defaultRunOptions } from '#sim/run/options.ts';
import { newRunSpec, type TimedCommand } from '#sim/commands/spec.ts';

const SECOND = 1_000_000;
const put = (at: number, value: string): TimedCommand => ({
  at,
  command: {
    type: 'start',
    process: `p${at}`,
    client: 'you',
    argv: ['etcdctl', 'put', 'a', value],
    env: {},
    stdin: undefined,
    columns: 0,
  },
});
const ENVIRONMENT = {
  now: () => 0,
  after: () => () => undefined,
  programs: PROGRAMS,
  shell: () => SHELL,
  memberKind: ETCD_KIND,
};

/** Creates an 18 s run with checkpoints, and collects the mismatches that its replays report. */
async function played() {
  const reported: string[] = [];
  const past = CheckpointCache.begin(new ChunkPool());
  const replay: ReplayToOptions = {
    environment: ENVIRONMENT,
    spec: {
      ...newRunSpec(4, defaultRunOptions()),
      commands: [put(4 * SECOND, '1'), put(10 * SECOND, '2')],
    },
    past,
    known: undefined,
    isStale: () => false,
    onDiffers: (detail) => reported.push(detail),
  };
  // Record trace marks along the way, as the live run does.
  const half = await replayTo(3 * SECOND, replay);
  if (half !== undefined) past.marks.note(half.played, () => half.sim.traceHash().hash);
  const marked = await replayTo(11 * SECOND, { ...replay, known: half });
  if (marked !== undefined) past.marks.note(marked.played, () => marked.sim.traceHash().hash);
  await replayTo(18 * SECOND, { ...replay, known: marked });
  return { replay, past, reported };
}
const other = (replay: ReplayToOptions): ReplayToOptions => ({
  ...replay,
  spec: { ...replay.spec, commands: [put(4 * SECOND, '1'), put(10 * SECOND, '3')] },
});

describe('a replay', () => {
  it('reports no mismatch for the original run', async () => {
    const { replay, past, reported } = await played();
    expect(past.times.length).toBeGreaterThanOrEqual(2);
    const gap = past.takeUnverified(past.times[0] ?? 0);
    expect(gap).toEqual({ from: past.times[0], to: past.times[1] });
    if (gap !== undefined) await verifyInterval(gap, replay);
    await replayTo(13 * SECOND, replay);
    await replayTo(7 * SECOND, replay);
    expect(reported).toEqual([]);
    expect(past.takeUnverified(past.times[0] ?? 0)).toBeUndefined();
  });

  it('reports a hash mismatch at a trace mark', async () => {
    const { replay, past, reported } = await played();
    const mark = past.marks.after(10 * SECOND);
    // There is no checkpoint between the put and the mark.
    await replayTo(mark?.at ?? 0, other(replay));
    expect(reported).toEqual([expect.stringContaining(`replay to ${mark?.at} µs`)]);
  });

  it('reports members whose state differs from the next checkpoint', async () => {
    const { replay, past, reported } = await played();
    const gap = past.takeUnverified(past.times.findLast((time) => time < 10 * SECOND) ?? 0);
    if (gap !== undefined) await verifyInterval(gap, other(replay));
    expect(reported.filter((detail) => detail.endsWith('differs from the recording'))).toHaveLength(
      3,
    );
  });
});

describe('TraceMarks', () => {
  it('spaces marks by an interval, forks with the branch and thins the older half when full', () => {
    const marks = new TraceMarks();
    for (let at = 0; at < 20_000 * SECOND; at += SECOND / 10) marks.note(at, () => `${at}`);
    const all: number[] = [];
    for (let mark = marks.after(-1); mark !== undefined; mark = marks.after(mark.at))
      all.push(mark.at);
    expect(all.length).toBeLessThanOrEqual(4096);
    expect(all[0]).toBe(0);
    expect((all.at(-1) ?? 0) - (all.at(-2) ?? 0)).toBe(300_000);
    expect(marks.fork(SECOND).after(SECOND)).toBeUndefined();
    marks.note(5, () => 'earlier than the last');
    expect(marks.after(4)?.hash).not.toBe('earlier than the last');
  });

  it('reports a mark whose hash differs or whose step is skipped', () => {
    const marks = new TraceMarks([{ at: SECOND, hash: 'a' }]);
    expect(marks.missed(-1, SECOND - 1, () => 'b')).toBeUndefined();
    expect(marks.missed(5, SECOND, () => 'a')).toBeUndefined();
    expect(marks.missed(5, SECOND, () => 'b')?.at).toBe(SECOND);
    expect(marks.missed(5, SECOND + 1, () => 'a')?.at).toBe(SECOND);
    expect(marks.missed(SECOND, SECOND + 1, () => 'b')).toBeUndefined();
  });
});
