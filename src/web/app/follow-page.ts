import type { Playground } from '#web/store/playground.ts';
import { wordsOf } from '#web/shared/hooks/playground-context.ts';

export const DARK_SYSTEM = window.matchMedia('(prefers-color-scheme: dark)');

/**
 * Applies the language, title and theme to the document, and follows the system's theme and other
 * tabs.
 */
export function followPage(
  { store, actions, readStorage }: Playground,
  listening: AddEventListenerOptions = {},
): void {
  const apply = (): void => {
    const { language, theme, mode } = store.getState();
    document.documentElement.lang = language === 'zh' ? 'zh-CN' : 'en';
    document.documentElement.dataset['theme'] = theme;
    document.documentElement.dataset['mode'] = mode;
    document.title = wordsOf(language).name;
  };
  apply();
  DARK_SYSTEM.addEventListener(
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
    if (
      state.language !== before.language ||
      state.theme !== before.theme ||
      state.mode !== before.mode
    )
      apply();
  });
}
