import { nextLocale, type Locale } from '#i18n/registry/language.ts';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';

/** Returns the locale that the language button switches to, and the button's accessible name. */
export function useLanguageButton(): { readonly next: Locale; readonly label: string } {
  const { header } = useMessages();
  const next = nextLocale(useAppState((state) => state.language));
  return { next, label: header.languageLabel(next.name) };
}
