import type { Playground } from '#web/store/playground.ts';
import { PROBE_NAME } from '#web/store/saved/can-store.ts';
import { localeOf } from '#i18n/registry/language.ts';
import { presentationZoom } from '#web/shared/styles/breakpoints.ts';
import { catalogDownloads, showLanguage, shownTranslation } from '#web/store/shown-language.ts';

export const PREFERS_DARK = window.matchMedia('(prefers-color-scheme: dark)');
const FORCED_COLORS = window.matchMedia('(forced-colors: active)');

/**
 * Applies the language and theme to the document, loads a newly selected language, and
 * follows the system's theme and other tabs.
 */
export function syncDocument(
  { store, actions, readStorage }: Playground,
  listening: AddEventListenerOptions = {},
): void {
  const apply = (): void => {
    const { theme, mode } = store.getState();
    document.documentElement.lang = localeOf(shownTranslation.getState().language).tag;
    // Drawings keep their colors on a forced background, so they need the theme that suits it.
    const systemTheme = PREFERS_DARK.matches ? 'dark' : 'light';
    document.documentElement.dataset['theme'] = FORCED_COLORS.matches ? systemTheme : theme;
    document.documentElement.dataset['mode'] = mode;
    document.documentElement.style.setProperty(
      '--room',
      mode === 'room' ? String(presentationZoom(window)) : null,
    );
  };
  apply();
  window.addEventListener('resize', () => store.getState().mode === 'room' && apply(), listening);
  for (const media of [FORCED_COLORS, PREFERS_DARK])
    media.addEventListener('change', apply, listening);
  shownTranslation.subscribe(apply);
  catalogDownloads.addEventListener('error', () => actions.setLoadFailed(true), listening);
  PREFERS_DARK.addEventListener(
    'change',
    ({ matches }) => actions.setSystemTheme(matches ? 'dark' : 'light'),
    listening,
  );
  const onStorage = ({ key }: StorageEvent): void => {
    if (key === PROBE_NAME) return;
    // Other sites may share the origin. The key is null when the storage was cleared.
    if (key === null || key.startsWith('etcd-playground')) readStorage();
  };
  window.addEventListener('storage', onStorage, listening);
  store.subscribe((state, before) => {
    if (state.language !== before.language) showLanguage(state.language);
    if (state.theme !== before.theme || state.mode !== before.mode) apply();
  });
}
