/** Finds the language folders, and adds their text to the notices that need no JavaScript. */

import { existsSync } from 'node:fs';
import * as v from 'valibot';
import type { Plugin } from 'vite';

import { listFolder } from '../../src/node/files/list-folder.ts';
import { readContentFile } from '../docs/content-file.ts';
import { withBrowserVersions } from './browsers.ts';

const I18N = new URL('../../src/i18n/', import.meta.url);

const LOCALE_FILE = v.strictObject({
  id: v.optional(v.string()),
  name: v.string(),
  notices: v.optional(v.record(v.string(), v.string()), {}),
});

const fileCount = (tag: string): number => listFolder(new URL(tag, I18N)).length;

/** Every language other than English. The language button offers the most complete one first. */
export const TRANSLATED_LOCALES = listFolder(I18N)
  .toSorted()
  .flatMap((tag) => {
    const file = new URL(`${tag}/locale.json`, I18N);
    if (!existsSync(file)) return [];
    const { id = tag, ...locale } = v.parse(LOCALE_FILE, JSON.parse(readContentFile(file)));
    return [{ id, tag, ...locale }];
  })
  .toSorted((a, b) => fileCount(b.tag) - fileCount(a.tag));

/** Replaces `{{name}}` with all translations of that notice. */
export const withTranslations = (html: string): string =>
  html.replaceAll(/\{\{(\w+)\}\}/g, (_, name: string) =>
    ['', ...TRANSLATED_LOCALES.flatMap(({ notices }) => notices[name] ?? [])].join(' / '),
  );

export const translatedNotices = (): Plugin => ({
  name: 'playground:translated-notices',
  transformIndexHtml: (html) => withBrowserVersions(withTranslations(html)),
});
