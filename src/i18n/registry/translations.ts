/** Loads translations for the page and the command line, and fills their gaps with English. */

import { assertDefined } from '#base/assert.ts';
import type { Language } from '#i18n/locales.ts';
import { localeOf } from '#i18n/registry/language.ts';
import { namespaces } from '#i18n/registry/namespaces.ts';

const isGroup = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;

function withFallback(fallback: unknown, translated: unknown): unknown {
  if (!isGroup(fallback) || !isGroup(translated)) return translated;
  const group = { ...fallback };
  for (const [key, value] of Object.entries(translated))
    group[key] = withFallback(fallback[key], value);
  return group;
}

/** Returns a namespace in a language, or `english` itself if its file is missing or unreachable. */
export async function loadMessages<T extends object>(
  english: T,
  language: Language,
  onError?: (error: unknown) => void,
): Promise<T> {
  const name = assertDefined(namespaces.getState().get(english), 'a call to defineNamespace');
  const { loadPage } = localeOf(language);
  if (loadPage === undefined) return english;
  try {
    // The list of files stays out of the entry bundle, and the first screen does not wait for it.
    const file = await (name === 'page'
      ? loadPage()
      : (await import('#i18n/translation-files.ts')).TRANSLATION_FILES[language]?.(name));
    // The merge keeps every English key, and each translation declares its type.
    return withFallback(english, file?.messages ?? {}) as T;
  } catch (error) {
    onError?.(error);
    return english;
  }
}
