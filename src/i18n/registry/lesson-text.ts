/** Chooses the translation of a lesson's text. */

import type { LessonText } from '#protocol/lesson-text.ts';
import { isSameLanguage, localeOf } from '#i18n/registry/language.ts';
import type { Language } from '#i18n/locales.ts';

export type LocalizedText = readonly [tag: string, text: string];

/** Returns the text in a language, or else in another region's variant or the lesson's own. */
export function localizeLessonText(text: LessonText, language: Language): LocalizedText {
  const { tag } = localeOf(language);
  const translated = text[tag];
  if (translated !== undefined) return [tag, translated];
  const inline = Object.entries(text);
  return inline.find(([other]) => isSameLanguage(other, tag)) ?? inline[0] ?? [tag, ''];
}
