import { expect, it } from 'vitest';
import { memberView } from '#runtime/frame/member-view.ts';
import { LiveRunFixture } from '#runtime/testing/live-run-fixture.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const MINUTE = 60_000_000;

it("updates a candidate's tally when a vote arrives that does not win the election", async () => {
  const page = await new Page(new FakeStorage()).boot();
  for (const line of [
    'play new --nodes 5 --seed 7',
    "play link etcd-1 '<>' etcd-2 --latency 50ms",
    'play kill etcd-3; play kill etcd-4; play kill etcd-5; play timeout etcd-1; sleep 0.15',
  ])
    await page.run(line, MINUTE);
  const granted = page.frame.members[0]?.votes.filter(({ vote }) => vote === 'granted');
  expect(granted?.map(({ name }) => name).toSorted()).toEqual(['etcd-1', 'etcd-2']);
});

const SLOW = 'disk etcd-1 --latency 500ms';

// The numbers are the last index and the commit index. Both are 8 before the two puts. With a slow
// disk, the member learns that 10 is committed before it has saved that entry.
it.each([
  ['disk etcd-1 --full', 'heal', 8, 8],
  ['disk etcd-1 --fail-fsync', 'heal', 9, 8],
  ['kill etcd-1 --at raftBeforeSave', 'heal', 8, 8],
  ['kill etcd-1 --at walBeforeSync', 'heal', 9, 8],
  ['kill etcd-1 --at raftAfterSave', 'heal', 9, 8],
  ['disk etcd-1 --tear 0; play kill etcd-1 --at walBeforeSync --power-loss', 'heal', 8, 8],
  [SLOW, 'kill etcd-1', 9, 9],
  [SLOW, 'crash etcd-1', 9, 9],
  [`${SLOW} --tear 0`, 'kill etcd-1 --power-loss', 8, 8],
  [`${SLOW} --tear 4000`, 'kill etcd-1 --power-loss', 9, 9],
])(
  'shows the log that a restart recovers after %s, two puts and %s',
  async (before, after, last, commit) => {
    const lab = new LiveRunFixture(7);
    const { run } = lab;
    const view = () =>
      memberView(
        lab.slot('etcd-1'),
        run.sim.core.slots,
        run.actorNames,
        run.sim.options,
        run.details.get(1),
      );
    const logAfter = async (line: string) => {
      await lab.type(line);
      await lab.pass(50_000);
      await run.refreshDetails();
      const { lastIndex, log } = view();
      return {
        lastIndex,
        cells: log.cells.map(({ index, term, label, stable }) => [index, term, label, stable]),
      };
    };
    const put = `etcdctl --endpoints=${lab.slot(await lab.untilLeader()).config.clientUrls.join()} put`;
    await lab.pass(400_000);
    await logAfter(`play ${before}`);
    await logAfter(`${put} a 1`);
    await logAfter(`${put} b 2`);
    const stopped = await logAfter(`play ${after}`);
    expect(lab.slot('etcd-1').life).not.toBe('up');
    expect(stopped.lastIndex).toBe(last);
    expect(view().commit).toBe(commit);
    expect(await logAfter('play heal --all')).toEqual(stopped);
    expect(await logAfter('play isolate etcd-1; play restart etcd-1')).toEqual(stopped);
    expect(lab.slot('etcd-1').life).toBe('up');
  },
);
