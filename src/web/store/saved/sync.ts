/** Keeps the preferences and the course progress in step with the storage that all tabs share. */

import type { StoreApi } from 'zustand/vanilla';
import { canStore } from '#web/store/saved/can-store.ts';
import { mergeProgress, readProgress, writeProgress } from '#web/store/saved/course-progress.ts';
import { mergeChanges } from '#web/store/saved/merge-changes.ts';
import {
  readPreferences,
  writePreferences,
  type Preferences,
  type PreferenceStorage,
} from '#web/store/saved/preferences.ts';
import type { PlaygroundState } from '#web/store/state.ts';

function mergePreferences(
  stored: Preferences,
  before: Preferences,
  after: Preferences,
): Preferences {
  return {
    ...mergeChanges(stored, before, after),
    sizes: mergeChanges(stored.sizes, before.sizes, after.sizes),
    seen: [...new Set([...stored.seen, ...after.seen])],
  };
}

/**
 * Stores each change of the state. Returns a function that takes over the changes of other tabs.
 */
export function syncWithStorage(
  store: StoreApi<PlaygroundState>,
  storage: PreferenceStorage | undefined,
): () => void {
  // Writing back what was just read would notify the other tabs again.
  let isReading = false;
  // Changes count from the last accepted write, so the next write makes up for a refused one.
  let { preferences: savedPreferences, course: savedCourse } = store.getState();
  store.setState({ isProgressUnsaved: !canStore(storage) });
  store.subscribe(({ preferences, ownLayout, course }, before) => {
    if (isReading) return;
    if (preferences !== before.preferences) {
      const own = { ...preferences, ...ownLayout };
      const merged = mergePreferences(readPreferences(storage), savedPreferences, own);
      if (writePreferences(storage, merged)) savedPreferences = own;
    }
    if (course !== before.course) {
      const merged = mergeProgress(readProgress(storage), savedCourse, course);
      const isSaved = writeProgress(storage, merged);
      if (isSaved) savedCourse = course;
      if (isSaved === store.getState().isProgressUnsaved)
        store.setState({ isProgressUnsaved: !isSaved });
    }
  });
  return () => {
    // Each tab keeps its own layout: panels must not open or move because of another window.
    const { language, theme, seen } = readPreferences(storage);
    savedPreferences = { ...savedPreferences, language, theme, seen };
    const [stored, own] = [readProgress(storage), store.getState().course];
    // Progress that the storage has refused exists only here.
    const course = own === savedCourse ? stored : mergeProgress(stored, savedCourse, own);
    savedCourse = stored;
    isReading = true;
    try {
      store.setState((state) => ({
        course,
        preferences: { ...state.preferences, language, theme, seen },
        language: language ?? state.language,
        theme: theme ?? state.theme,
      }));
    } finally {
      isReading = false;
    }
  };
}
