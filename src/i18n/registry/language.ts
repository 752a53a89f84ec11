/** Lookups in the locale registry. */

import { LOCALES, type Language } from '#i18n/locales.ts';

export interface Locale {
  /** Stored in the user's preferences and accepted by `--lang`, so it must never change. */
  readonly id: Language;
  /** BCP 47 tag. It names the language's folders, and is used in `lang` attributes and lessons. */
  readonly tag: string;
  /** The language's own name for itself, shown on the language button. */
  readonly name: string;
  /** Absent for English, which is bundled with the components that show it. */
  readonly loadPage?: () => Promise<{ readonly messages: object }>;
}

/** The languages' own names, separated by slashes. */
export const LANGUAGE_NAMES: string = LOCALES.map(({ name }) => name).join(' / ');

export const DEFAULT_LOCALE: Locale = LOCALES[0];
export const supportedLanguages = (): readonly Language[] => LOCALES.map(({ id }) => id);

export function localeOf(language: Language): Locale {
  return LOCALES.find(({ id }) => id === language) ?? DEFAULT_LOCALE;
}

/** Returns the locale that the language button switches to. */
export function nextLocale(language: Language): Locale {
  return LOCALES[supportedLanguages().indexOf(language) + 1] ?? DEFAULT_LOCALE;
}

const primarySubtag = (tag: string): string => tag.toLowerCase().replace(/-.*/, '');

/** Returns whether two tags name the same language, ignoring script and region. */
export const isSameLanguage = (a: string, b: string): boolean =>
  primarySubtag(a) === primarySubtag(b);

/** Returns the first supported language in the browser's preference list. */
export function languageFor(preferredTags: readonly string[]): Language {
  for (const preferred of preferredTags) {
    const locale =
      LOCALES.find(({ tag }) => tag.toLowerCase() === preferred.toLowerCase()) ??
      LOCALES.find(({ tag }) => isSameLanguage(tag, preferred));
    if (locale !== undefined) return locale.id;
  }
  return DEFAULT_LOCALE.id;
}
