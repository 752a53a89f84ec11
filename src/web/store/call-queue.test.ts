import { describe, expect, it } from 'vitest';
import { testPlayground, update } from '#web/store/testing/test-playground.ts';

/** Resolves when all pending promise callbacks have run. */
const settled = (): Promise<void> => new Promise((resolve) => setTimeout(resolve));

function withSlowSeek() {
  const playground = testPlayground();
  let arrive = (): void => undefined;
  playground.controller.seek = (at) => {
    playground.sent.push(`seek ${at}`);
    return new Promise((resolve) => (arrive = resolve));
  };
  return { ...playground, arrive: () => arrive() };
}

describe('while a link is replayed', () => {
  it.each([
    ['stands', []],
    ['runs', ['play']],
  ])('typed lines and clicks wait for its moment, in order (time %s)', async (time, resumed) => {
    const { actions, sent, arrive } = withSlowSeek();
    actions.open({ fragment: 'run=x', scope: '' });
    actions.type('main', 'etcdctl put a 1');
    await settled();
    actions.receive(update({ opened: { at: '5000000', time } }));
    actions.clickMemberAction('kill', 'etcd-1');
    await settled();
    expect(sent.slice(1)).toEqual(['seek 5000000']);

    arrive();
    await settled();
    expect(sent.slice(2)).toEqual([
      ...resumed,
      'execute main etcdctl put a 1',
      'execute page play kill etcd-1',
    ]);
  });

  it('commands go out after all if the link has no moment or cannot be read', async () => {
    const { actions, sent } = testPlayground();
    actions.open({ fragment: 'run=', scope: '' });
    actions.type('main', 'ls');
    actions.receive(update());
    await settled();
    expect(sent.slice(1)).toEqual(['execute main ls']);
  });
});

describe('a lesson that cannot be opened', () => {
  it('offers a reload if its file fails to load, and leaves the cluster and other lessons usable', async () => {
    const text = (): Promise<string> =>
      Promise.reject(new TypeError('Failed to fetch dynamically imported module: x.js'));
    const { actions, store } = testPlayground({ lessons: { text } });
    actions.receive(update());
    actions.openLesson('quorum');
    await settled();
    expect(store.getState()).toMatchObject({
      phase: 'ready',
      loadFailed: true,
      lessonOpening: undefined,
    });
  });

  it('is reported if it does not exist', async () => {
    const { actions, store } = testPlayground();
    actions.openLesson('99-none');
    await settled();
    expect(store.getState().badParameter).toEqual({
      name: 'lesson',
      value: '99-none',
      problem: 'lesson',
    });
  });
});
