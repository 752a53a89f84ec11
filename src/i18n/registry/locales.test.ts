import { existsSync } from 'node:fs';
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { englishData } from '#i18n/en/data.ts';
import { english } from '#i18n/en/page.ts';
import { LOCALES, type Language } from '#i18n/locales.ts';
import { languageFor, localeOf, nextLocale } from '#i18n/registry/language.ts';
import { localizeLessonText } from '#i18n/registry/lesson-text.ts';
import { namespaces } from '#i18n/registry/namespaces.ts';
import { showLanguage, shownMessages, shownTranslation } from '#web/store/shown-language.ts';
import { loadMessages } from '#i18n/registry/translations.ts';
import { TRANSLATION_FILES } from '#i18n/translation-files.ts';
import { listFolder } from '#node/files/list-folder.ts';
import { readPreferences } from '#web/store/saved/preferences.ts';

const messages = { header: { share: 'Partager' } };
const show = (language: Language) =>
  new Promise<void>((done) => {
    showLanguage(language, done);
  });

afterEach(() => showLanguage('en'));

// These tags are reserved for private use, so they cannot collide with a real translation.
const TEST_LOCALES = [
  { id: 'qab', tag: 'qab', name: 'Offline', loadPage: () => Promise.reject(new Error('offline')) },
  { id: 'qaa', tag: 'qaa-FR', name: 'Test', loadPage: async () => ({ messages }) },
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
    expect(nextLocale('en').id).toBe(LOCALES[1].id);
    expect(nextLocale(languageFor(['qab'])).id).toBe('qaa');
    expect(nextLocale(added).id).toBe('en');
  });

  it('is restored from the preferences', () => {
    const stored = JSON.stringify({ language: added });
    const storage = { getItem: () => stored, setItem: vi.fn(), removeItem: vi.fn() };
    expect(readPreferences(storage).language).toBe('qaa');
  });

  it('loads on demand and falls back to English for missing messages', async () => {
    const shown = show(added);
    expect(shownMessages(english)).toBe(english);
    await shown;
    expect(shownMessages(english)).toEqual({
      ...english,
      header: { ...english.header, share: 'Partager' },
    });
    expect(shownMessages(english)).toBe(shownMessages(english));
    expect(shownMessages(englishData)).toEqual(englishData);
  });

  it('is shown in English if its download fails', async () => {
    await show(languageFor(['qab']));
    expect(shownMessages(english)).toBe(english);
    expect(shownTranslation.getState().language).toBe('en');
  });

  it('stays on the screen until the next language has loaded', async () => {
    await show(added);
    const next = show('zh');
    expect(shownMessages(english).header.share).toBe('Partager');
    await next;
    expect(shownMessages(englishData)).toEqual(await loadMessages(englishData, 'zh'));
  });

  it('is not shown if the user has moved on before it loads', async () => {
    await Promise.all([show(added), show('en')]);
    expect(shownMessages(english)).toBe(english);
  });

  it("falls back to another region and then to the lesson's own language", () => {
    const localize = (text: Record<string, string>) => localizeLessonText(text, added);
    expect(localize({ en: 'Yes', qaa: 'Oui', 'qaa-FR': 'Si' })).toEqual(['qaa-FR', 'Si']);
    expect(localize({ en: 'Yes', qaa: 'Oui' })).toEqual(['qaa', 'Oui']);
    expect(localize({ en: 'No', 'zh-CN': '否' })).toEqual(['en', 'No']);
  });
});

describe('language folders', () => {
  const namesIn = (tag: string): string[] =>
    listFolder(`src/i18n/${tag}`).flatMap((file) => /^([\w-]+)\.ts$/.exec(file)?.[1] ?? []);

  beforeAll(() => Promise.all(namesIn('en').map((name) => import(`../en/${name}.ts`))));

  it('are all registered (to fix, run npm run docs)', () => {
    const tags = listFolder('src/i18n').filter((tag) => existsSync(`src/i18n/${tag}/page.ts`));
    expect(LOCALES.map(({ tag }) => tag).toSorted()).toEqual(tags.toSorted());
  });

  it('name each namespace after its file', () => {
    expect([...namespaces.getState().values()].toSorted()).toEqual(namesIn('en').toSorted());
  });

  it.each(LOCALES.slice(1))('contain only namespaces in $tag', async ({ id, tag }) => {
    for (const name of namesIn(tag)) {
      expect(namesIn('en')).toContain(name);
      expect(await TRANSLATION_FILES[id]?.(name), name).toHaveProperty('messages');
    }
  });

  it('translate everything into Chinese', async () => {
    for (const [original, name] of namespaces.getState()) {
      const file = await TRANSLATION_FILES['zh']?.(name);
      expect(await loadMessages(original, 'zh'), name).toEqual(file?.messages);
    }
  });
});
