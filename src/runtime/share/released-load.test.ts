import { readFileSync } from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';
import { assert } from '#base/assert.ts';
import { RunStore } from '#runtime/run/store.ts';
import { parseSharedRun } from '#runtime/share/parse-run.ts';
import { unpack } from '#runtime/testing/packed-files.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';
import { verifyIntervals } from '#runtime/testing/verify-intervals.ts';
import { CheckpointCache } from '#runtime/time-travel/checkpoint-cache.ts';
import { ChunkPool } from '#runtime/time-travel/chunk-pool.ts';
import { replicaAt } from '#runtime/time-travel/replay/replica.ts';

const FOLDER = new URL('../../../e2e/released/version-load-1/', import.meta.url);
const HEAD = {
  at: 2_740_014,
  trace: '1595d45685a0f9745446a50b08eb5eaa86c470eee36eefbf94a4fc43b59bf7f5',
};

const read = (suffix: string): Buffer => readFileSync(new URL(`load.${suffix}`, FOLDER));
const storage = (): FakeStorage => new FakeStorage(unpack(read('storage')));

it.each([
  { form: 'stored run', suffix: 'storage' },
  { form: 'run file', suffix: 'run.json' },
  { form: 'link', suffix: 'link.txt' },
])('continues the load and the request of a released $form', async ({ suffix }) => {
  const isStored = suffix === 'storage';
  const page = new Page(isStored ? storage() : new FakeStorage());
  onTestFinished(() => page.tab.close());
  await page.boot(isStored ? '' : read(suffix).toString());
  await page.controller.seek(HEAD.at);
  expect(parseSharedRun((await page.controller.share()).file)).toMatchObject({
    run: { head: HEAD },
  });

  await page.controller.setSpeed({ type: 'fixed', rate: 10 });
  await page.controller.play();
  await page.run('sleep 3');
  const answered = { code: 0, stdout: 'price\n10\n' };
  expect(page.frame.requests?.list).toMatchObject([answered, answered]);
  expect(await page.controller.data({ type: 'traffic' })).toMatchObject({
    errors: expect.arrayContaining([
      expect.objectContaining({ message: 'etcdserver: permission denied' }),
    ]),
  });
  expect(await page.isReproducible()).toBe(true);
  expect(page.notices.filter(({ type }) => type !== 'restored')).toEqual([]);
});

it('verifies a released checkpoint in which starting members hold requests', async () => {
  const stored = await new RunStore(storage(), () => undefined).load();
  assert(stored.type === 'run' && stored.run.newest !== undefined, 'a stored checkpoint');
  const { tab } = new Page(new FakeStorage());
  const past = CheckpointCache.begin(new ChunkPool());
  past.add(stored.run.newest);
  const run = await replicaAt(tab.environment, stored.run.spec, undefined);
  expect(await verifyIntervals(run, past)).toEqual([]);
});
