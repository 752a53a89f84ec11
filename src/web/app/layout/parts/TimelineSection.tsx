import type { JSX } from 'react';
import { ErrorBoundary } from '#web/shared/components/ErrorBoundary.tsx';
import { TimelineCard } from '#web/features/timeline/TimelineCard.tsx';

export function TimelineSection(): JSX.Element {
  return (
    <ErrorBoundary>
      <TimelineCard />
    </ErrorBoundary>
  );
}
