/** After a reload, checkpoints are rebuilt in the background without delaying seeks. */
import { beforeAll, describe, expect, it } from 'vitest';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { Session } from '#runtime/controller/session.ts';
import { CHECKPOINT_GAP_SOFT_MAX } from '#runtime/time-travel/checkpoint-cache.ts';
import { FakeStorage, TestTab } from '#runtime/testing/test-tab.ts';

const SECOND = 1_000_000;

interface Tab {
  readonly session: Session;
  readonly tab: TestTab;
  readonly reported: string[];
}

async function open(storage: FakeStorage): Promise<Tab> {
  const tab = new TestTab(storage, { readingMicros: 10 });
  const session = new Session(tab.environment);
  const reported: string[] = [];
  await session.boot(
    { fragment: '', scope: '' },
    (update) => void reported.push(...update.notices.map(({ type }) => type)),
  );
  return { session, tab, reported };
}

/** Storage from a paused tab after 40 virtual seconds under load. */
const left = new FakeStorage();

beforeAll(async () => {
  const { session, tab } = await open(left);
  await session.withRun(async (run) => {
    run.catchUp();
    await run.terminals.execute('main', 'play traffic start --rate 20');
    run.saveCommands();
  });
  session.playback.pace = { type: 'fastest' };
  expect(await tab.passUntil(() => (session.run?.played ?? 0) >= 40 * SECOND, 600 * SECOND)).toBe(
    true,
  );
  await session.withRun((run) => {
    session.halt(run);
    return Promise.resolve();
  });
  tab.close();
});

const reopened = (): Promise<Tab> => open(left.copy());

function gapsOf({ run, travel }: Session): readonly number[] {
  const times = [0, ...travel.past.times, run?.played ?? 0];
  return times.slice(1).map((at, i) => at - (times[i] ?? 0));
}

describe('checkpoint backfill after a reload', FULL_RUN_ONLY, () => {
  it('starts with one checkpoint and rebuilds the rest while idle', async () => {
    const { session, tab, reported } = await reopened();
    expect(session.travel.past.times).toHaveLength(1);
    expect(Math.max(...gapsOf(session))).toBeGreaterThan(30 * SECOND);
    expect(
      await tab.passUntil(
        () => Math.max(...gapsOf(session)) <= CHECKPOINT_GAP_SOFT_MAX,
        600 * SECOND,
      ),
    ).toBe(true);
    // The initial replay continues to the stored checkpoint, and its last interval is verified
    // against it.
    const { run, travel } = session;
    if (run === undefined) throw new Error('no run');
    const [before = 0] = travel.past.times.slice(-2);
    await session.turn(() => travel.look(run, before + 1000, travel.startSeek()));
    await tab.passUntil(() => false, 2 * SECOND);
    expect(reported).toEqual(['restored']);
  });

  it('yields to a seek and then resumes where it stopped', async () => {
    const { session, tab } = await reopened();
    const { run, travel } = session;
    if (run === undefined) throw new Error('no run');
    expect(await tab.passUntil(() => travel.past.times.length > 4, 600 * SECOND)).toBe(true);
    const before = [...travel.past.times];
    expect(Math.max(...gapsOf(session))).toBeGreaterThan(CHECKPOINT_GAP_SOFT_MAX);
    await session.turn(() => travel.look(run, 2 * SECOND, travel.startSeek()));
    expect(travel.viewedPast?.playhead).toBe(2 * SECOND);
    expect(
      await tab.passUntil(
        () => Math.max(...gapsOf(session)) <= CHECKPOINT_GAP_SOFT_MAX,
        600 * SECOND,
      ),
    ).toBe(true);
    expect(travel.past.times).toEqual(expect.arrayContaining(before));
    expect(travel.viewedPast?.playhead).toBe(2 * SECOND);
  });

  it('stops when a new branch starts before it finishes', async () => {
    const { session, tab } = await reopened();
    const { run, travel } = session;
    if (run === undefined) throw new Error('no run');
    await session.turn(() => travel.look(run, 2 * SECOND, travel.startSeek()));
    await session.withRun(async (present) => {
      await present.terminals.execute('main', 'play kill etcd-1');
      present.saveCommands();
    });
    const branch = session.run;
    if (branch === undefined) throw new Error('no run');
    expect(travel.view(branch)).toHaveLength(2);
    expect(branch.played).toBeLessThan(5 * SECOND);
    await tab.passUntil(() => false, 20 * SECOND);
    for (const at of session.travel.past.times) expect(at).toBeLessThanOrEqual(branch.played);
  });
});
