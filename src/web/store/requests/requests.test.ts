import { describe, expect, it, vi } from 'vitest';
import type { Frame, MemberView } from '#protocol/frame.ts';
import { previewOf } from '#web/features/client/request-draft.ts';
import { ACTIVE_REQUESTS_MAX, REQUESTS_MAX } from '#web/store/state.ts';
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

  it('waits for the election if there is no leader, and is then sent once', () => {
    const { actions, executed, store } = opened(leaderless(true));
    expect(previewOf(store.getState()).line).toBe('etcdctl --endpoints=$LEADER put fruit fig');
    actions.request(PUT, undefined);
    actions.request(PUT, undefined);
    expect(executed()).toEqual([]);
    actions.receive(update({ frame: ELECTED }));
    actions.receive(update({ frame: { ...ELECTED, now: 2000 } }));
    expect(executed()).toEqual([
      'execute request-1 etcdctl --endpoints=127.0.0.1:2579 put a 1',
      'execute request-2 etcdctl --endpoints=127.0.0.1:2579 put a 1',
    ]);
  });

  it('goes to a running member if no leader can be elected', () => {
    const { actions, executed } = opened(leaderless(false));
    actions.request(PUT, undefined);
    expect(executed()).toEqual(['execute request-1 etcdctl --endpoints=127.0.0.1:2479 put a 1']);
  });

  it('is not sent while the past is viewed, or after it was stopped', () => {
    const { actions, executed } = opened(leaderless(true));
    actions.request(PUT, undefined);
    actions.receive(update({ frame: { ...ELECTED, isRewound: true } }));
    actions.stopRequest(1);
    actions.receive(update({ frame: ELECTED }));
    expect(executed()).toEqual([]);
  });

  it('watches through the followers before the leader', () => {
    const { actions, executed } = opened();
    actions.request(WATCH, undefined);
    expect(executed()[0]).toContain('=127.0.0.1:2479,127.0.0.1:2579,127.0.0.1:2379 watch a');
  });
});

it('keeps a watch and its terminal however many requests follow', () => {
  const { store, actions, executed } = opened();
  actions.request(WATCH, undefined);
  for (let i = 0; i < 3 * ACTIVE_REQUESTS_MAX; i++) {
    actions.request(PUT, undefined);
    const terminal = store.getState().requests.at(-1)?.terminal ?? '';
    actions.receive(update({ terminal: [{ type: 'exit', terminal, code: 0 }] }));
  }
  const { requests } = store.getState();
  expect(requests[0]).toMatchObject({ input: WATCH, output: { busy: true } });
  expect(requests).toHaveLength(REQUESTS_MAX + 2);
  expect(executed().filter((call) => call.includes(' request-1 '))).toHaveLength(1);
});

it('saves the outcome of a request when it finishes', async () => {
  const { store, actions, controller } = opened(frame({ now: 1000.5 }));
  const outcome = { member: 'etcd-1', step: { type: 'responding' }, revision: 7 } as const;
  controller.requestProgress = async ({ since }) => (since <= 1000 ? outcome : undefined);
  actions.request(PUT, undefined);
  actions.receive(update({ terminal: [{ type: 'exit', terminal: 'request-1', code: 0 }] }));
  await vi.waitFor(() => expect(store.getState().requests[0]?.outcome).toEqual(outcome));
});

it('lists a restored watch, keeps its terminal free of new requests, and stops it', () => {
  const { actions, store, sent, executed } = opened();
  const watch = { key: 'a', prefix: false, members: ['etcd-2'] };
  actions.receive(update({ terminal: [{ type: 'watch-restored', terminal: 'request-1', watch }] }));
  actions.request(PUT, undefined);
  expect(executed()).toEqual(['execute request-2 etcdctl put a 1']);
  const [restored, put] = store.getState().requests;
  expect(restored).toMatchObject({ input: WATCH, endpoint: 'etcd-2', output: { busy: true } });
  expect(restored?.id).not.toBe(put?.id);
  actions.stopRequest(restored?.id ?? 0);
  expect(sent.at(-1)).toBe('interrupt request-1');
});
