/** Loads translations on demand and fills their gaps with English. */

import { createStore } from 'zustand/vanilla';
import { english, type LocaleMessages } from '#i18n/en/page.ts';
import { localeOf } from '#i18n/registry/language.ts';
import type { Language } from '#i18n/locales.ts';
import type { Namespaces, Translation } from '#i18n/registry/namespaces.ts';

export const loadedTranslations = createStore<Partial<Record<Language, Translation>>>(() => ({}));

/** Returns whether a language can be shown without downloading anything. */
export function isLanguageReady(language: Language): boolean {
  return localeOf(language).load === undefined || language in loadedTranslations.getState();
}

/** Downloads a language. If that fails, the page remains usable in English. */
export async function loadLanguage(language: Language): Promise<void> {
  const { load } = localeOf(language);
  if (load === undefined || isLanguageReady(language)) return;
  try {
    const { translation } = await load();
    loadedTranslations.setState({ [language]: translation });
  } catch {
    // The language stays unloaded, so every message falls back to English.
  }
}

const isGroup = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;

function withFallback(fallback: unknown, translated: unknown): unknown {
  if (!isGroup(fallback) || !isGroup(translated)) return translated;
  const group = { ...fallback };
  for (const [key, value] of Object.entries(translated))
    group[key] = withFallback(fallback[key], value);
  return group;
}

/** Keeps the identity of merged messages stable, because components use them as dependencies. */
const merged = new WeakMap<object, unknown>();

/** Returns a namespace's messages, with English wherever the translation has none. */
export function translate<Name extends keyof Namespaces>(
  name: Name,
  fallback: Namespaces[Name],
  translation: Translation | undefined,
): Namespaces[Name] {
  const translated: object | undefined = translation?.[name];
  if (translated === undefined) return fallback;
  if (!merged.has(translated)) merged.set(translated, withFallback(fallback, translated));
  // The merge keeps every key of `fallback`, and `Translation` checks the replacements' types.
  return merged.get(translated) as Namespaces[Name];
}

/** Returns the page's messages for code outside of components. */
export function messagesFor(language: Language): LocaleMessages {
  return translate('page', english, loadedTranslations.getState()[language]);
}
