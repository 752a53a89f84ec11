import { expect, it } from 'vitest';
import type { Notice } from '#protocol/controller.ts';
import { frame, testPlayground, update } from '#web/store/testing/test-playground.ts';

const PAUSED = frame({ playing: false });
const BACK = { type: 'replaced', left: 'a', back: true, isStored: true } as const;

function showing(notice: Notice) {
  const playground = testPlayground();
  playground.actions.receive(update({ frame: PAUSED, notices: [notice] }));
  playground.actions.receive(update({ frame: PAUSED }));
  const isShown = (): boolean => playground.store.getState().notices.length > 0;
  expect(isShown()).toBe(true);
  return { ...playground, isShown };
}

it.each<[Notice, boolean]>([
  [BACK, false],
  [{ type: 'run-too-large' }, false],
  [{ type: 'replay-too-large', at: 1 }, false],
  [{ type: 'clients-wait' }, false],
  [{ ...BACK, isStored: false }, true],
  [{ ...BACK, back: false }, true],
])('after Run, %o is shown: %s', (notice, stays) => {
  const { actions, isShown } = showing(notice);
  actions.receive(update());
  expect(isShown()).toBe(stays);
});

it.each<Notice>([
  { type: 'other-engine', made: '1', present: '2' },
  { type: 'trace-compared', same: true, at: 1, made: '1' },
  { type: 'past-forgotten', since: 1 },
  { type: 'older-past', since: 1, isLost: true },
])('drops $type with its run', (notice) => {
  const { actions, isShown } = showing(notice);
  actions.receive(update({ frame: frame({ run: { ...PAUSED.run, generation: 2 } }) }));
  expect(isShown()).toBe(false);
});

it('drops bookmarks-full once a bookmark is deleted', () => {
  const { actions, isShown } = showing({ type: 'bookmarks-full' });
  actions.receive(update({ bookmarks: [{ id: 1, branch: 1, at: 0, name: '', here: true }] }));
  expect(isShown()).toBe(true);
  actions.receive(update({ bookmarks: [] }));
  expect(isShown()).toBe(false);
});

it.each<[Notice, boolean]>([
  [BACK, false],
  [{ type: 'experiment-kept', left: 'a' }, false],
  [{ ...BACK, isStored: false }, true],
])('when its run is not in the list, %o is shown: %s', async (notice, stays) => {
  const { actions, controller, isShown } = showing(notice);
  controller.listRuns = async () => [];
  await actions.deleteRun('a');
  expect(isShown()).toBe(stays);
});
