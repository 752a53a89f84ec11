/** The Docs page: the index, or one document next to the table of contents. */

import '#web/features/docs/docs.css';
import type { JSX } from 'react';
import { groups } from 'virtual:docs';
import { englishDocs } from '#i18n/en/docs.ts';
import { Card } from '#web/shared/components/Card.tsx';
import { ErrorBoundary } from '#web/shared/components/ErrorBoundary.tsx';
import { PageHeading } from '#web/shared/components/PageHeading.tsx';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { DocsIndex } from '#web/features/docs/DocsIndex.tsx';
import { DocsSidebar } from '#web/features/docs/DocsSidebar.tsx';
import { DocumentView } from '#web/features/docs/DocumentView.tsx';

const DOCUMENTS = groups.flatMap(({ documents }) => documents);

export function DocsPage(): JSX.Element {
  const { navigation } = useMessages();
  const messages = useMessages(englishDocs);
  const path = useAppState((state) => state.route.path);
  const isEnglish = useAppState((state) => state.language === 'en');
  const entry = DOCUMENTS.find((each) => each.path === path);
  const languageNote = !isEnglish && (
    <Card as="p" padding="compact" tone="muted" className="docs-language">
      {messages.englishOnly}
    </Card>
  );
  if (entry === undefined) {
    return (
      <>
        <PageHeading
          title={path === undefined ? navigation.pages.docs : messages.notFound}
          summary={path === undefined ? messages.summary : messages.notFoundHint(path)}
        />
        {languageNote}
        <DocsIndex />
      </>
    );
  }
  return (
    <div className="docs">
      <DocsSidebar current={entry.path} />
      <div>
        {languageNote}
        <ErrorBoundary key={entry.path}>
          <DocumentView entry={entry} />
        </ErrorBoundary>
      </div>
    </div>
  );
}
