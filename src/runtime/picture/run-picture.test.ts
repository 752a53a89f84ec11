import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { assertDefined } from '#base/assert.ts';
import { lessonNameOfRun } from '#protocol/course/run-scene.ts';
import { pictureText } from '#protocol/lesson-picture.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';
import { ENGINE_VERSION } from '#sim/run/engine-version.ts';

const SECOND = 1_000_000;
const ON_THIRD = 'etcdctl --endpoints=127.0.0.1:2579';
const SPLIT = 'etcdctl put x fig; play run 200ms; play isolate etcd-3; etcdctl put x pear';

const shown = (page: Page) => assertDefined(page.stored?.illustration, 'a picture');
const pictureOf = (page: Page): string => pictureText(shown(page).picture);
const answersOf = (page: Page) =>
  shown(page).transcript.map(({ exact, member, output }) =>
    [exact?.request, member, ...output.map(({ text }) => text.trim())].join(' | '),
  );

async function play(page: Page, line: string): Promise<number> {
  await page.controller.play();
  await page.run(line, 120 * SECOND);
  await page.controller.pause();
  return page.frame.now;
}

async function demo(line: string, storage = new FakeStorage()): Promise<Page> {
  const page = await new Page(storage).boot();
  await page.controller.newRun({ nodes: 3, seed: 7 });
  await page.controller.setSpeed({ type: 'fixed', rate: 10 });
  await play(page, `play timeout etcd-1; play run 1s; ${line}`);
  return page;
}

async function opened(fragment: string | undefined): Promise<Page> {
  const page = await new Page(new FakeStorage()).boot(fragment);
  await page.controller.pause();
  return page;
}

async function present(page: Page, step = 0): Promise<void> {
  await page.controller.renameRun(assertDefined(page.address, 'a run').id, 'Demo');
  await page.controller.openLesson(lessonNameOfRun('Demo'), '', step);
}

describe('the automatic picture', () => {
  it.each([
    ['a failover', 'etcdctl put x 1; play kill etcd-3; play run 1s', 'log'],
    ['a read without a fault', 'etcdctl put x 1; etcdctl get x --consistency=s', 'log'],
    ['a read after a heal', `${SPLIT}; play heal; etcdctl get x`, 'log'],
    ['a stale read', `${SPLIT}; ${ON_THIRD} get x --consistency=s`, 'value x'],
    ['a stale prefix read', `${SPLIT}; ${ON_THIRD} get "" --prefix --consistency=s`, 'value x'],
    ['a lease', 'etcdctl lease grant 10', 'leases'],
    ['a watch', 'timeout 1 etcdctl watch x', 'watches'],
    ['a lock', 'etcdctl lock job echo done', 'locks'],
  ])('fits %s', async (_, line, picture) => {
    expect(pictureOf(await demo(line))).toBe(picture);
  });

  it('is the same after a rewind, a reload and a link', async () => {
    const storage = new FakeStorage();
    const page = await demo(`${SPLIT}; ${ON_THIRD} get x --consistency=s`, storage);
    const [end, before] = [page.frame.now, shown(page)];
    expect(answersOf(page).at(-1)).toBe('get x --consistency=s | etcd-3 | x\nfig');
    await page.controller.seek(SECOND / 2);
    expect([pictureOf(page), answersOf(page)]).toEqual(['value x', []]);
    expect(shown(page).hasRequests).toBe(true);
    await page.controller.seek(end);
    expect(shown(page)).toEqual(before);
    const linked = await opened((await page.controller.share()).fragment);
    await linked.controller.seek(end);
    expect(shown(linked)).toEqual(before);
    const reloaded = await page.reload();
    await reloaded.controller.pause();
    expect(shown(reloaded)).toEqual(before);
  });

  it('is ready when a lecture’s step starts, and stays until it ends', async () => {
    const page = await demo('etcdctl put x 1');
    await page.controller.bookmark(page.frame.now, 'before');
    await page.controller.bookmark(await play(page, 'play run 1s; etcdctl lease grant 5'), 'after');
    await present(page);
    expect(pictureOf(page)).toBe('log');
    await page.controller.nextStep(0);
    const seen = new Set<string>();
    await page.until(
      () => seen.add(pictureOf(page)) && page.lesson?.phase === 'standing',
      120 * SECOND,
    );
    expect([...seen]).toEqual(['leases']);
  });

  it('reads only the latest requests of a long run, because each new one chooses it again', async () => {
    const page = await opened(undefined);
    const { controller } = page;
    const start = (i: number, ...argv: readonly string[]) => ({
      at: SECOND + i,
      command: { type: 'start', process: `p${i}`, client: 'you', argv, env: {}, columns: 100 },
    });
    const puts = Array.from({ length: 500 }, (_, i) => start(i + 1, 'etcdctl', 'put', 'x', '1'));
    const commands = [start(0, 'etcdctl', 'watch', 'x'), ...puts];
    const run = { 'etcd-playground run': 1, engine: ENGINE_VERSION, seed: 7, options: {} };
    for (const [count, picture] of [
      [500, 'watches'],
      [501, 'log'],
    ] as const) {
      await controller.openRun(JSON.stringify({ ...run, commands: commands.slice(0, count) }));
      await controller.pause();
      expect(pictureOf(page)).toBe(picture);
    }
  });

  it('lists requests without their passwords', async () => {
    const page = await demo('etcdctl user add anna:secret');
    expect(answersOf(page)).toEqual(['user add anna | etcd-1 | User anna created']);
    expect(JSON.stringify(shown(page))).not.toContain('secret');
  });
});

