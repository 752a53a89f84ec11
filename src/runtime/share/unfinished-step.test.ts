/** Shares runs whose head is the microsecond of a command, or of several events. */

import { expect, it } from 'vitest';

import { utf8 } from '#base/bytes.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const SECOND = 1_000_000;

async function pageWithLeader(flags: string): Promise<Page> {
  const page = await new Page(new FakeStorage()).boot();
  await page.run(`play new --seed 1 ${flags}`);
  await page.until(() => page.leader !== undefined, 60 * SECOND);
  return page;
}

it('replays to the shared hash right after a command', async () => {
  const page = await pageWithLeader('');
  await page.controller.execute('main', 'play kill leader');
  await page.controller.pause();
  expect(await page.isReproducible()).toBe(true);
  const { file } = await page.controller.share();
  expect(page.leader).toBeUndefined();
  const other = await new Page(new FakeStorage()).boot();
  await other.controller.openFile('run.json', utf8(file), 'main');
  await other.controller.play();
  await other.until(() => other.frame.members.some(({ life }) => life === 'dead'), 60 * SECOND);
  expect(other.notices.map(({ type }) => type)).not.toContain('trace-compared');
});

it('replays to the shared hash when stepping without disk latency', async () => {
  const page = await pageWithLeader('--disk-latency 0ms');
  await page.controller.pause();
  await page.controller.execute('main', 'etcdctl put a b');
  for (let step = 1; step <= 4; step++) {
    await page.controller.step('event');
    expect(await page.isReproducible(), `step ${step}`).toBe(true);
  }
});
