import { expect, it } from 'vitest';
import { createStore } from 'zustand/vanilla';
import { readProgress, withStep } from '#web/store/saved/course-progress.ts';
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
