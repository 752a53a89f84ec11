import type { JSX } from 'react';
import { usePageTitle } from '#web/shared/hooks/use-page-title.ts';

interface PageHeadingProps {
  readonly title: string;
  /** A sentence or two on what the page is for. */
  readonly summary: string;
}

/** The heading of a page, which is also the document's title. */
export function PageHeading({ title, summary }: PageHeadingProps): JSX.Element {
  usePageTitle(title);
  return (
    <header className="page-heading">
      <h1>{title}</h1>
      <p>{summary}</p>
    </header>
  );
}
