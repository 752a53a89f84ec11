/** Chooses the translation of a lesson's text. */

import type { LessonText } from '#protocol/lesson-text.ts';
import { DEFAULT_LOCALE, isSameLanguage, localeOf } from '#i18n/registry/language.ts';
import type { Language } from '#i18n/locales.ts';
import type { LessonTranslations } from '#i18n/registry/namespaces.ts';

export type LocalizedText = readonly [tag: string, text: string];

/** Searches all lessons, because texts such as chapter titles are shared between them. */
function findTranslation(english: string, lessons: LessonTranslations): string | undefined {
  return Object.values(lessons).find((texts) => Object.hasOwn(texts, english))?.[english];
}

/**
 * Returns the first available of: the line in the lesson file with the locale's tag, the entry in
 * the language's folder, a line for another region, and the text in the lesson's own language.
 */
export function localizeLessonText(
  text: LessonText,
  language: Language,
  lessons: LessonTranslations = {},
): LocalizedText {
  const { tag } = localeOf(language);
  const english = text[DEFAULT_LOCALE.tag];
  const translated =
    text[tag] ?? (english === undefined ? undefined : findTranslation(english, lessons));
  if (translated !== undefined) return [tag, translated];
  const inline = Object.entries(text);
  return inline.find(([other]) => isSameLanguage(other, tag)) ?? inline[0] ?? [tag, ''];
}
