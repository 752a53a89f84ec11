/** Checks the panels' commands against the timeline of a real controller. */

import { expect, it } from 'vitest';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { createController } from '#runtime/controller.ts';
import { FakeStorage, TestTab } from '#runtime/testing/test-tab.ts';
import { lastShownRun } from '#web/store/data-state.ts';
import { shownOutput } from '#web/store/terminal/recorded-output.ts';
import { outputText } from '#web/store/terminal/terminal-history.ts';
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
    start,
    put: (value: string): Promise<number> => {
      actions.request({ method: 'put', key: 'color', value }, undefined);
      return pass();
    },
    /** Lists the requests that the Client panel shows, with the number of a watch's events. */
    shown: (): readonly string[] =>
      store.getState().requests.flatMap((request) => {
        const output = shownOutput(request, store.getState());
        if (output === undefined) return [];
        const { input } = request;
        const events = outputText(output).split('mod_revision').length - 1;
        const name = input.method === 'put' ? input.value : `watch(${events})`;
        return `${name} ${output.busy ? 'running' : `exit ${output.code}`}`;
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
  await controller.seek((store.getState().requests[2]?.sent?.at ?? 0) + 1000);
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
  expect(shown()).toEqual(['blue exit 0', 'watch(1) running']);
  actions.stopRequest(1);
  await pass();
  expect(shown()).toEqual(['blue exit 0', 'watch(1) exit 130']);
  expect(store.getState().frame?.clients.flatMap(({ activity }) => activity ?? [])).toEqual([]);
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
