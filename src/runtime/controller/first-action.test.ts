import { expect, it } from 'vitest';
import type { BranchView } from '#protocol/controller.ts';
import { createController } from '#runtime/controller.ts';
import { FakeStorage, TestTab } from '#runtime/testing/test-tab.ts';

it('names each branch after the first action that sets it apart', async () => {
  const tab = new TestTab(new FakeStorage());
  const controller = createController(tab.environment);
  let branches: readonly BranchView[] = [];
  let now = 0;
  await controller.boot({ fragment: '', scope: '' }, (update) => {
    branches = update.branches ?? branches;
    ({ now } = update.frame);
  });
  expect(await tab.passUntil(() => now > 0, 30_000_000)).toBe(true);
  await controller.pause();
  const after = async (act: Promise<unknown>) => {
    await act;
    await tab.passExactly(100_000);
    return branches.map(({ firstAction }) => firstAction);
  };
  const run = (line: string) => after(controller.execute('page', line));

  await run('play freeze etcd-3');
  expect(await run('play kill etcd-1')).toEqual([undefined]);
  expect(await after(controller.undo())).toEqual(['play kill etcd-1', undefined]);
  expect(await run('play kill etcd-2')).toEqual(['play kill etcd-1', 'play kill etcd-2']);
});
