import type { JSX, ReactNode } from 'react';
import { ErrorBoundary } from '#web/shared/components/ErrorBoundary.tsx';
import { TimelineCard } from '#web/features/timeline/TimelineCard.tsx';

export function TimelineSection({ children }: { readonly children?: ReactNode }): JSX.Element {
  return (
    <ErrorBoundary>
      <TimelineCard>{children}</TimelineCard>
    </ErrorBoundary>
  );
}
