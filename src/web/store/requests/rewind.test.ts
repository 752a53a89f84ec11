/** Checks the panels' commands against the timeline of a real controller. */

import { expect, it } from 'vitest';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { WAIT_FOR_LEADER } from '#base/text/wait-for-leader.ts';
import { createController } from '#runtime/controller.ts';
import { FakeStorage, TestTab } from '#runtime/testing/test-tab.ts';
import { lastShownRun } from '#web/store/data-state.ts';
import { lastCommandLine } from '#web/store/requests/last-command-line.ts';
import { currentResponse, isDismissed, shownRequests } from '#web/store/requests/shown-requests.ts';
import { ACTIVE_REQUESTS_MAX } from '#web/store/state.ts';
import { testPlayground } from '#web/store/testing/test-playground.ts';

const SECOND = 1_000_000;
const WATCH = { method: 'watch', key: 'color', prefix: false } as const;

async function opened() {
  const tab = new TestTab(new FakeStorage(), {});
  const controller = createController(tab.environment);
  const { store, actions } = testPlayground({ controller });
  const now = (): number => store.getState().frame?.now ?? 0;
  const until = async (holds: () => boolean): Promise<void> =>
    expect(await tab.passUntil(holds, 30 * SECOND)).toBe(true);
  /** Plays on, and returns the time reached. */
  const pass = async (micros = 0.3 * SECOND): Promise<number> => {
    const end = now() + micros;
    await controller.play();
    await until(() => now() >= end);
    return now();
  };
  await controller.boot({ fragment: '', scope: '' }, actions.receive);
  await controller.setSpeed({ type: 'fixed', rate: 1 });
  await until(() => store.getState().frame?.headline.type === 'leader');
  const start = await pass();
  return {
    store,
    actions,
    controller,
    pass,
    until,
    start,
    put: (value: string): Promise<number> => {
      actions.request({ method: 'put', key: 'color', value }, undefined);
      return pass();
    },
    /** Lists the requests that the Client panel shows, with the number of a watch's events. */
    shown: (): readonly string[] =>
      shownRequests(store.getState()).map(({ input, events, code }) => {
        const name = input.method === 'put' ? input.value : `watch(${events.length})`;
        return `${name} ${code === undefined ? 'running' : `exit ${code}`}`;
      }),
  };
}

it('shows the requests and watch events of the viewed time', async () => {
  const { actions, controller, store, start, pass, put, shown } = await opened();
  await pass();
  actions.request(WATCH, undefined);
  await pass();
  const afterBlue = await put('blue');
  const end = await put('red');
  await controller.seek(start);
  expect(shown()).toEqual([]);
  await controller.seek(afterBlue - 0.1 * SECOND);
  expect(shown()).toEqual(['watch(1) running', 'blue exit 0']);
  await controller.seek(
    (store.getState().timeline.findLast((item) => item.type === 'mark')?.at ?? 0) + 1000,
  );
  expect(shown()).toEqual(['watch(1) running', 'blue exit 0', 'red running']);
  await controller.seek(end);
  expect(shown()).toEqual(['watch(2) running', 'blue exit 0', 'red exit 0']);
});

it(
  'keeps only the shared past on a new branch, and the rest on the old one',
  FULL_RUN_ONLY,
  async () => {
    const { actions, controller, pass, put, shown } = await opened();
    actions.request(WATCH, undefined);
    await pass();
    const afterBlue = await put('blue');
    await put('red');
    actions.say('play kill all');
    await pass();
    await controller.seek(afterBlue - 0.1 * SECOND);
    await put('green');
    await put('white');
    await pass(SECOND);
    expect(shown().toSorted()).toEqual([
      'blue exit 0',
      'green exit 0',
      'watch(3) running',
      'white exit 0',
    ]);
    await controller.switchBranch(1);
    expect(shown().toSorted()).toEqual(['blue exit 0', 'red exit 0', 'watch(2) running']);
  },
);

it('lists a replayed watch once, and can stop it', async () => {
  const { actions, controller, store, start, pass, put, shown } = await opened();
  await pass();
  actions.request(WATCH, undefined);
  await pass();
  const end = await put('blue');
  await controller.seek(start);
  await pass(0.1 * SECOND);
  expect(shown()).toEqual([]);
  await pass(end - start);
  expect(shown()).toEqual(['watch(1) running', 'blue exit 0']);
  actions.stopRequest(1);
  await pass();
  expect(shown()).toEqual(['blue exit 0']);
  expect(store.getState().frame?.clients.flatMap(({ activity }) => activity ?? [])).toEqual([]);
});

