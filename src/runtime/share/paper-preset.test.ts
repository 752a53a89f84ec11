import { expect, it } from 'vitest';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';

import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const WAIT = 60_000_000;

it(
  'continues a run with the paper preset after a reload, and exports it',
  FULL_RUN_ONLY,
  async () => {
    const first = await new Page(new FakeStorage()).boot();
    await first.run('play new --paper --nodes 3 --seed 7');
    await first.run('play until leader; etcdctl put x fig; play run 20s', WAIT);
    const page = await first.reload();
    await page.run('play kill followers; play restart all; play run 500ms', WAIT);
    expect(page.frame.run.preset).toBe('paper');
    expect(page.frame.headline).toMatchObject({ type: 'leader', term: 1, commit: 2 });
    expect(page.frame.members.map(({ log }) => log.bootstrapTo)).toEqual([0, 0, 0]);
    await page.run('play script');
    expect(page.output()).toMatch(/^play new .* --paper --compatibility-level=\d+$/m);
    expect(await page.isReproducible()).toBe(true);
  },
);

it('opens a link to the preset without replacing the stored run', async () => {
  const own = await new Page(new FakeStorage()).boot();
  own.tab.close();
  const linked = await new Page(own.storage).boot('', 'paper');
  expect(linked.frame.run).toMatchObject({ preset: 'paper', nodes: 5, storage: 'memory' });
  await linked.run('play script');
  expect(linked.output()).toMatch(/^play new .* --paper --compatibility-level=\d+$/m);
  expect((await linked.revisit()).frame.run.preset).toBeUndefined();
});

it.each([
  ['--paper', true],
  ['--preset paper', false],
])('with %s, a refused vote leaves the timer ring running: %s', async (flags, keepsRunning) => {
  const page = await new Page(new FakeStorage()).boot();
  await page.controller.pause();
  await page.run(`play new ${flags} --nodes 3 --seed 7`);
  await page.run('play isolate 3; play timeout 1; play run 500ms', WAIT);
  await page.run('play kill 1; play heal; play run 300ms', WAIT);
  const before = page.frame.members[1]?.timer;
  expect(before).toBeDefined();
  await page.run('play timeout 3; play run 50ms; play timeout 3; play run 50ms', WAIT);
  const voter = page.frame.members[1];
  expect(voter?.term).toBeGreaterThan(1);
  expect(voter?.timer?.startedAt === before?.startedAt).toBe(keepsRunning);
});
