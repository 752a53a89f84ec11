/** Looks up single words in the index. */

import MiniSearch, { type Query, type SearchResult } from 'minisearch';
import { indexOptions, type SearchIndex } from '#web/features/search/search-index.ts';
import { isChinese, storedForm } from '#web/features/search/words.ts';

/** A topic that has the word. */
export interface Hit {
  readonly id: number;
  readonly score: number;
  readonly fields: readonly string[];
  /** Whether the title or keywords have the word in full. */
  readonly isNamed: boolean;
}

/** @param isLoose whether the word may be a prefix or have a typo */
export type SearchWord = (word: string, isLoose: boolean) => readonly Hit[];

const STEP_BOOST = 0.3;
const CACHED_MAX = 200;

/** Returns the word with each pair of neighboring letters swapped, which counts as two edits. */
const swapsOf = (word: string): string[] =>
  Array.from(
    { length: word.length - 1 },
    (_, at) => word.slice(0, at) + word.charAt(at + 1) + word.charAt(at) + word.slice(at + 2),
  );

/** Only a word that no topic has counts as a typo. */
function searchLoosely(engine: MiniSearch, word: string): readonly SearchResult[] {
  if (isChinese(word)) {
    const named = engine.search(word);
    // Long texts are indexed only as pairs, so a character that only they have is a prefix.
    return named.length > 0 ? named : engine.search(word, { prefix: true });
  }
  if (/^(?:\d+|.)$/.test(word)) return engine.search(word);
  // Two letters start too many words of the text.
  if (word.length === 2)
    return engine.search({ queries: [word, { queries: [word], prefix: true, fields: ['title'] }] });
  const found = engine.search(word, { prefix: true });
  if (found.length > 0 || word.length < 4 || word.length > 24) return found;
  const near = (fuzzy: number): Query => ({ queries: [word], fuzzy });
  const close = engine.search({ queries: [near(1), ...swapsOf(word)] });
  return close.length > 0 || word.length < 7 ? close : engine.search(near(2));
}

/** Reads the index in slices, so that the page still responds to keys. */
export async function openWords({ words, stepCount }: SearchIndex): Promise<SearchWord> {
  const options = indexOptions(stepCount);
  const boost = Object.fromEntries(options.fields.map((field) => [field, STEP_BOOST]));
  const engine = await MiniSearch.loadJSONAsync(words, {
    ...options,
    searchOptions: {
      tokenize: (word) => [word],
      boost: { ...boost, title: 4, keywords: 3, hints: 4, text: 1 },
      weights: { prefix: 0.2, fuzzy: 0.45 },
    },
  });
  // A key changes only one word of the query.
  const cache = new Map<string, readonly Hit[]>();
  return (word, isLoose) => {
    const key = `${isLoose} ${word}`;
    const known = cache.get(key);
    if (known !== undefined) return known;
    const stored = storedForm(word);
    const results = isLoose ? searchLoosely(engine, word) : engine.search(word);
    const hits = results.map(({ id, score, match }) => {
      const inFull = Object.hasOwn(match, stored) ? match[stored] : undefined;
      const isNamed = inFull?.some((field) => field === 'title' || field === 'keywords') === true;
      return { id: Number(id), score, fields: Object.values(match).flat(), isNamed };
    });
    if (cache.size >= CACHED_MAX) cache.clear();
    cache.set(key, hits);
    return hits;
  };
}
