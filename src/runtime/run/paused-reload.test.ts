import { expect, it } from 'vitest';

import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

it('shows a fault that was injected while paused after a reload', async () => {
  const page = await new Page(new FakeStorage()).boot();
  await page.until(() => page.leader !== undefined, 30_000_000);
  await page.tab.passExactly(500_000);
  await page.controller.pause();
  await page.controller.execute('main', 'play kill etcd-3');
  expect(page.frame.members[2]?.life).toBe('dead');
  const { frame } = await page.reload();
  expect([frame.playing, frame.members[2]?.life]).toEqual([false, 'dead']);
});
