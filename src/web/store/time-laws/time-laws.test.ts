/**
 * Checks the laws of time travel on random walks through the actions that the buttons call. Set
 * `WALK_SEEDS=1-1000` for a longer search.
 */

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { isBugReport } from '#protocol/bug-report.ts';
import { assertDefined, elementAt } from '#base/assert.ts';
import { isDown } from '#base/process-status.ts';
import { sampleEvery, seedRange } from '#base/testing/sampling.ts';
import { createController } from '#runtime/controller.ts';
import { FakeStorage, TestTab } from '#runtime/testing/test-tab.ts';
import { presetLines } from '#web/store/presets.ts';
import { shownRequests } from '#web/store/requests/shown-requests.ts';
import type { PlaygroundState } from '#web/store/state.ts';
import { testPlayground } from '#web/store/testing/test-playground.ts';
import type { Screen, Visitor } from '#web/store/time-laws/testing/visitor.ts';
import { walk } from '#web/store/time-laws/testing/walk.ts';

/** Wall time of each play, whose speed sets how far it gets. */
const PLAY_MICROS = 96_000;

function screenOf(state: PlaygroundState): Screen {
  const frame = assertDefined(state.frame, 'a frame');
  const { members, membership, clients, messages, headline, partition, links, tallies } = frame;
  const requests = shownRequests(state);
  return {
    now: Math.floor(frame.now),
    branch: state.branches.find(({ current }) => current)?.id ?? 1,
    members: members.map(({ name }) => name),
    leader: headline.type === 'leader' ? headline.leader : undefined,
    down: members.filter(isDown).map(({ name }) => name),
    isPartitioned: partition.length > 0,
    values: [...new Set(JSON.stringify([requests, members]).match(/(?<=[="])v\d+/g))],
    failures: [
      state.failure,
      state.lastCommand?.error,
      ...state.notices.filter(({ notice }) => isBugReport(notice)),
    ].flatMap((failure) => (failure ? [JSON.stringify(failure)] : [])),
    picture: {
      headline,
      requests,
      members,
      membership,
      clients,
      messages,
      partition,
      links,
      tallies,
    },
  };
}

async function openPage(storage: FakeStorage, fragment = '') {
  const tab = new TestTab(storage);
  const controller = createController(tab.environment);
  let pending = 0;
  // Actions return nothing, so count their calls to know when they are done.
  const counted = new Proxy(controller, {
    get:
      (_, name) =>
      async (...args: readonly unknown[]): Promise<unknown> => {
        pending++;
        try {
          return await Reflect.apply(Reflect.get(controller, name), controller, args);
        } finally {
          pending--;
        }
      },
  });
  const { store, actions } = testPlayground({ controller: counted });
  const finishCalls = async (): Promise<void> => {
    await tab.passExactly(0);
    await tab.passUntil(() => pending === 0, Infinity);
  };
  const frame = () => assertDefined(store.getState().frame, 'a frame');
  const look = async (): Promise<Screen> => {
    await finishCalls();
    if (frame().playing) actions.playOrPause();
    await finishCalls();
    // Updates are throttled.
    await tab.passExactly(50_000);
    await finishCalls();
    return screenOf(store.getState());
  };
  actions.open({ fragment, scope: '' });
  await look();
  return { storage, tab, store, actions, frame, finishCalls, look };
}

async function visit(seed: number): Promise<Visitor> {
  let page = await openPage(new FakeStorage());
  const press = (button: (actions: typeof page.actions) => void): Promise<Screen> => {
    button(page.actions);
    return page.look();
  };
  const preset = seed % 4 < 2 ? undefined : 'paper';
  await press(({ newRun }) => newRun({ seed, preset, nodes: seed % 2 === 0 ? 3 : 5 }));
  return {
    look: () => page.look(),
    act: (action) =>
      press(({ request, say, clickMemberAction }) => {
        if (action.type === 'put')
          request({ method: 'put', key: 'k', value: action.value }, undefined);
        else if (action.type === 'repair') say(...presetLines('calm', page.frame().members));
        else clickMemberAction(action.type, action.member);
      }),
    play: async (micros) => {
      page.actions.setSpeed({ type: 'fixed', rate: micros / PLAY_MICROS });
      page.actions.playOrPause();
      await page.finishCalls();
      await page.tab.passExactly(PLAY_MICROS);
      return page.look();
    },
    step: (size) => {
      page.actions.setStepSize(size);
      return press(({ step }) => step());
    },
    stepBack: (size) => {
      page.actions.setStepSize(size);
      return press(({ stepBack }) => stepBack());
    },
    seek: (at) => press(({ seek }) => seek(at)),
    goToPresent: () => press(({ seek }) => seek(Infinity)),
    bookmark: () => press(({ bookmark }) => bookmark('here')),
    goToBookmark: async (index) => {
      const bookmarks = page.store.getState().bookmarks.toSorted((a, b) => a.id - b.id);
      const { branch, at, here } = elementAt(bookmarks, index);
      // The timeline has flags only for the bookmarks in its own history.
      if (!here) await press(({ goToBranch }) => goToBranch(branch));
      return press(({ seek }) => seek(at));
    },
    goToBranch: (id) => press(({ goToBranch }) => goToBranch(id)),
    undo: () => press(({ undo }) => undo()),
    reload: async () => {
      page.tab.close();
      page = await openPage(page.storage.copy());
      return page.look();
    },
    openLink: async () => {
      const [{ address }] = await Promise.all([page.actions.sharedRun(false), page.finishCalls()]);
      const { hash } = new URL(assertDefined(address, 'a link'));
      return (await openPage(new FakeStorage(), hash.slice(1))).look();
    },
    missingLogs: async (a, b) => {
      const [found] = await Promise.all([page.actions.compareBranches(a, b), page.finishCalls()]);
      return assertDefined(found, 'a comparison')
        .members.filter((member) =>
          (['a', 'b'] as const).some((side) =>
            member.entries.some(
              (entry) =>
                entry[side] === undefined && Number(entry.name) < (member[side]?.applied ?? 0),
            ),
          ),
        )
        .map(({ member }) => member);
    },
  };
}

/** Each of these found a fault in the playground or in the model. */
const REGRESSION_SEEDS = [5262, 5880, 7016];
const SEEDS = [...sampleEvery(3, seedRange('WALK_SEEDS', '1-12')), ...REGRESSION_SEEDS];

it.each(SEEDS)('walk %i keeps the laws of time travel', async (seed) => {
  const visitor = await visit(seed);
  await visitor.play(2_500_000);
  const choices = await fc.sample(fc.noBias(fc.tuple(fc.nat(), fc.nat())), { seed, numRuns: 16 });
  const failure = await walk(visitor, choices);
  if (failure !== undefined) expect.fail(failure);
});
