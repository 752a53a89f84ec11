import { describe, expect, it } from 'vitest';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const SECOND = 1_000_000;
const LESSON = `lesson: Keys
play new --nodes 3 --seed 7 --preset paper
play timeout etcd-1
play until "leader = etcd-1" --within 10s
see: A client writes a key.
picture: cluster
play run 200ms
etcdctl put taught 1
play run 100ms
see: A member crashes.
play kill etcd-3
play run 100ms`;

const keysOf = async (page: Page): Promise<readonly string[]> =>
  (await page.keys('etcd-1')).map(({ key }) => key);

async function inLesson(): Promise<Page> {
  const page = await new Page(new FakeStorage()).boot();
  await page.controller.newRun({ nodes: 1, seed: 21 });
  expect(await page.controller.openLesson('', LESSON, 0)).toEqual({ type: 'ok' });
  return page;
}

describe('a detour', () => {
  it.each(['playing', 'rewound'])('leaves out the future of a step that is %s', async (phase) => {
    const page = await inLesson();
    if (phase === 'rewound') {
      const at = page.frame.now + 1000;
      await page.controller.skipStep();
      await page.controller.controlAnimation({ type: 'seek', at });
    }
    const [{ lesson }, { now, playing }] = [page, page.frame];
    await page.controller.toggleDetour();
    expect(page.frame).toMatchObject({ now, playing: false });
    await page.controller.play();
    await page.run('etcdctl put asked 1; play run 1s');
    expect(await keysOf(page)).toEqual(['asked']);
    await page.controller.toggleDetour();
    expect(page.lesson).toEqual(lesson);
    expect(page.frame).toMatchObject({ now, playing });
    if (!playing) await page.controller.controlAnimation({ type: 'toggle' });
    await page.until(() => !page.frame.playing, 120 * SECOND);
    expect(page.lesson?.phase).toBe('standing');
    expect(await keysOf(page)).toEqual(['taught']);
  });

  it("returns to the start of a step without running the step's first command", async () => {
    const page = await inLesson();
    await page.controller.goToStep(1);
    await page.controller.toggleDetour();
    await page.controller.toggleDetour();
    expect(page.frame.members[2]?.life).toBe('up');
    await page.controller.skipStep();
    expect(page.frame.members[2]?.life).toBe('dead');
  });

  it('survives an undo and a new cluster, and leaves the saved cluster alone', async () => {
    const page = await inLesson();
    await page.controller.toggleDetour();
    await page.controller.undo();
    await page.controller.newRun({ nodes: 5 });
    expect(page.lesson?.isSuspended).toBe(true);
    await page.controller.leaveLesson();
    expect(page.lesson).toBeUndefined();
    expect(page.frame.run).toMatchObject({ seed: 21, storage: 'browser' });
  });
});
