/** The course's terms in alphabetical order, each with a link to the lesson that teaches it. */

import { useState, type JSX } from 'react';
import { englishCourse } from '#i18n/en/course.ts';
import { Row } from '#web/shared/components/Flex.tsx';
import type { TaughtTerm } from '#web/features/course/glossary/course-terms.ts';
import { useCourseTerms } from '#web/features/course/glossary/use-course-terms.ts';
import { OpenLessonLink } from '#web/features/course/OpenLessonLink.tsx';
import { lessonsNamed } from '#web/shared/course/course-catalog.ts';
import { Sentence } from '#web/features/course/Sentence.tsx';
import { localeOf } from '#i18n/registry/language.ts';
import { PageHeading } from '#web/shared/components/PageHeading.tsx';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { VERBATIM } from '#web/shared/components/verbatim.ts';

function Definition({ term }: { readonly term: TaughtTerm }): JSX.Element {
  const messages = useMessages(englishCourse).glossary;
  return (
    <div>
      <dt>{term.label}</dt>
      <dd>{term.means}</dd>
      {lessonsNamed([term.lesson]).map(({ name, title }) => (
        <dd key={name} className="course-term-lesson">
          {messages.lesson}
          <OpenLessonLink name={name}>
            <Sentence text={title} />
          </OpenLessonLink>
        </dd>
      ))}
    </div>
  );
}

export function GlossaryPage(): JSX.Element {
  const messages = useMessages(englishCourse).glossary;
  const { tag } = localeOf(useAppState((state) => state.language));
  const [query, setQuery] = useState('');
  const wanted = query.trim().toLowerCase();
  const collator = new Intl.Collator(tag, { ignorePunctuation: true });
  const terms = useCourseTerms()
    .filter(({ label, aliases }) => [label, ...aliases].join('\n').toLowerCase().includes(wanted))
    .toSorted((a, b) => collator.compare(a.name, b.name));
  return (
    <>
      <PageHeading title={messages.title} summary={messages.about} />
      <Row gap={12} className="course-search">
        <input
          {...VERBATIM}
          type="search"
          aria-label={messages.search}
          placeholder={messages.search}
          value={query}
          onChange={(event) => setQuery(event.target.value)}
        />
        <small role="status">{messages.count(terms.length)}</small>
      </Row>
      <dl className="course-terms">
        {terms.map((term) => (
          <Definition key={term.id} term={term} />
        ))}
      </dl>
    </>
  );
}
