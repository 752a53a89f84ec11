/** The Data tab. Its views load when it is first opened. */

import { lazy, type JSX } from 'react';
import { LazyPart } from '#web/shared/components/ErrorBoundary.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

const DataViews = lazy(async () => ({
  default: (await import('#web/features/data/DataViews.tsx')).DataViews,
}));

export function DataTab(): JSX.Element {
  const messages = useMessages();
  return (
    <>
      <h2 className="visually-hidden">{messages.panels.data}</h2>
      <LazyPart fallback={<p className="empty scroll">…</p>}>
        <DataViews />
      </LazyPart>
    </>
  );
}
