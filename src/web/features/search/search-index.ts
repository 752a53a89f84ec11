/** The format of the search index, which tools/search builds and the page reads. */

import type { Options } from 'minisearch';
import type { LessonText } from '#protocol/lesson-text.ts';
import type { Route } from '#web/store/navigation/route.ts';
import { storedForm } from '#web/features/search/words.ts';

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
  /** Groups of phrases that mean the same, in all languages. */
  readonly synonyms: readonly (readonly string[])[];
  /** The most steps that a topic has. */
  readonly stepCount: number;
  /** The serialized MiniSearch. */
  readonly words: string;
}

/** `names` holds the whole queries that put a topic first, such as its title. */
const FIELDS = ['names', 'title', 'keywords', 'hints', 'text'];

/** What a lesson's step shows on arrival is a field that is named by the step's index. */
export const indexOptions = (stepCount: number): Options => ({
  fields: [...FIELDS, ...Array.from({ length: stepCount }, (_, at) => `${at}`)],
  processTerm: storedForm,
});
