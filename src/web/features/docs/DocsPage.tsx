/** The Docs page: the index, or one document next to the table of contents. */

import '#web/features/docs/docs.css';
import { useState, useEffect, createElement, Fragment, type JSX, type ReactNode } from 'react';
import { groups } from 'virtual:docs';
import { englishDocs } from '#i18n/en/docs.ts';
import type { DocumentEntry, DocumentNode } from '#web/features/docs/document-tree.ts';
import { useReadingPosition } from '#web/features/docs/use-reading-position.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { ErrorBoundary } from '#web/shared/components/ErrorBoundary.tsx';
import { Stack } from '#web/shared/components/Flex.tsx';
import { PageHeading } from '#web/shared/components/PageHeading.tsx';
import { PageLink } from '#web/shared/components/PageLink.tsx';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { usePageTitle } from '#web/shared/hooks/use-page-title.ts';
import { translatableProps } from '#web/shared/jsx/translatable-props.ts';

const DOCUMENTS = groups.flatMap(({ documents }) => documents);

function render(node: DocumentNode): ReactNode {
  if (typeof node === 'string') return node;
  const children = node.children?.map(render) ?? [];
  // Each render copies the route, so that following the same link again counts as a navigation.
  if ('to' in node) return createElement(PageLink, { to: { ...node.to } }, ...children);
  // A document never changes, so its text needs no wrappers.
  return createElement(node.tag, translatableProps(node.tag, node.props ?? {}), ...children);
}

function DocumentNodes({ nodes }: { readonly nodes: readonly DocumentNode[] }): JSX.Element {
  return createElement(Fragment, undefined, ...nodes.map(render));
}

/** Lists all documents with their descriptions. */
function DocsIndex(): JSX.Element {
  return (
    <Stack gap={32} className="docs-index" lang="en" ref={useReadingPosition<HTMLDivElement>()}>
      {groups.map((group) => (
        <section key={group.title}>
          <h2>{group.title}</h2>
          <ul>
            {group.documents.map(({ path, title, description }) => (
              <li key={path}>
                <PageLink to={{ page: 'docs', path }}>{title}</PageLink>
                <p>
                  <DocumentNodes nodes={description} />
                </p>
              </li>
            ))}
          </ul>
        </section>
      ))}
    </Stack>
  );
}

/** The table of contents. On a phone, it is collapsed behind a button. */
function DocsSidebar({ current }: { readonly current: string }): JSX.Element {
  const messages = useMessages(englishDocs);
  const [isOpen, setOpen] = useState(false);
  return (
    <nav className="docs-sidebar" aria-label={messages.contents}>
      <Button hasArrow aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        {messages.contents}
      </Button>
      <div>
        <PageLink to={{ page: 'docs' }}>{messages.overview}</PageLink>
        {groups.map((group) => (
          <div key={group.title} lang="en">
            <p>{group.title}</p>
            <ul aria-label={group.title}>
              {group.documents.map(({ path, title }) => (
                <li key={path}>
                  <PageLink
                    to={{ page: 'docs', path }}
                    aria-current={path === current ? 'page' : undefined}
                    onNavigate={() => setOpen(false)}
                  >
                    {title}
                  </PageLink>
                </li>
              ))}
            </ul>
          </div>
        ))}
      </div>
    </nav>
  );
}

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
function DocumentView({ entry }: { readonly entry: DocumentEntry }): JSX.Element | null {
  usePageTitle(entry.title);
  const [result, setResult] = useState<Loaded | { readonly error: unknown }>();
  useEffect(() => {
    entry.load().then(setResult, (error: unknown) => setResult({ error }));
  }, [entry]);
  if (result === undefined) return null;
  if ('error' in result) throw result.error;
  return <Article content={result.content} />;
}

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
