/** The language on the screen. It follows the selected language once the text has downloaded. */

import { createStore } from 'zustand/vanilla';
import { english as englishPage } from '#i18n/en/page.ts';
import type { Language } from '#i18n/locales.ts';
import { DEFAULT_LOCALE } from '#i18n/registry/language.ts';
import { namespaces } from '#i18n/registry/namespaces.ts';
import { loadMessages } from '#i18n/registry/translations.ts';
import { isLoadFailure } from '#web/store/load-failure.ts';

/** Dispatches `error` when a catalog fails to download. A partial translation is not a failure. */
export const catalogDownloads = new EventTarget();

function reportFailure(error: unknown): void {
  if (isLoadFailure(error)) catalogDownloads.dispatchEvent(new Event('error'));
}

/** A language's namespaces. React needs the same promise and messages in every render. */
class Translation {
  readonly language: Language;
  readonly #downloads = new Map<object, Promise<unknown>>();
  readonly #loaded = new Map<object, object>();

  constructor(language: Language) {
    this.language = language;
  }

  /** Downloads a namespace once. Returns undefined for English. */
  download(english: object): Promise<unknown> | undefined {
    if (this.language === DEFAULT_LOCALE.id) return undefined;
    const download: Promise<unknown> =
      this.#downloads.get(english) ??
      loadMessages(english, this.language, reportFailure).then((messages) => {
        this.#loaded.set(english, messages);
        // Without this mark, React's `use` suspends once even for a promise that has resolved.
        void Object.assign(download, { status: 'fulfilled' });
      });
    this.#downloads.set(english, download);
    return download;
  }

  messages<T extends object>(english: T): T {
    // Messages are stored under the English ones, which have the same type.
    return (this.#loaded.get(english) ?? english) as T;
  }
}

const ENGLISH = new Translation(DEFAULT_LOCALE.id);
let selected = ENGLISH;

export const shownTranslation = createStore(() => ENGLISH);

const downloadNamespaces = (): readonly Promise<unknown>[] =>
  [...namespaces.getState().keys()].flatMap((english) => selected.download(english) ?? []);

// A feature's namespaces download together as soon as its code arrives, not one per render.
namespaces.subscribe(downloadNamespaces);

/**
 * Downloads every namespace in use and then switches them all at once, so that nothing on the
 * screen suspends or flashes in English. If the download fails, the page remains usable in English.
 * @param onReady called synchronously for English
 */
export function showLanguage(language: Language, onReady?: () => void): void {
  if (selected.language !== language) selected = new Translation(language);
  const translation = selected;
  const show = (): void => {
    const isTranslated = translation.messages(englishPage) !== englishPage;
    if (translation === selected)
      shownTranslation.setState(isTranslated ? translation : ENGLISH, true);
    onReady?.();
  };
  const downloads = downloadNamespaces();
  if (downloads.length === 0) show();
  else void Promise.all(downloads).then(show);
}

/** Returns a namespace's messages for code outside of components. */
export const shownMessages = <T extends object>(english: T): T =>
  shownTranslation.getState().messages(english);
