/** Loads and shows one document. */

import { useEffect, useState, type JSX } from 'react';
import { usePageTitle } from '#web/shared/hooks/use-page-title.ts';
import type { DocumentEntry, DocumentNode } from '#web/features/docs/document-tree.ts';
import { DocumentNodes } from '#web/features/docs/DocumentNodes.tsx';
import { useReadingPosition } from '#web/features/docs/use-reading-position.ts';

interface Loaded {
  readonly content: readonly DocumentNode[];
}

function Article({ content }: Loaded): JSX.Element {
  return (
    <article className="docs-article" lang="en" ref={useReadingPosition<HTMLElement>()}>
      <DocumentNodes nodes={content} />
    </article>
  );
}

/** Needs a `key` for each document. Suspense is not used, because it delays content by 300 ms. */
export function DocumentView({ entry }: { readonly entry: DocumentEntry }): JSX.Element | null {
  usePageTitle(entry.title);
  const [result, setResult] = useState<Loaded | { readonly error: unknown }>();
  useEffect(() => {
    entry.load().then(setResult, (error: unknown) => setResult({ error }));
  }, [entry]);
  if (result === undefined) return null;
  if ('error' in result) throw result.error;
  return <Article content={result.content} />;
}
