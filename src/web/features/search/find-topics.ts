/** Ranks the lessons, examples, puzzles, terms and sections of the manual for a query. */

import { elementAt } from '#base/assert.ts';
import type { SearchIndex, Topic, TopicKind } from '#web/features/search/search-index.ts';
import { openWords, type Hit } from '#web/features/search/word-search.ts';
import { isChinese, queryWords, storedForm } from '#web/features/search/words.ts';

export interface FoundTopic extends Topic {
  readonly id: number;
  /** The step at which a lesson opens. */
  readonly stepIndex: number;
  /** Whether the title or keywords have every word of the query in full. */
  readonly isNamed: boolean;
}

export type FindTopics = (query: string) => readonly FoundTopic[];

const TOPICS_MAX = 20;
/** Longer queries are pasted text, and would only take time. */
const WORDS_MAX = 10;
/** Among similar matches, something to watch comes before something to read. */
const KIND_WEIGHTS: Readonly<Record<TopicKind, number>> = {
  lesson: 1,
  example: 0.9,
  puzzle: 0.6,
  term: 0.6,
  manual: 0.6,
  quiz: 0.5,
};
const SYNONYM_WEIGHT = 0.6;
const SYNONYMS_MAX = 4;
/** The lesson that teaches a term comes right after the best title. */
const TEACHER_SCORE = 0.99;
const TITLE_TIER = 2;

type Words = readonly string[];

interface Match {
  readonly id: number;
  /** One for each word that the topic has. */
  readonly hits: readonly Hit[];
  /** `TITLE_TIER` if the title has every word, and otherwise the share that the topic has. */
  readonly tier: number;
  /** From 0 to 1. */
  readonly score: number;
}

const byRank = (a: Match, b: Match): number => b.tier - a.tier || b.score - a.score;
const keyOf = (words: Words): string => storedForm(words.join(''));
const isInTitle = ({ fields }: Hit): boolean => fields.includes('title');

/** Returns the first of the steps that have the most words. */
function bestStep(hits: readonly Hit[]): number {
  const count = (step: number): number =>
    hits.filter(({ fields }) => fields.includes(`${step}`)).length;
  const steps = new Set(hits.flatMap(({ fields }) => fields.map(Number).filter(Number.isInteger)));
  return [...steps].sort((a, b) => count(b) - count(a) || a - b)[0] ?? 0;
}

/** Returns the topics that have at least half of the words, given the hits of each word. */
function combine(
  topics: readonly Topic[],
  byWord: readonly (readonly Hit[])[],
  weight: number,
): readonly Match[] {
  const byTopic = new Map<number, Hit[]>();
  for (const hits of byWord)
    for (const hit of hits) byTopic.set(hit.id, [...(byTopic.get(hit.id) ?? []), hit]);
  const matches = [...byTopic]
    .filter(([, hits]) => hits.length * 2 >= byWord.length)
    .map(([id, hits]) => {
      const share = hits.length / byWord.length;
      const sum = hits.reduce((total, { score }) => total + score, 0);
      const tier = share === 1 && hits.every(isInTitle) ? TITLE_TIER : share;
      return { id, hits, tier, score: sum * KIND_WEIGHTS[elementAt(topics, id).kind] };
    });
  // Rare words score higher, so the scores of synonyms are comparable only on a common scale.
  const best = Math.max(...matches.map(({ score }) => score));
  for (const match of matches) match.score *= weight / best;
  return matches;
}

export async function openIndex(index: SearchIndex): Promise<FindTopics> {
  const { topics } = index;
  const searchWord = await openWords(index);
  const terms = index.terms.map(({ lesson, forms }) => {
    const words = forms.map(queryWords);
    return { lesson, forms: words, keys: new Set(words.map(keyOf)) };
  });
  const termsNamed = (words: Words): typeof terms => {
    const key = keyOf(words);
    return terms.filter(({ keys }) => keys.has(key));
  };
  /** Every text is indexed in all of its languages, so a translation would find little more. */
  const synonymsOf = (words: Words): readonly Words[] =>
    termsNamed(words)
      .flatMap(({ forms }) => forms)
      .filter((form) => !keyOf(form).includes(keyOf(words)))
      .filter((form) => isChinese(words.join('')) || !isChinese(form.join('')));
  /** Returns the query as one word, and with synonyms for all or part of it. */
  const rephrase = (words: Words): readonly Words[] => {
    const partly = words.flatMap((word, at) =>
      synonymsOf([word]).map((form) => words.toSpliced(at, 1, ...form)),
    );
    const all = [...synonymsOf(words), ...partly];
    const distinct = [...new Map(all.map((form) => [keyOf(form), form])).values()];
    return [...(words.length > 1 ? [[words.join('')]] : []), ...distinct.slice(0, SYNONYMS_MAX)];
  };
  return (query) => {
    const words = queryWords(query).slice(0, WORDS_MAX);
    const match = (form: Words, weight: number): readonly Match[] =>
      combine(
        topics,
        form.map((word) => searchWord(word, words.includes(word))),
        weight,
      );
    const teachers = new Set(termsNamed(words).map(({ lesson }) => lesson));
    const promote = (found: Match): Match => {
      const { place } = elementAt(topics, found.id);
      if (place.type !== 'lesson' || !teachers.has(place.name)) return found;
      return { ...found, tier: TITLE_TIER, score: Math.max(found.score, TEACHER_SCORE) };
    };
    const matches = [
      ...match(words, 1),
      ...rephrase(words)
        .flatMap((form) => match(form, SYNONYM_WEIGHT))
        .filter(({ tier }) => tier >= 1),
    ];
    const best = new Map<number, Match>();
    for (const found of matches.map(promote).sort(byRank))
      if (best.size < TOPICS_MAX && !best.has(found.id)) best.set(found.id, found);
    return [...best.values()].map(({ id, hits, tier }) => {
      const topic = elementAt(topics, id);
      const stepIndex = topic.kind !== 'lesson' || hits.some(isInTitle) ? 0 : bestStep(hits);
      return {
        ...topic,
        id,
        stepIndex,
        isNamed: tier >= 1 && hits.every(({ isNamed }) => isNamed),
      };
    });
  };
}
