import type { Language } from '#i18n/locales.ts';
import { isLanguageReady, loadLanguage } from '#i18n/registry/translations.ts';

/** Delays the first render until the language has loaded, so that English does not flash. */
export function whenLanguageReady(language: Language, render: () => void): void {
  if (isLanguageReady(language)) render();
  else void loadLanguage(language).then(render);
}