it('keeps a watch however many requests follow, and notes that history was dropped', async () => {
  const { actions, store, pass, put } = await opened();
  actions.request(WATCH, undefined);
  await pass();
  expect(store.getState().frame?.clients[0]?.activity).toBe('watch color');
  for (let i = 0; i < ACTIVE_REQUESTS_MAX; i++) await put(`-${i}`);
  actions.request({ ...WATCH, method: 'del' }, undefined);
  await pass();
  const [watch, ...responses] = shownRequests(store.getState());
  expect(watch?.events.slice(0, 2)).toEqual([
    { type: 'DELETE', key: 'color', value: '', revision: 14 },
    { type: 'PUT', key: 'color', value: '-11', revision: 13 },
  ]);
  expect([watch?.events.length, watch?.hasDroppedEvents]).toEqual([10, true]);
  expect([responses.length, store.getState().frame?.requests?.hasDropped]).toEqual([9, true]);
  expect(responses.at(-2)).toMatchObject({ input: { value: '-11' }, progress: { revision: 13 } });
});

it('stops one pending put, and reports the timeout of another without log lines', async () => {
  const { actions, store, pass } = await opened();
  actions.say('play kill etcd-1');
  for (const value of ['blue', 'red'])
    actions.request({ method: 'put', key: 'a', value }, 'etcd-1');
  await pass();
  actions.stopRequest(1);
  await pass(5 * SECOND);
  expect(shownRequests(store.getState())).toMatchObject([
    { code: 130 },
    { stderr: 'Error: context deadline exceeded\n', progress: { step: { type: 'unreachable' } } },
  ]);
});

