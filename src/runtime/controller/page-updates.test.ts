import { afterEach, expect, it, vi } from 'vitest';
import type { Update } from '#protocol/controller.ts';
import { createController } from '#runtime/controller.ts';
import type { PageUpdates } from '#runtime/controller/page-updates.ts';
import { Session } from '#runtime/controller/session.ts';
import { Terminals } from '#runtime/terminal/terminals.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage, TestTab } from '#runtime/testing/test-tab.ts';

const SECOND = 1_000_000;
const fail = (): never => {
  throw new Error('no update');
};

afterEach(() => vi.restoreAllMocks());

it('tells the page that time has stopped if one update of a playing run fails', async () => {
  const page = await new Page(new FakeStorage()).boot();
  vi.spyOn(Terminals.prototype, 'take').mockImplementationOnce(fail);
  await page.until(() => !page.frame.playing, SECOND);
  expect(page.notices).toMatchObject([{ type: 'engine-failed' }]);
});

it('reports the engine as lost if no update can be built any more', async () => {
  const [tab, onLost] = [new TestTab(new FakeStorage(), {}), vi.fn<(error: unknown) => void>()];
  const controller = createController(tab.environment, onLost);
  await controller.boot({ fragment: '', scope: '' }, () => undefined);
  vi.spyOn(Terminals.prototype, 'take').mockImplementation(fail);
  await tab.passUntil(() => onLost.mock.calls.length > 0, SECOND);
  expect(onLost).toHaveBeenCalledExactlyOnceWith(new Error('no update'));
});

it.each<[string, (updates: PageUpdates) => void, object]>([
  ['a lesson', (updates) => (updates.lesson = undefined), { lesson: 'none' }],
  ['a takeover', (updates) => (updates.takeover = undefined), { takeover: 'none' }],
  ['an experiment', (updates) => (updates.experiment = '7'), { experiment: '7' }],
  ['a notice', (updates) => updates.tell({ type: 'storage-full' }), { notices: [{}] }],
  ['a view', (updates) => updates.opened({ at: '1' }), { opened: { at: '1' } }],
  ['a jump', (updates) => updates.resetView(), { feedReset: true }],
  ['the branches', (updates) => updates.branchesChanged(), { branches: [{}] }],
  ['the timeline', (updates) => updates.timelineChanged(), { timeline: {} }],
])('sends %s to a paused page without another action', async (_, change, expected) => {
  const [tab, onUpdate] = [new TestTab(new FakeStorage()), vi.fn<(update: Update) => void>()];
  const session = new Session(tab.environment);
  await session.boot({ fragment: '', scope: '' }, onUpdate);
  await session.withRun((run) => session.halt(run));
  await tab.passExactly(SECOND / 10);
  onUpdate.mockClear();
  change(session.updates);
  await tab.passExactly(SECOND / 10);
  expect(onUpdate.mock.calls).toMatchObject([[expected]]);
});

it('shows output that follows a sleep before the next step runs', async () => {
  const page = await new Page(new FakeStorage()).boot();
  await page.run('play until leader');
  await page.run('play run 230ms');
  await page.controller.setSpeed({ type: 'fixed', rate: 1 / 1000 });
  await page.tab.passExactly(SECOND / 10);
  expect(await page.run('sleep 0.0001; echo done')).toBeLessThan(SECOND / 2);
});

it('sends nothing to a paused page', async () => {
  const page = await new Page(new FakeStorage()).boot();
  await page.run('etcdctl put a 1');
  await page.controller.pause();
  await page.tab.passExactly(SECOND);
  const { frames } = page;
  await page.tab.passExactly(10 * SECOND);
  expect(page.frames).toBe(frames);
});
