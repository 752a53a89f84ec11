import type { Playground } from '#web/store/playground.ts';
import { DEFAULT_LOCALE, localeOf } from '#i18n/registry/language.ts';
import { isLanguageReady, loadedTranslations, loadLanguage } from '#i18n/registry/translations.ts';

export const PREFERS_DARK = window.matchMedia('(prefers-color-scheme: dark)');

/**
 * Applies the language and theme to the document, loads a newly selected language, and
 * follows the system's theme and other tabs.
 */
export function syncDocument(
  { store, actions, readStorage }: Playground,
  listening: AddEventListenerOptions = {},
): void {
  const apply = (): void => {
    const { language, theme, mode } = store.getState();
    const shown = isLanguageReady(language) ? localeOf(language) : DEFAULT_LOCALE;
    document.documentElement.lang = shown.tag;
    document.documentElement.dataset['theme'] = theme;
    document.documentElement.dataset['mode'] = mode;
  };
  apply();
  loadedTranslations.subscribe(apply);
  PREFERS_DARK.addEventListener(
    'change',
    ({ matches }) => actions.setSystemTheme(matches ? 'dark' : 'light'),
    listening,
  );
  const onStorage = ({ key }: StorageEvent): void => {
    // Other sites may share the origin. The key is null when the storage was cleared.
    if (key === null || key.startsWith('etcd-playground')) readStorage();
  };
  window.addEventListener('storage', onStorage, listening);
  store.subscribe((state, before) => {
    if (state.language !== before.language) void loadLanguage(state.language);
    if (
      state.language !== before.language ||
      state.theme !== before.theme ||
      state.mode !== before.mode
    )
      apply();
  });
}