describe('a chosen picture', () => {
  it('belongs to its bookmark, in a link and in a lecture', async () => {
    const page = await demo('etcdctl put x 1');
    const first = page.frame.now;
    await page.controller.bookmark(first, 'first');
    await page.controller.setPicture('value x, disks');
    await page.controller.bookmark(await play(page, 'play run 1s'), 'second');
    expect(pictureOf(page)).toBe('log');
    const linked = await opened((await page.controller.share()).fragment);
    await linked.controller.seek(first);
    expect(pictureOf(linked)).toBe('value x, disks');
    await present(page);
    expect(pictureOf(page)).toBe('value x, disks');
    await page.controller.nextStep(0);
    expect(pictureOf(page)).toBe('log');
  });

  it.each(['hologram', 'log, keys', 'value', ',', '__proto__'])(
    'is automatic if it is “%s”',
    async (picture) => {
      const page = await demo('etcdctl lease grant 5');
      await page.controller.bookmark(page.frame.now, 'first');
      await page.controller.editBookmark(1, { picture });
      expect([pictureOf(page), shown(page).isAutomatic]).toEqual(['leases', true]);
    },
  );
});

describe('a copy of an example', () => {
  const text = readFileSync('content/scenarios/two-candidates.play', 'utf8');
  const kept = { isAlwaysShown: true, picture: { details: ['votes'] } };

  it('keeps its picture in a what-if, and leaves the user’s run alone', async () => {
    const page = await demo('etcdctl put x 1');
    await page.controller.openLesson('two-candidates', text, 1);
    await page.controller.toggleDetour();
    expect(shown(page)).toMatchObject(kept);
    await page.controller.leaveLesson();
    expect([pictureOf(page), shown(page).isAlwaysShown]).toEqual(['log', false]);
  });

  it('keeps it in the playground, after a reload, in a link and in a file', async () => {
    const page = await new Page(new FakeStorage()).boot();
    await page.controller.openLesson('two-candidates', text, 1);
    await page.controller.keepLessonCluster();
    await play(page, 'etcdctl put x 1');
    const { fragment, file } = await page.controller.share();
    expect(shown(await opened(fragment))).toMatchObject(kept);
    const other = await opened(undefined);
    await other.controller.openRun(file);
    expect(shown(other)).toMatchObject(kept);
    const reloaded = await page.reload();
    await reloaded.controller.pause();
    expect(shown(reloaded)).toMatchObject(kept);
    await reloaded.controller.newRun({ nodes: 3 });
    expect(pictureOf(reloaded)).toBe('log');
  });
});
