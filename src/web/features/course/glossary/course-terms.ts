/** Lists the terms of the course's glossary, and finds the one that a phrase names. */

import { COURSE_LESSONS } from '#protocol/course/outline.ts';
import {
  isForm,
  localizeTerms,
  termMatcher,
  type LocalTerm,
  type TermMatcher,
  type TermsById,
} from '#i18n/glossary.ts';
import { englishEtcdTerms } from '#i18n/en/etcd-terms.ts';
import { englishRaftTerms } from '#i18n/en/raft-terms.ts';

export interface TaughtTerm extends LocalTerm {
  /** The ID of the lesson that teaches it. */
  readonly lesson: string;
}

type TermsByLesson = Readonly<Record<string, TermsById>>;

/** Returns all terms in course order. A translated term also has its English forms. */
export function courseTerms(translated: TermsByLesson): readonly TaughtTerm[] {
  const english: TermsByLesson = { ...englishRaftTerms, ...englishEtcdTerms };
  return Object.entries(english).flatMap(([lesson, terms]) =>
    localizeTerms(terms, translated[lesson]).map((term) => ({ ...term, lesson })),
  );
}

/**
 * Returns the term that a whole phrase names, ignoring backticks and text in parentheses. Some
 * words, such as "snapshot", gain a second meaning during the course. They have the meaning that
 * was taught most recently, unless only another matches their capitalization, as with "Lease".
 * @param lesson the ID of the lesson that contains the phrase
 */
export function findTerm(
  terms: readonly TaughtTerm[],
  phrase: string,
  lesson: string,
): TaughtTerm | undefined {
  const wanted = phrase.replace(/`|[(（][^()（）]*[)）]/gu, '').trim();
  const formsOf = ({ name, aliases }: TaughtTerm): readonly string[] => [name, ...aliases];
  const matches = terms.filter((term) =>
    formsOf(term).some((form) => isForm(form.toLowerCase(), wanted.toLowerCase())),
  );
  const place = COURSE_LESSONS.indexOf(lesson);
  const taught = matches.filter((term) => COURSE_LESSONS.indexOf(term.lesson) <= place);
  return (
    taught.findLast((term) => formsOf(term).some((form) => isForm(form, wanted))) ??
    taught.at(-1) ??
    matches[0]
  );
}

/** Returns the matcher for the text of one lesson. */
export const lessonMatcher = (terms: readonly TaughtTerm[], lesson: string): TermMatcher =>
  termMatcher(terms, (phrase) => findTerm(terms, phrase, lesson));
