import type { PreferenceStorage } from '#web/store/saved/preferences.ts';

/** Returns localStorage, or undefined if the browser blocks it. */
export function localPreferences(): PreferenceStorage | undefined {
  try {
    return window.localStorage;
  } catch {
    return undefined;
  }
}