it('admits the missing history when a run continues from a state without requests', async () => {
  const { actions, controller, store, put } = await opened();
  actions.request(WATCH, undefined);
  await put('blue');
  const { file } = await controller.share();
  await controller.openRun(file.replace(/"engine": "[^"]*"/, '"engine": "1"'));
  expect(store.getState().frame?.requests).toMatchObject({
    list: [{ input: WATCH, events: [], hasDroppedEvents: true }],
    hasDropped: true,
  });
});

it('shares the present even if the frame on the page is older', async () => {
  const { actions, store, pass } = await opened();
  const { frame } = store.getState();
  await pass();
  store.setState({ frame });
  expect((await actions.sharedRun(false)).address).toMatch(/&head=(\d+)\.\w+&view\.at=\1&/);
});

it('hides the response to a command that was undone', FULL_RUN_ONLY, async () => {
  const { actions, controller, store, pass, put, shown } = await opened();
  await put('blue');
  await put('red');
  actions.runLine('leases', 'etcdctl lease grant 60');
  await pass();
  const granted = () => lastShownRun(store.getState(), ({ view }) => view === 'leases');
  expect(granted()?.output.code).toBe(0);
  await controller.undo();
  await controller.undo();
  await pass(2 * SECOND);
  expect([shown(), granted()]).toEqual([['blue exit 0'], undefined]);
});

it('does not send a request that waits for a leader into the past', async () => {
  const { actions, controller, store, start, pass, put, shown } = await opened();
  await pass(SECOND);
  actions.say('play kill leader');
  await pass(0.1 * SECOND);
  await put('blue');
  expect(shown()).toEqual(['blue running']);
  await controller.seek(start);
  await pass();
  expect([shown(), store.getState().branches.length]).toEqual([[], 1]);
});

/** Pauses, kills the leader and puts. */
async function waitingPut() {
  const page = await opened();
  await page.controller.pause();
  await page.controller.execute('main', 'play kill leader');
  page.actions.request({ method: 'put', key: 'color', value: 'blue' }, undefined);
  await page.pass(0.1 * SECOND);
  expect(page.store.getState().frame).toMatchObject({
    requests: { list: [{ awaitsLeader: true }] },
    clients: [{ activity: 'put color blue' }],
  });
  return page;
}

it('shows a put that waits for a leader as a plain command', async () => {
  const { controller, store, until } = await waitingPut();
  const shownText = (): string => {
    const { lastCommand, terminals, feed, timeline, notices } = store.getState();
    return JSON.stringify([lastCommand, terminals, feed, timeline, notices], (_, value: unknown) =>
      typeof value === 'bigint' ? String(value) : value,
    );
  };
  expect(store.getState().lastCommand?.line).toBe('etcdctl put color blue');
  expect(shownText()).not.toContain(WAIT_FOR_LEADER);
  await controller.undo();
  await until(() => store.getState().notices.length > 0);
  expect(store.getState().notices.at(-1)?.notice).toMatchObject({ line: 'etcdctl put color blue' });
});

it('adds the new leader to the command of a put that waited for it', async () => {
  const { actions, controller, store, pass, shown } = await waitingPut();
  // This elects etcd-1, which as the default endpoint needs no flag.
  await controller.play();
  await pass(4 * SECOND);
  actions.say('play restart all');
  await pass(2 * SECOND);
  actions.say('play kill etcd-1');
  await pass(0.1 * SECOND);
  // A reloaded page reuses the first put's terminal.
  const reloaded = testPlayground({ controller });
  reloaded.store.setState({ frame: store.getState().frame });
  reloaded.actions.request({ method: 'put', key: 'color', value: 'red' }, undefined);
  const line = () =>
    lastCommandLine({ ...reloaded.store.getState(), frame: store.getState().frame });
  await pass();
  expect(line()).toBe('etcdctl put color red');
  await pass(4 * SECOND);
  expect(shown()).toEqual(['blue exit 0', 'red exit 0']);
  const leader = store
    .getState()
    .frame?.members.find((m) => m.role === 'leader' && m.life === 'up');
  expect(line()).toBe(
    `etcdctl --endpoints=${leader?.clientUrl.replace('http://', '')} put color red`,
  );
});

it('replays a put that waited for a leader, and resumes it from a saved state', async () => {
  const { controller, start, pass, shown } = await waitingPut();
  const { file } = await controller.share();
  await controller.seek(start - 0.1 * SECOND);
  await pass(4 * SECOND);
  expect(shown()).toEqual(['blue exit 0']);
  await controller.openRun(file.replace(/"engine": "[^"]*"/, '"engine": "1"'));
  expect(shown()).toEqual(['blue running']);
  await pass(4 * SECOND);
  expect(shown()).toEqual(['blue exit 0']);
});

it('undoes a waiting put, and keeps the kill before it', async () => {
  const { controller, store, shown } = await waitingPut();
  await controller.undo();
  expect([shown(), store.getState().frame?.headline.type]).toEqual([[], 'no-leader']);
});

it('never sends a waiting put that was stopped, and starts a waiting watch', async () => {
  const { actions, pass, put, shown } = await waitingPut();
  actions.request(WATCH, undefined);
  actions.stopRequest(1);
  await pass(4 * SECOND);
  await put('red');
  expect(shown()).toEqual(['blue exit 130', 'watch(1) running', 'red exit 0']);
});

it('lets a waiting put time out once no leader can be elected', async () => {
  const { actions, until, shown } = await waitingPut();
  actions.say('play kill all');
  await until(() => !shown().includes('blue running'));
  expect(shown()).toEqual(['blue exit 1']);
});

it('shows the result of a typed request after reopening, and never an older one', async () => {
  const { actions, controller, store, pass, put } = await opened();
  await put('blue');
  await controller.execute('main', 'ETCDCTL_ENDPOINTS=127.0.0.1:2479 etcdctl get color');
  await pass();
  const typed = { stdout: 'color\nblue\n', members: ['etcd-2'] };
  expect(currentResponse(store.getState())).toMatchObject(typed);
  await controller.openRun((await actions.sharedRun(false)).file);
  await pass();
  expect(currentResponse(store.getState())).toMatchObject(typed);
  await controller.execute('main', 'etcdctl del color -w json');
  await pass();
  expect(currentResponse(store.getState())).toBeUndefined();
  await put('red');
  expect(currentResponse(store.getState())?.input).toMatchObject({ value: 'red' });
});

it('shows a dismissed watch at a time when it was running', async () => {
  const { actions, controller, store, pass } = await opened();
  const hidden = () =>
    shownRequests(store.getState()).map((each) =>
      isDismissed(each, store.getState().dismissedWatches),
    );
  actions.request(WATCH, undefined);
  const watching = await pass();
  actions.say('play partition 1 / 2 / 3');
  await pass(10 * SECOND);
  actions.stopRequest(1);
  expect(hidden()).toEqual([true]);
  await controller.seek(watching);
  expect(hidden()).toEqual([false]);
});
