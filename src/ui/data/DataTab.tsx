/** The tab of etcd's data; its views are loaded when it is opened first. */

import { lazy, type JSX } from 'react';
import { LazyPart } from '#ui/ErrorBoundary.tsx';
import { useWords } from '#ui/hooks/playground-context.ts';

const DataViews = lazy(async () => ({ default: (await import('#ui/data/DataViews.tsx')).DataViews }));

export function DataTab(): JSX.Element {
  const words = useWords();
  return (
    <>
      <h2 className="visually-hidden">{words.panels.data}</h2>
      <LazyPart fallback={<p className="empty scroll">…</p>}>
        <DataViews />
      </LazyPart>
    </>
  );
}
