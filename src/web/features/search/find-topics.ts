/** Ranks the lessons, examples, puzzles, terms and sections of the manual for a query. */

import { elementAt } from '#base/assert.ts';
import { covers, meaningFinder } from '#web/features/search/meanings.ts';
import type { SearchIndex, Topic, TopicKind } from '#web/features/search/search-index.ts';
import { openWords, type Hit } from '#web/features/search/word-search.ts';
import { isChinese, nameWord, queryWords, storedForm } from '#web/features/search/words.ts';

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
const WORDS_MAX = 16;
/** A topic with a smaller share of the query's words has them by chance. */
const SHARE_MIN = 1 / 3;
/** Among similar matches, something to watch comes before something to read. */
const KIND_WEIGHTS: Readonly<Record<TopicKind, number>> = {
  lesson: 1,
  example: 0.9,
  puzzle: 0.6,
  manual: 0.6,
  term: 0.5,
  quiz: 0.5,
};
const REFERENCE_WEIGHT = 0.4;
/** A title that has every word is probably the one that is being typed. */
const TITLE_WEIGHT = 4;
/** A query that says all that a title says, in any words, is probably about that topic. */
const RESTATED_WEIGHT = 2.5;
const SYNONYM_WEIGHT = 0.7;
/** Chinese words that share a character are often related. */
const CHARACTER_WEIGHT = 0.3;

interface Match {
  readonly id: number;
  /** One for each word that the topic has. */
  readonly hits: Hit[];
  /** How many of the query's words and synonyms the topic has. */
  count: number;
  /** How many of those words only repeat a synonym that is counted too. */
  repeats: number;
  /** The query's words and meanings that the title has. */
  readonly inTitle: string[];
  sum: number;
}

const isInTitle = ({ fields }: Hit): boolean => fields.includes('title');

const weightOf = ({ kind, place }: Topic): number =>
  place.type === 'page' && place.route.path?.startsWith('reference/') === true
    ? REFERENCE_WEIGHT
    : KIND_WEIGHTS[kind];

/** Returns the first step that shows all the words, or the start if the title has one of them. */
function stepShowing(hits: readonly Hit[]): number {
  if (hits.some(isInTitle)) return 0;
  const steps = (hits[0]?.fields ?? [])
    .filter((field) => hits.every(({ fields }) => fields.includes(field)))
    .map(Number)
    .filter(Number.isInteger);
  return steps.length > 0 ? Math.min(...steps) : 0;
}

const distinct = (words: Iterable<string>): readonly string[] =>
  [...new Set(words)].slice(0, WORDS_MAX);

export async function openIndex(index: SearchIndex): Promise<FindTopics> {
  const { topics } = index;
  const searchWord = await openWords(index);
  const meaningsOf = meaningFinder(index.synonyms);
  /** Returns a text's meanings, and its words that have none. */
  const ideasOf = (text: string): readonly string[] => {
    const meanings = meaningsOf(text);
    const others = queryWords(text).filter((word) => !meanings.some((each) => covers(each, word)));
    return [...meanings.map(({ word }) => word), ...others.map(storedForm)];
  };
  return (query) => {
    const words = distinct(queryWords(query));
    const meanings = meaningsOf(query);
    const matches = new Map<number, Match>();
    const add = (word: string, hit: Hit, weight: number, count: number): Match => {
      const { id } = hit;
      const match = matches.get(id) ?? { id, hits: [], count: 0, repeats: 0, sum: 0, inTitle: [] };
      matches.set(id, match);
      match.sum += hit.score * weight;
      match.count += count;
      if (isInTitle(hit)) match.inTitle.push(storedForm(word));
      return match;
    };
    const addAll = (others: readonly string[], weight: number, count: number): void => {
      for (const word of others)
        for (const hit of searchWord(word, false)) add(word, hit, weight, count);
    };
    for (const word of words) {
      const hits = searchWord(word, true);
      const meaning = meanings.find((each) => covers(each, word));
      const synonymous = new Set(meaning && searchWord(meaning.word, false).map(({ id }) => id));
      const share = synonymous.size > hits.length ? hits.length / synonymous.size : 1;
      for (const hit of hits) {
        // "Server" is rare only because most topics say "member", so it tells little about a topic.
        // But a title or keyword with that very word is a better match than one with a synonym.
        const match = add(word, hit, hit.isNamed ? 1 : Math.sqrt(share), 1);
        match.hits.push(hit);
        if (synonymous.has(hit.id)) match.repeats += hit.isNamed ? share : 1;
      }
    }
    addAll(distinct(meanings.map(({ word }) => word)), SYNONYM_WEIGHT, 1);
    // "Read index" also finds "ReadIndex".
    if (words.length > 1) addAll([words.join('')], 1, words.length);
    const pairs = words.filter((word) => isChinese(word) && word.length > 1);
    addAll(distinct(pairs.join('')), CHARACTER_WEIGHT, 0);

    const exact = new Set(searchWord(nameWord(query), false).map(({ id }) => id));
    const titleWeight = ({ id, hits, inTitle }: Match): number => {
      if (exact.has(id)) return 1;
      if (hits.length === words.length && hits.every(isInTitle)) return TITLE_WEIGHT;
      const isRestated =
        inTitle.length > 1 &&
        Object.values(elementAt(topics, id).title)
          .map(ideasOf)
          .some((ideas) => ideas.length > 1 && ideas.every((idea) => inTitle.includes(idea)));
      return isRestated ? RESTATED_WEIGHT : 1;
    };
    // This is MiniSearch's own formula, applied to the cached hits of each word.
    const scoreOf = (match: Match): number =>
      match.sum *
      (match.count - match.repeats) *
      titleWeight(match) *
      weightOf(elementAt(topics, match.id));
    return [...matches.values()]
      .filter(({ count }) => count >= words.length * SHARE_MIN)
      .map((match) => ({ ...match, score: scoreOf(match) }))
      .sort((a, b) => Number(exact.has(b.id)) - Number(exact.has(a.id)) || b.score - a.score)
      .slice(0, TOPICS_MAX)
      .map(({ id, hits }) => {
        const topic = elementAt(topics, id);
        const hasAll = hits.length === words.length;
        return {
          ...topic,
          id,
          stepIndex: topic.kind === 'lesson' && hasAll ? stepShowing(hits) : 0,
          isNamed: hasAll && hits.every(({ isNamed }) => isNamed),
        };
      });
  };
}
