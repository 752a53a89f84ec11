import { readdirSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { currentLessonName } from '#protocol/course/outline.ts';
import { readLesson } from '#runtime/lessons/read-lesson.ts';
import { englishData } from '#i18n/en/data.ts';
import { english } from '#i18n/en/page.ts';
import { languageFor, localeOf, nextLocale, supportedLanguages } from '#i18n/registry/language.ts';
import { localizeLessonText } from '#i18n/registry/lesson-text.ts';
import { LOCALES, type Language } from '#i18n/locales.ts';
import type { LessonTranslations, Translation } from '#i18n/registry/namespaces.ts';
import {
  isLanguageReady,
  loadLanguage,
  messagesFor,
  translate,
} from '#i18n/registry/translations.ts';
import { chinese } from '#i18n/zh-CN/page.ts';
import { readPreferences } from '#web/store/saved/preferences.ts';

const translation: Translation = { page: { header: { share: 'Partager' } } };

// These tags are reserved for private use, so they cannot collide with a real translation.
const TEST_LOCALES = [
  { id: 'qab', tag: 'qab', name: 'Offline', load: () => Promise.reject(new Error('offline')) },
  { id: 'qaa', tag: 'qaa-FR', name: 'Test', load: async () => ({ translation }) },
];

describe('a newly registered language', () => {
  const registered = LOCALES.length;
  let added: Language;

  beforeAll(() => {
    Array.prototype.push.apply(LOCALES, TEST_LOCALES);
    added = languageFor(['qaa']);
  });

  afterAll(() => {
    Array.prototype.splice.call(LOCALES, registered, TEST_LOCALES.length);
  });

  it("is detected from the browser's languages", () => {
    expect(localeOf(languageFor(['qzz', 'QAA-ca', 'en'])).tag).toBe('qaa-FR');
  });

  it('is part of the cycle of the language button', () => {
    expect(nextLocale('en').id).toBe('zh');
    expect(nextLocale(languageFor(['qab'])).id).toBe('qaa');
    expect(nextLocale(added).id).toBe('en');
  });

  it('is restored from the preferences', () => {
    const stored = JSON.stringify({ language: added });
    const storage = { getItem: () => stored, setItem: vi.fn(), removeItem: vi.fn() };
    expect(readPreferences(storage).language).toBe('qaa');
  });

  it('loads on demand and falls back to English for missing messages', async () => {
    expect(isLanguageReady(added)).toBe(false);
    await loadLanguage(added);
    expect(messagesFor(added)).toEqual({
      ...english,
      header: { ...english.header, share: 'Partager' },
    });
    expect(messagesFor(added)).toBe(messagesFor(added));
    expect(translate('data', englishData, { page: {} })).toBe(englishData);
  });

  it('is shown in English if its download fails', async () => {
    await loadLanguage(languageFor(['qab']));
    expect(messagesFor(languageFor(['qab']))).toBe(english);
  });

  it('translates lessons from its folder, unless the lesson has an inline translation', () => {
    const lessons = { first: { Yes: 'Oui' } };
    const localize = (text: Record<string, string>) => localizeLessonText(text, added, lessons);
    expect(localize({ en: 'Yes', 'zh-CN': '是' })).toEqual(['qaa-FR', 'Oui']);
    expect(localize({ en: 'Yes', 'qaa-FR': 'Si' })).toEqual(['qaa-FR', 'Si']);
    expect(localize({ en: 'No', 'zh-CN': '否' })).toEqual(['en', 'No']);
  });
});

it('adds no English to a complete translation', async () => {
  await loadLanguage('zh');
  expect(messagesFor('zh')).toEqual(chinese);
});

describe('lesson translations', () => {
  const paths = readdirSync('content', { recursive: true, encoding: 'utf8' });

  function englishTexts(value: unknown): readonly unknown[] {
    if (typeof value !== 'object' || value === null) return [];
    return 'en' in value ? [value.en] : Object.values(value).flatMap(englishTexts);
  }

  function textsOfLesson(name: string): readonly unknown[] {
    if (name === 'course')
      return englishTexts(JSON.parse(readFileSync('content/course.json', 'utf8')));
    const path = paths.find((each) => basename(each) === `${currentLessonName(name)}.play`);
    if (path === undefined) return [];
    return englishTexts(readLesson(readFileSync(`content/${path}`, 'utf8')));
  }

  const staleEntries = (lessons: LessonTranslations): readonly string[] =>
    Object.entries(lessons).flatMap(([name, texts]) => {
      const current = textsOfLesson(name);
      return Object.keys(texts)
        .filter((text) => !current.includes(text))
        .map((text) => `${name}: ${text}`);
    });

  it('are stale if their text or lesson no longer exists', () => {
    const title = String(textsOfLesson('terms-and-elections')[0]);
    expect(
      staleEntries({ '03-first-election': { [title]: 'a', Old: 'b' }, removed: { Yes: 'c' } }),
    ).toEqual(['03-first-election: Old', 'removed: Yes']);
  });

  it('can translate the chapters and paths', () => {
    expect(staleEntries({ course: { Introduction: 'a', Old: 'b' } })).toEqual(['course: Old']);
  });

  it('have no stale entries in any language', async () => {
    for (const { tag, load } of supportedLanguages().map(localeOf))
      expect(staleEntries((await load?.())?.translation.lessons ?? {}), tag).toEqual([]);
  });
});
