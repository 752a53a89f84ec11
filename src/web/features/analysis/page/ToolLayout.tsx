/** The layout of a tool: its heading and input on one side, and its result on the other. */

import type { JSX, ReactNode } from 'react';
import { englishAnalyze } from '#i18n/en/analyze.ts';
import { Card } from '#web/shared/components/Card.tsx';
import { Stack } from '#web/shared/components/Flex.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import { ANALYZE_TOOLS, toolRoute, type AnalyzeTool } from '#web/store/navigation/analyze-route.ts';
import { LazyPart } from '#web/shared/components/ErrorBoundary.tsx';
import { PageHeading } from '#web/shared/components/PageHeading.tsx';
import { PageLink } from '#web/shared/components/PageLink.tsx';
import { LessonAnchor } from '#web/features/analysis/page/LessonAnchor.tsx';

interface ToolLayoutProps {
  readonly tool: AnalyzeTool;
  readonly input?: ReactNode;
  readonly children: ReactNode;
}

export function ToolLayout({ tool, input, children }: ToolLayoutProps): JSX.Element {
  const { tools, otherTools, decisionPoint } = useMessages(englishAnalyze);
  return (
    <div className="tool">
      <Stack gap={12} className="tool-input">
        <PageHeading title={tools[tool].title} summary={tools[tool].summary} />
        {input}
      </Stack>
      <Stack gap={12} className="tool-result">
        <LazyPart>{children}</LazyPart>
      </Stack>
      <Card
        as="nav"
        padding="normal"
        gap={8}
        className="tool-card tool-others"
        aria-label={otherTools}
      >
        <h2>{otherTools}</h2>
        {ANALYZE_TOOLS.filter((other) => other !== tool).map((other) => (
          <PageLink key={other} to={toolRoute(other)}>
            {tools[other].title}
          </PageLink>
        ))}
        <LessonAnchor name="decided-early">{decisionPoint}</LessonAnchor>
      </Card>
    </div>
  );
}
