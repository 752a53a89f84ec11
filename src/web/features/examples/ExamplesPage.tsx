/** The gallery of examples. `npm run docs` generates their pictures and lengths. */

import { useId, useLayoutEffect, useRef, type JSX } from 'react';
import { buttonClass } from '#web/shared/components/Button.tsx';
import {
  EXAMPLE_SECTIONS,
  type ExampleId,
  type ExampleSection,
  type ExampleSummary,
} from '#protocol/examples.ts';
import catalog from '#web/features/examples/catalog.json?raw';
import { ExampleCard } from '#web/features/examples/ExampleCard.tsx';
import { englishExamples } from '#i18n/en/examples.ts';
import { PageHeading } from '#web/shared/components/PageHeading.tsx';
import { PageLink } from '#web/shared/components/PageLink.tsx';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { openSection } from '#web/shared/hooks/host-page.ts';
import '#web/features/examples/examples.css';

// The file is generated from this type, and a test checks that it is up to date.
const EXAMPLES = JSON.parse(catalog) as Readonly<Record<ExampleId, ExampleSummary>>;

function Section({ id, examples }: ExampleSection): JSX.Element {
  const { title, about } = useMessages(englishExamples).sections[id];
  const route = useAppState((state) => state.route);
  const heading = useRef<HTMLHeadingElement>(null);
  const headingId = useId();
  useLayoutEffect(() => {
    if (route.section === id && heading.current !== null) openSection(heading.current);
  }, [route, id]);
  return (
    <section className="example-section" aria-labelledby={headingId}>
      <h2 id={headingId} ref={heading} tabIndex={-1}>
        {title}
      </h2>
      <p>{about}</p>
      <ul>
        {examples.map((example) => (
          <ExampleCard key={example} id={example} example={EXAMPLES[example]} />
        ))}
      </ul>
    </section>
  );
}

export function ExamplesPage(): JSX.Element {
  const messages = useMessages(englishExamples);
  return (
    <div className="examples">
      <PageHeading title={useMessages().navigation.pages.examples} summary={messages.about} />
      <nav aria-label={messages.contents}>
        {EXAMPLE_SECTIONS.map(({ id, examples }) => (
          <PageLink key={id} to={{ page: 'examples', section: id }} className={buttonClass()}>
            {messages.sections[id].title} <span>{examples.length}</span>
          </PageLink>
        ))}
      </nav>
      {EXAMPLE_SECTIONS.map((section) => (
        <Section key={section.id} {...section} />
      ))}
    </div>
  );
}
