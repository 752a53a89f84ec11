/** Reads the catalogs in each language's `search` folder. A language may leave any of them out. */

import { existsSync } from 'node:fs';

import { LOCALES } from '#i18n/locales.ts';
import type { SearchHints, Synonyms } from '#i18n/registry/search-hints.ts';
import type { Topic } from '#web/features/search/search-index.ts';

const I18N = new URL('../../src/i18n/', import.meta.url);
const TAGS = LOCALES.map(({ tag }) => tag);

/** Returns a topic's key in the hints, such as `quorum` or `guide/teach-a-class#present`. */
export const addressOf = ({ place }: Topic): string =>
  place.type === 'lesson'
    ? place.name
    : [place.route.path, place.route.section].filter(Boolean).join('#');

export const phrasesOf = (list: string): string[] => list.split(/[,，]\s*/);

const readCatalogs = <T>(tags: readonly string[], names: readonly string[]): Promise<T[]> =>
  Promise.all(
    tags
      .flatMap((tag) => names.map((name) => new URL(`${tag}/search/${name}.ts`, I18N)))
      .filter((file) => existsSync(file))
      // The compiler checks each catalog against its declared type.
      .map((file) => import(file.href) as Promise<T>),
  );

export async function readHints(tags: readonly string[] = TAGS): Promise<readonly SearchHints[]> {
  const names = ['lessons', 'examples', 'manual'];
  return (await readCatalogs<{ hints: SearchHints }>(tags, names)).map(({ hints }) => hints);
}

/** Returns the ID and phrases of each group in each language. */
export async function readSynonyms(): Promise<readonly (readonly [string, string[]])[]> {
  const catalogs = await readCatalogs<{ synonyms: Synonyms }>(TAGS, ['synonyms']);
  return catalogs
    .flatMap(({ synonyms }) => Object.entries(synonyms))
    .map(([id, phrases]) => [id, phrasesOf(phrases)]);
}
