import type { Playground } from '#web/store/playground.ts';
import { messagesFor } from '#web/shared/hooks/playground-context.ts';

export const PREFERS_DARK = window.matchMedia('(prefers-color-scheme: dark)');

/**
 * Applies the language, title and theme to the document, and follows the system's theme and other
 * tabs.
 */
export function syncDocument(
  { store, actions, readStorage }: Playground,
  listening: AddEventListenerOptions = {},
): void {
  const apply = (): void => {
    const { language, theme, mode } = store.getState();
    document.documentElement.lang = language === 'zh' ? 'zh-CN' : 'en';
    document.documentElement.dataset['theme'] = theme;
    document.documentElement.dataset['mode'] = mode;
    document.title = messagesFor(language).name;
  };
  apply();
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
    if (
      state.language !== before.language ||
      state.theme !== before.theme ||
      state.mode !== before.mode
    )
      apply();
  });
}
