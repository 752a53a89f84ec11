import { expect, it, vi } from 'vitest';
import { createStore } from 'zustand/vanilla';
import { readProgress } from '#web/store/saved/course-progress.ts';
import { withStep } from '#web/store/testing/with-step.ts';
import { readPreferences } from '#web/store/saved/preferences.ts';
import { syncWithStorage } from '#web/store/saved/sync.ts';
import { testPlayground } from '#web/store/testing/test-playground.ts';

it('saves the changes of a refused write with the next one', () => {
  const items = new Map<string, string>();
  let isFull = true;
  const storage = {
    getItem: (name: string) => items.get(name) ?? null,
    setItem: (name: string, value: string) => {
      if (isFull) throw new Error('no room');
      items.set(name, value);
    },
    removeItem: (name: string) => void items.delete(name),
  };
  const store = createStore(() => testPlayground().store.getState());
  syncWithStorage(store, storage);
  store.setState(({ course, preferences }) => ({
    course: withStep(course, 'first', 0, true),
    preferences: { ...preferences, theme: 'dark' },
  }));
  isFull = false;
  store.setState(({ course, preferences }) => ({
    course: withStep(course, 'second', 0, true),
    preferences: { ...preferences, step: 'term' },
  }));
  expect(Object.keys(readProgress(storage).lessons)).toEqual(['first', 'second']);
  expect(readPreferences(storage)).toMatchObject({ theme: 'dark', step: 'term' });
});

it('reports a blocked storage from the start', () => {
  expect(testPlayground().store.getState().isProgressUnsaved).toBe(false);
  expect(testPlayground({ storage: undefined }).store.getState().isProgressUnsaved).toBe(true);
});

it('reports refused progress, and keeps it when another tab writes', () => {
  const { store, stored, actions, readStorage } = testPlayground();
  const full = vi.spyOn(stored, 'set').mockImplementation(() => {
    throw new Error('no room');
  });
  actions.savePuzzle('one', { moves: ['crash S1'] });
  readStorage();
  expect(store.getState()).toMatchObject({
    isProgressUnsaved: true,
    course: { puzzles: { one: {} } },
  });
  full.mockRestore();
  actions.choosePath('full');
  expect(store.getState().isProgressUnsaved).toBe(false);
  expect(testPlayground({ stored }).store.getState().course.puzzles).toHaveProperty('one');
});
