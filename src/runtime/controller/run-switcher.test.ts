import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const SECOND = 1_000_000;
const LINKS = new URL('../../../e2e/released/version-1/scenarios.links.json', import.meta.url);
// A checked-in fixture of released links.
const SCENARIO_LINKS = JSON.parse(readFileSync(LINKS, 'utf8')) as Readonly<Record<string, string>>;

/** Returns a paused cluster that contains the key `mine`. */
async function withKey(storage = new FakeStorage()): Promise<Page> {
  const page = await new Page(storage).boot();
  await page.until(() => page.leader !== undefined, 8 * SECOND);
  await page.run('etcdctl put mine 1');
  await page.controller.pause();
  return page;
}

const mine = async (page: Page): Promise<readonly string[]> =>
  (await page.keys('etcd-1')).map(({ key }) => key);

describe('replacing the cluster', () => {
  it.each([
    ['a new cluster', (page: Page) => page.controller.newRun({ nodes: 5, seed: 11 })],
    ['play new', (page: Page) => page.controller.execute('main', 'play new --nodes 1 --seed 12')],
    [
      'play load',
      (page: Page) =>
        page.controller.execute(
          'main',
          "printf 'play new --nodes 1 --seed 4\\nplay run 3s' > /tmp/a; play load /tmp/a",
        ),
    ],
    [
      'a scenario',
      async (page: Page) => {
        await page.controller.openRun(SCENARIO_LINKS['two-leaders'] ?? '');
      },
    ],
  ])('can be undone like a command: %s', async (way, replace) => {
    const page = await withKey();
    const { now, run, members } = page.frame;
    await replace(page);
    await page.until(() => page.frame.run.seed !== run.seed, 5 * SECOND);
    expect(page.notices.at(-1)).toMatchObject({ type: 'replaced', back: false });
    await page.controller.undo();
    expect(page.frame).toMatchObject({ playing: false, run: { seed: run.seed } });
    // Writing the file is a command, which takes the next microsecond.
    expect(page.frame.now).toBe(way === 'play load' ? now + 1 : now);
    expect(page.frame.members.map(({ name, term, life }) => [name, term, life])).toEqual(
      members.map(({ name, term, life }) => [name, term, life]),
    );
    expect(await mine(page)).toEqual(['mine']);
    // The restored run continues without branching and is reproducible from its commands.
    await page.controller.play();
    await page.run('etcdctl put more 2');
    expect(page.notices.some(({ type }) => type === 'branched')).toBe(false);
    expect(await mine(page)).toEqual(['mine', 'more']);
    expect(await page.isReproducible()).toBe(true);
  });

  it('is undone only after the commands run since', async () => {
    const page = await withKey();
    const { seed } = page.frame.run;
    await page.controller.newRun({ seed: 13 });
    await page.until(() => page.leader !== undefined, 8 * SECOND);
    await page.run('etcdctl put other 1');
    await page.controller.undo();
    expect(page.notices.at(-1)).toMatchObject({ type: 'undone', line: 'etcdctl put other 1' });
    expect(page.frame.run.seed).not.toBe(seed);
    await page.controller.undo();
    expect(page.frame.run.seed).toBe(seed);
  });

  it('can switch between replaced runs, and a restored run survives a reload', async () => {
    const page = await withKey();
    const { seed } = page.frame.run;
    await page.controller.newRun({ seed: 13 });
    await page.until(() => page.leader !== undefined, 8 * SECOND);
    await page.run('etcdctl put other 1');
    await page.controller.pause();
    await page.controller.newRun({ seed: 14 });
    await page.controller.undo();
    expect(await mine(page)).toEqual(['other']);
    const notice = page.notices.at(-1);
    if (notice?.type !== 'replaced') throw new Error('no way back was told');
    await page.controller.openSavedRun(notice.left);
    expect(page.frame.run.seed).toBe(14);
    await page.controller.undo();
    await page.controller.undo(); // Undo the put.
    await page.controller.undo(); // Undo the new cluster.
    expect(page.frame.run.seed).toBe(seed);
    const again = await page.reload();
    expect(again.notices.map(({ type }) => type)).toEqual(['restored']);
    expect(again.frame.run.seed).toBe(seed);
    expect(await mine(again)).toEqual(['mine']);
  });
});
