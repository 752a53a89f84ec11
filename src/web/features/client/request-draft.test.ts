import { expect, it } from 'vitest';
import type { Frame, MemberView } from '#protocol/frame.ts';
import { previewOf } from '#web/features/client/request-draft.ts';
import { frame, member, testPlayground } from '#web/store/testing/test-playground.ts';

/** @param sides the members' numbers, such as `12/3` */
function split(sides: string, last: Partial<MemberView> = {}): Frame {
  const partition = sides.split('/').map((side) => side.split('').map((n) => `etcd-${n}`));
  const members = partition.flat().map((_, i, { length }) => ({
    ...member(i + 1),
    ...(i === length - 1 && last),
  }));
  return frame({ members, partition });
}

const cut = (...pairs: readonly string[]): Frame =>
  frame({
    links: pairs.map(([a, b]) => ({ from: `etcd-${a}`, to: `etcd-${b}`, cut: true, note: '' })),
  });

it.each([
  ['1/2/3', 'no-majority', split('1/2/3')],
  ['1/2', 'no-majority', split('1/2')],
  ['12/34', 'no-majority', split('12/34')],
  ['12/34/5', 'no-majority', split('12/34/5')],
  ['1/23 with a dead member', 'no-majority', split('1/23', { life: 'dead' })],
  ['1/23 with a learner', 'no-majority', split('1/23', { learner: true })],
  ['three cut links', 'no-majority', cut('12', '13', '23')],
  ['1/23', 'cut-off', split('1/23')],
  ['1/2/345', 'cut-off', split('1/2/345')],
  ['two cut links', 'cut-off', cut('12', '13')],
  ['12/3', undefined, split('12/3')],
])('a put to etcd-1 under %s has the warning %s', (_, problem, shown) => {
  const state = testPlayground().store.getState();
  expect(previewOf({ ...state, frame: shown, endpoint: 'etcd-1' }).problem).toBe(problem);
});
