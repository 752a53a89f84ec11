/**
 * Compares the store's state across the six ways to reach a moment. It is the fast counterpart of
 * `e2e/runs/same-moment.test.ts`. Set `ROUTE_SEEDS=1-100` for a longer search.
 */

import { expect, it } from 'vitest';
import { assertDefined, elementAt } from '#base/assert.ts';
import { createPrng } from '#base/prng.ts';
import { sampleEvery, seedRange } from '#base/testing/sampling.ts';
import { createController } from '#runtime/controller.ts';
import { FakeStorage, TestTab } from '#runtime/testing/test-tab.ts';
import { presetLines } from '#web/store/presets.ts';
import { testPlayground } from '#web/store/testing/test-playground.ts';

const SECOND = 1_000_000;

async function visit(storage: FakeStorage, fragment = '', seed = 1) {
  const tab = new TestTab(storage);
  const controller = createController({ ...tab.environment, newSeed: () => seed });
  const { store, actions } = testPlayground({ controller });
  await controller.boot({ fragment, scope: '' }, actions.receive);
  const frame = () => assertDefined(store.getState().frame, 'a frame');
  const play = async (micros: number): Promise<void> => {
    await controller.setSpeed({ type: 'fixed', rate: 10 });
    await controller.play();
    await tab.passExactly(micros / 10);
    await controller.pause();
  };
  const moment = async () => {
    // The first call waits for those before it, and the pause delivers an overdue update.
    await actions.explainer.breakpoints();
    await actions.explainer.setVisible(true);
    await tab.passExactly(50_000);
    const { now, members, membership, clients, requests, headline, partition, tallies } = frame();
    const marks = store
      .getState()
      .timeline.filter((item) => item.type === 'mark' && item.at <= now);
    const copies = await controller.keyCopies({ member: 'etcd-1', key: 'a' });
    const cluster = { members, membership, headline, partition, tallies, copies };
    const failures = store
      .getState()
      .feed.filter(({ fact }) => fact.type === 'request-failed' || fact.type === 'write-settled')
      .map(({ at, id, fact }) => ({ at, id, fact }));
    return { now: Math.floor(now), ...cluster, clients, requests, marks, failures };
  };
  const present = async () => ({
    ...(await moment()),
    timeline: store.getState().timeline,
    isPast: frame().now < frame().head,
  });
  return { store, actions, controller, frame, play, moment, present };
}

type Visit = Awaited<ReturnType<typeof visit>>;

async function journey({ actions, controller, frame, play }: Visit, seed: number) {
  const random = createPrng(seed, 'journey');
  const any = <T>(list: readonly T[]): T => elementAt(list, random.nextBelow(list.length));
  const member = () => any(frame().members);
  const target = () => (any([true, false]) ? member().name : undefined);
  const range = () => ({ key: any(['a', 'ab']), prefix: any([true, false]) });
  const put = () =>
    actions.request(
      { method: 'put', key: range().key, value: `v${random.nextBelow(99)}` },
      target(),
    );
  const moves = [
    put,
    put,
    put,
    () =>
      actions.request({ method: 'get', ...range(), serializable: any([true, false]) }, target()),
    () => actions.request({ method: 'watch', ...range() }, target()),
    () => actions.request({ method: 'del', ...range() }, target()),
    () => actions.say(`play kill ${member().name}`),
    () => actions.say(`play restart ${member().name}`),
    () => actions.say(`play isolate ${member().name}`),
    () => actions.say(...presetLines('calm', frame().members)),
    () => actions.runLine('members', `at leader: etcdctl member remove ${member().id}`),
    () =>
      actions.runLine(
        'members',
        'at leader: etcdctl member add etcd-4 --peer-urls=http://127.0.0.1:2680 && play start etcd-4',
      ),
  ];
  // etcd refuses membership changes in the first five seconds.
  await play(6 * SECOND);
  for (let left = 14; left > 0; left--) {
    any(moves)();
    if (any([true, false])) await play(any([0.1, 0.5, 3]) * SECOND);
    else for (let n = random.nextBelow(8); n >= 0; n--) await controller.step('event');
  }
}

// Seed 35 ends with several commands in one line, and 37 with a change that only a heartbeat makes.
it.each(sampleEvery(2, seedRange('ROUTE_SEEDS', '35-37')))(
  'journey %i ends in the same state by every route',
  async (seed) => {
    const storage = new FakeStorage();
    const live = await visit(storage, '', seed);
    await journey(live, seed);
    const [moment, present] = [await live.moment(), await live.present()];
    const { address = '', file } = await live.actions.sharedRun(false);

    expect.soft(await (await visit(storage.copy())).present(), 'reload').toEqual(present);
    const other = await visit(new FakeStorage(), new URL(address).hash.slice(1));
    expect.soft(await other.present(), 'link').toEqual(present);
    await other.controller.openRun(file);
    expect.soft(await other.present(), 'file').toEqual(present);

    await live.controller.seek(moment.now / 2);
    await live.controller.execute('main', 'etcdctl put other branch');
    await live.controller.switchBranch(1);
    expect.soft(await live.present(), 'branch').toEqual(present);
    expect.soft(await (await visit(storage.copy())).present(), 'branch, reload').toEqual(present);

    await live.play(SECOND);
    await live.controller.seek(moment.now);
    expect.soft(await live.moment(), 'rewind').toEqual(moment);
  },
);
