/** The course's terms in alphabetical order, each with a link to the lesson that teaches it. */

import { useEffect, useRef, useState, type JSX } from 'react';
import { englishCourse } from '#i18n/en/course.ts';
import type { Route } from '#web/store/navigation/route.ts';
import { Row } from '#web/shared/components/Flex.tsx';
import type { TaughtTerm } from '#web/features/course/glossary/course-terms.ts';
import { useCourseTerms } from '#web/features/course/glossary/use-course-terms.ts';
import { OpenLessonLink } from '#web/features/course/OpenLessonLink.tsx';
import { lessonsNamed } from '#web/shared/course/course-catalog.ts';
import { Sentence } from '#web/features/course/Sentence.tsx';
import { localeOf } from '#i18n/registry/language.ts';
import { PageHeading } from '#web/shared/components/PageHeading.tsx';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { openSection } from '#web/shared/hooks/host-page.ts';
import { VERBATIM } from '#web/shared/components/verbatim.ts';

interface DefinitionProps {
  readonly term: TaughtTerm;
  /** The route, if it leads to this term. */
  readonly link: Route | undefined;
}

function Definition({ term, link }: DefinitionProps): JSX.Element {
  const messages = useMessages(englishCourse).glossary;
  const entry = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (link === undefined) return undefined;
    // Wait for the navigation, which scrolls to the top.
    const frame = requestAnimationFrame(() => {
      if (entry.current !== null) openSection(entry.current, 'center');
    });
    return () => cancelAnimationFrame(frame);
  }, [link]);
  return (
    <div ref={entry} {...(link && { tabIndex: -1, 'aria-current': true })}>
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
  const route = useAppState((state) => state.route);
  // A filter from before the last navigation could hide the linked term.
  const [filter, setFilter] = useState<{ readonly route: Route; readonly text: string }>();
  const query = filter?.route === route ? filter.text : '';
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
          onChange={(event) => setFilter({ route, text: event.target.value })}
        />
        <small role="status">{messages.count(terms.length)}</small>
      </Row>
      <dl className="course-terms">
        {terms.map((term) => (
          <Definition
            key={term.id}
            term={term}
            link={filter?.route !== route && route.section === term.id ? route : undefined}
          />
        ))}
      </dl>
    </>
  );
}
