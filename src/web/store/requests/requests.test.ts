import { describe, expect, it } from 'vitest';
import type { Frame, MemberView } from '#protocol/frame.ts';
import { previewOf } from '#web/features/client/request-draft.ts';
import { frame, member, testPlayground, update } from '#web/store/testing/test-playground.ts';

const PUT = { method: 'put', key: 'a', value: '1' } as const;
const WATCH = { method: 'watch', key: 'a', prefix: false } as const;

const leaderless = (quorumPossible: boolean): Frame =>
  frame({
    members: [{ ...member(1), life: 'dead' }, member(2), member(3)],
    headline: { type: 'no-leader', electing: [], quorumPossible, rescue: [] },
  });
/** Returns a frame in which etcd-1 is a leader that cannot commit. */
const ledBy = (leader: Partial<MemberView>): Frame => ({
  ...leaderless(true),
  members: [{ ...member(1), role: 'leader', ...leader }, member(2), member(3)],
});
const ELECTED = frame({
  headline: { type: 'leader', leader: 'etcd-3', term: 3, commit: 5, stale: [] },
});

function opened(first = frame()) {
  const playground = testPlayground();
  playground.actions.receive(update({ frame: first }));
  const executed = () => playground.sent.filter((call) => call.startsWith('execute'));
  return { ...playground, executed };
}

describe('a request without a chosen member', () => {
  it.each([
    ['is in a minority', frame({ partition: [['etcd-1'], ['etcd-2', 'etcd-3']] })],
    [
      'is cut off in one direction',
      frame({
        links: ['etcd-2', 'etcd-3'].map((to) => ({ from: 'etcd-1', to, cut: true, note: '' })),
      }),
    ],
    ['has no quorum', ledBy({ leadsWithoutQuorum: true })],
    ['is frozen', ledBy({ life: 'frozen' })],
  ])('goes to the leader at once, even if it %s', (_, before) => {
    const { actions, executed, store } = opened(before);
    actions.editRequest(PUT);
    const { line, member: target } = previewOf(store.getState());
    actions.request(PUT, undefined);
    expect([target, line]).toEqual(['etcd-1', 'etcdctl put a 1']);
    expect(executed()).toEqual([`execute request-1 ${line}`]);
  });

  it('goes to the leader in the headline, and not to a stale one', () => {
    const { members } = ledBy({ leadsWithoutQuorum: true });
    const { actions, executed } = opened({ ...ELECTED, members });
    actions.request(PUT, undefined);
    expect(executed()).toEqual(['execute request-1 etcdctl --endpoints=127.0.0.1:2579 put a 1']);
  });

  it.each([false, true])(
    'reaches the run at once during an election (rewound: %s)',
    (isRewound) => {
      const { actions, executed, store } = opened({ ...leaderless(true), isRewound });
      expect(previewOf(store.getState()).line).toBe('etcdctl put fruit fig');
      actions.request(PUT, undefined);
      expect(executed()).toEqual(['execute request-1 PLAY_WAIT_FOR_LEADER=1 etcdctl put a 1']);
      actions.receive(update({ frame: ELECTED }));
      expect(executed()).toHaveLength(1);
    },
  );

  it('goes to a running member if no leader can be elected', () => {
    const { actions, executed } = opened(leaderless(false));
    actions.request(PUT, undefined);
    expect(executed()).toEqual(['execute request-1 etcdctl --endpoints=127.0.0.1:2479 put a 1']);
  });

  it('watches through the followers before the leader', () => {
    const { actions, executed } = opened();
    actions.request(WATCH, undefined);
    expect(executed()[0]).toContain('=127.0.0.1:2479,127.0.0.1:2579,127.0.0.1:2379 watch a');
  });
});

it('shows why the simulator refused a request, until the next one', () => {
  const { store, actions } = opened();
  actions.request(PUT, undefined);
  const terminal = 'request-1';
  actions.receive(
    update({
      terminal: [
        { type: 'output', terminal, stderr: true, text: 'too long' },
        { type: 'exit', terminal, code: 1 },
      ],
    }),
  );
  expect(store.getState().unsentRequests).toMatchObject([{ code: 1, stderr: 'too long' }]);
  actions.request(WATCH, undefined);
  expect(store.getState().unsentRequests).toMatchObject([{ input: WATCH }]);
});
