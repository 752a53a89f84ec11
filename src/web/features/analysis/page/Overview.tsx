/** The start of the Analyze page, with a card for each tool. */

import type { JSX } from 'react';
import { ANALYZE_TOOLS, toolRoute } from '#web/store/navigation/analyze-route.ts';
import { formatRoute, PLAYGROUND_ROUTE } from '#web/store/navigation/route.ts';
import { PageHeading } from '#web/shared/components/PageHeading.tsx';
import { isPlainClick, PageLink } from '#web/shared/components/PageLink.tsx';
import { useActions, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useAnalyzeMessages } from '#web/features/analysis/page/analyze-messages.ts';
import { SampleButton } from '#web/features/analysis/page/SampleButton.tsx';

const DECISION_POINT_EXAMPLE = { name: 'decided-early', beat: 0 };

function DecisionPointNote(): JSX.Element {
  const { title, summary, example } = useAnalyzeMessages().decisionPoint;
  const { openLesson } = useActions();
  return (
    <section className="analyze-note">
      <h2>{title}</h2>
      <p>{summary}</p>
      <a
        href={formatRoute(location.search, PLAYGROUND_ROUTE, DECISION_POINT_EXAMPLE)}
        onClick={(event) => {
          if (!isPlainClick(event)) return;
          event.preventDefault();
          openLesson(DECISION_POINT_EXAMPLE.name, DECISION_POINT_EXAMPLE.beat);
        }}
      >
        {example}
      </a>
    </section>
  );
}

/** @param unknownPath a path in the address that names no tool */
export function Overview({
  unknownPath,
}: {
  readonly unknownPath: string | undefined;
}): JSX.Element {
  const { summary, unknown, tools } = useAnalyzeMessages();
  const { pages } = useMessages().navigation;
  return (
    <>
      {unknownPath === undefined ? (
        <PageHeading title={pages.analyze} summary={summary} />
      ) : (
        <PageHeading title={unknown.title} summary={unknown.summary(unknownPath)} />
      )}
      <ul className="analyze-tools">
        {ANALYZE_TOOLS.map((tool) => (
          <li key={tool} className="card tool-card">
            <h2>
              <PageLink to={toolRoute(tool)}>{tools[tool].title}</PageLink>
            </h2>
            <p>{tools[tool].summary}</p>
            <SampleButton tool={tool} />
          </li>
        ))}
      </ul>
      <DecisionPointNote />
    </>
  );
}
