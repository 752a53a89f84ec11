// @vitest-environment happy-dom
import { expect, it } from 'vitest';
import { addressedRun, keepExperiment, keepRunAddress } from '#web/app/run-address.ts';
import type { PlaygroundState } from '#web/store/state.ts';
import { frame, testPlayground, update } from '#web/store/testing/test-playground.ts';

function openPage() {
  history.replaceState({}, '');
  const playground = testPlayground();
  keepRunAddress(playground, new AbortController().signal, () => true);
  return playground;
}

it('records whether the user would miss the run', () => {
  const address = { id: '1', hasWork: true };
  openPage().actions.receive({ ...update(), address });
  expect(addressedRun().address).toEqual(address);
});

it('records a linked position only once it has opened, and with its moment', () => {
  const { actions, store } = openPage();
  store.setState({ lessonOpening: '' });
  actions.receive({ ...update(), address: { id: '1', source: 'preset' } });
  const paused = frame({ now: 7000, head: 7000, playing: false });
  actions.receive(update({ frame: paused, address: { id: '2', source: 'position' } }));
  expect(addressedRun().address).toBeUndefined();
  store.setState({ lessonOpening: undefined });
  expect(addressedRun().address).toMatchObject({ id: '2', view: { at: '7000', time: 'stands' } });
});

it('offers a what-if after a reload only if the user was still in it', () => {
  const playground = openPage();
  keepExperiment(playground, new AbortController().signal);
  playground.store.setState({ detour: {} as PlaygroundState['detour'], experiment: '5' });
  expect(history.state.experiment).toBe('5');
  playground.store.setState({ detour: undefined });
  expect(history.state.experiment).toBeUndefined();
});
