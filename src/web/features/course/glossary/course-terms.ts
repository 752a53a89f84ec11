/** Lists the terms of the course's glossary, and finds the one that a phrase names. */

import { COURSE_LESSONS } from '#protocol/course/outline.ts';
import type { CourseTerm } from '#i18n/course-term.ts';
import { englishEtcdTerms } from '#i18n/en/etcd-terms.ts';
import { englishRaftTerms } from '#i18n/en/raft-terms.ts';

export interface TaughtTerm extends CourseTerm {
  readonly id: string;
  /** The ID of the lesson that teaches it. */
  readonly lesson: string;
  /** The name, followed by the English name if that differs. */
  readonly label: string;
}

type TermsByLesson = Readonly<Record<string, Readonly<Record<string, CourseTerm>>>>;

/** Returns all terms in course order. A translated term also has its English forms. */
export function courseTerms(translated: TermsByLesson): readonly TaughtTerm[] {
  const english: TermsByLesson = { ...englishRaftTerms, ...englishEtcdTerms };
  return Object.entries(english).flatMap(([lesson, terms]) =>
    Object.entries(terms).map(([id, original]) => {
      const { name, means, aliases } = translated[lesson]?.[id] ?? original;
      const label = name === original.name ? name : `${name} (${original.name})`;
      const forms = new Set([...aliases, original.name, ...original.aliases]);
      return { id, lesson, name, label, means, aliases: [...forms] };
    }),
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
  const formsOf = ({ name, aliases }: TaughtTerm): readonly string[] =>
    [name, ...aliases].flatMap((form) => [form, `${form}s`]);
  const matches = terms.filter((term) =>
    formsOf(term).some((form) => form.toLowerCase() === wanted.toLowerCase()),
  );
  const place = COURSE_LESSONS.indexOf(lesson);
  const taught = matches.filter((term) => COURSE_LESSONS.indexOf(term.lesson) <= place);
  return taught.findLast((term) => formsOf(term).includes(wanted)) ?? taught.at(-1) ?? matches[0];
}
