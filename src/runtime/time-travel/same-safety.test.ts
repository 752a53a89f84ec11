/** The Safety panel depends only on the run and the time, not on how the page got there. */
import { describe, expect, it } from 'vitest';
import { FULL_RUN_ONLY, sampleEvery } from '#base/testing/sampling.ts';
import { sealCheckpoint, unsealCheckpoint } from '#runtime/run/checksummed.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';
import { assertDefined } from '#base/assert.ts';
import { isPlainRecord } from '#base/serializable.ts';
import { OPERATIONS_MAX } from '#protocol/explain/operations.ts';

const SECOND = 1_000_000;

async function panelOf(page: Page) {
  const { now, safety } = page.frame;
  return { now, safety, history: await page.controller.operations({ from: 0, to: now }) };
}

/** Runs the lines in a new cluster, then pauses at a whole microsecond. */
async function after(...lines: readonly string[]): Promise<Page> {
  const page = await new Page(new FakeStorage()).boot();
  await page.run('play new --nodes 3 --seed 7 --enable-v2');
  await page.controller.setSpeed({ type: 'fixed', rate: 10 });
  for (const line of ['play until leader', ...lines]) await page.run(line, 30 * SECOND);
  await page.controller.step('event');
  await page.until(() => !page.frame.playing, SECOND);
  return page;
}

async function seek(page: Page, at: number): Promise<Page> {
  let isDone = false;
  void page.controller.seek(at).then(() => (isDone = true));
  await page.until(() => isDone && page.frame.now === at, 30 * SECOND);
  return page;
}

const violated = ({ frame }: Page): readonly string[] =>
  frame.safety.flatMap((view) => (view.state === 'violated' ? [view.property] : []));

const RUNS = [
  {
    name: 'writes before the last checkpoint',
    lines: ['etcdctl put a 1; etcdctl put b 2; etcdctl put c 3; sleep 12'],
    requests: 3,
  },
  {
    name: 'requests, watches and leases that span checkpoints',
    lines: [
      'etcdctl watch "" --prefix > /dev/null &',
      'play traffic start --clients 2 --rate 10 --keys 5 --mix put:40,get:30,txn:10,del:5,watch:5,lease:10',
      'sleep 2; curl -X PUT http://127.0.0.1:2379/v2/keys/a -d value=1; play kill leader; sleep 4; play restart all; sleep 2',
    ],
    requests: OPERATIONS_MAX,
  },
  {
    name: 'a violation whose evidence is older than the last checkpoint',
    lines: [
      'etcdctl put a 1; etcdctl put a 2; sleep 7',
      'play kill all; play wipe all; sleep 4; play restart all; play until leader; etcdctl put a 3',
    ],
    requests: 3,
    broken: 'linearizability',
  },
];

describe.each(sampleEvery(3, RUNS))('a run with $name', ({ lines, requests, broken }) => {
  it(
    'shows the same panel live, after a reload, from a link, from a file, after rewinding and on a branch',
    FULL_RUN_ONLY,
    async () => {
      const page = await after(...lines);
      const live = await panelOf(page);
      expect(live.history).toMatchObject({ since: 0, operations: { length: requests } });
      expect(violated(page)).toEqual(broken === undefined ? [] : expect.arrayContaining([broken]));

      const reloaded = await new Page(page.storage.copy()).boot();
      expect(await panelOf(reloaded)).toEqual(live);
      expect(reloaded.timeline).toEqual(page.timeline);

      const { fragment, file } = await page.controller.share();
      for (const given of [fragment, file])
        expect(
          await panelOf(await seek(await new Page(new FakeStorage()).boot(given), live.now)),
        ).toEqual(live);

      await page.controller.play();
      await page.run('sleep 4');
      expect(await panelOf(await seek(page, live.now))).toEqual(live);

      await seek(page, live.now - 5 * SECOND);
      await page.controller.play();
      await page.until(() => page.frame.now > live.now + SECOND, 30 * SECOND);
      await page.controller.execute('second', 'etcdctl put branch 1');
      await page.until(() => page.branches?.length === 2, SECOND);
      expect(await panelOf(await seek(page, live.now))).toEqual(live);
    },
  );
});

it('a checkpoint without checker state keeps its verdicts and reports when recording started', async () => {
  const page = await after('etcdctl put a 1; sleep 12');
  const { records } = page.records;
  const stored = unsealCheckpoint(
    assertDefined(records.get('checkpoint'), 'a checkpoint'),
    'checkpoint',
  );
  const view = isPlainRecord(stored.view) ? { ...stored.view, safetyMemory: undefined } : undefined;
  records.set('checkpoint', sealCheckpoint({ ...stored, view }));
  const { safety, history } = await panelOf(await page.reload());
  expect(history).toEqual({ since: stored.at, operations: [] });
  expect(safety.find(({ property }) => property === 'linearizability')).toMatchObject({
    state: 'holds',
    checks: 1,
  });
});
