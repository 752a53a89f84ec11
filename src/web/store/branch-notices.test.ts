import { describe, expect, it } from 'vitest';
import type { BranchView, Notice } from '#protocol/controller.ts';
import { frame, testPlayground, update } from '#web/store/testing/test-playground.ts';

const listOf = (ids: readonly number[], current: number): readonly BranchView[] =>
  ids.map((id) => ({
    id,
    name: '',
    parent: undefined,
    forkedAt: 0,
    head: 0,
    current: id === current,
  }));

describe.each<Notice>([
  { type: 'branched', left: 1, pending: 0, at: 0 },
  { type: 'undone', left: 1, line: 'play kill etcd-1' },
])('the $type notice', (notice) => {
  it.each([
    ['stays when an unrelated branch is deleted', listOf([1, 3], 3), 1],
    ['ends on a return to its branch', listOf([1, 2, 3], 1), 0],
    ['ends on a switch to a third branch', listOf([1, 2, 3], 2), 0],
    ['ends when its branch is deleted', listOf([2, 3], 3), 0],
  ])('%s', (_, branches, count) => {
    const { actions, store } = testPlayground();
    actions.receive(update({ branches: listOf([1, 2], 1) }));
    actions.receive(update({ branches: listOf([1, 2, 3], 3), notices: [notice] }));
    actions.receive(update({ branches }));
    expect(store.getState().notices).toHaveLength(count);
  });
});

it('keeps the Undo notice as time passes, and drops it on a jump to an earlier moment', () => {
  const { actions, store } = testPlayground();
  actions.receive(update({ notices: [{ type: 'undone', left: 1, line: 'play kill etcd-1' }] }));
  actions.receive(update({ frame: frame({ now: 2000 }) }));
  expect(store.getState().notices).toHaveLength(1);
  actions.receive(update({ frame: frame({ now: 500, isRewound: true }) }));
  expect(store.getState().notices).toEqual([]);
});
