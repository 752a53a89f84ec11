/** The format of the search index, which tools/search builds and the page reads. */

import type { Options } from 'minisearch';
import type { LessonText } from '#protocol/lesson-text.ts';
import type { Route } from '#web/store/navigation/route.ts';
import { indexedWords, storedForm } from '#web/features/search/words.ts';

export type TopicKind = 'lesson' | 'quiz' | 'example' | 'puzzle' | 'term' | 'manual';

export interface Topic {
  readonly kind: TopicKind;
  readonly title: LessonText;
  /** The title of the document that a section belongs to. */
  readonly parent?: string;
  readonly place:
    | { readonly type: 'lesson'; readonly name: string }
    | { readonly type: 'page'; readonly route: Route };
}

export interface SearchIndex {
  /** A topic's position is its ID in `words`. */
  readonly topics: readonly Topic[];
  /** Each glossary term's forms in all languages, and the name of the lesson that teaches it. */
  readonly terms: readonly { readonly forms: readonly string[]; readonly lesson: string }[];
  /** The most steps that a topic has. */
  readonly stepCount: number;
  /** The serialized MiniSearch. */
  readonly words: string;
}

/** Each step of a lesson is a field that is named by its index, so a match tells where to open. */
export const indexOptions = (stepCount: number): Options => ({
  fields: ['title', 'keywords', 'text', ...Array.from({ length: stepCount }, (_, at) => `${at}`)],
  tokenize: indexedWords,
  processTerm: storedForm,
});
