/** The header of every page: the navigation and the site-wide controls. */

import { useState, type JSX } from 'react';
import { isCourseLesson } from '#protocol/course/outline.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { PAGES, type PageId } from '#web/store/navigation/route.ts';
import type { PlaygroundState } from '#web/store/state.ts';
import { CommandButton } from '#web/shared/commands/CommandButton.tsx';
import { hasTopicSearch, isCommandAvailable } from '#web/shared/commands/page-commands.ts';
import { ErrorBoundary } from '#web/shared/components/ErrorBoundary.tsx';
import { PageLink } from '#web/shared/components/PageLink.tsx';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useLanguageButton } from '#web/shared/text/use-language-button.ts';

/** Returns the page to highlight. A lesson belongs to the page that lists it. */
function currentPage({ route, lesson }: PlaygroundState): PageId {
  if (route.page !== 'playground' || lesson === undefined) return route.page;
  return lesson.name === '' || isCourseLesson(lesson.name) ? 'course' : 'examples';
}

function Navigation(): JSX.Element {
  const messages = useMessages();
  const current = useAppState(currentPage);
  return (
    <nav className="site-nav" aria-label={messages.navigation.title}>
      {PAGES.map((page) => (
        <PageLink key={page} to={{ page }} aria-current={page === current ? 'page' : undefined}>
          {messages.navigation.pages[page]}
        </PageLink>
      ))}
    </nav>
  );
}

function SearchButton(): JSX.Element | undefined {
  const { title } = useMessages().controls.palette;
  if (!useAppState(hasTopicSearch)) return undefined;
  return (
    <CommandButton id="palette" className="search-button" aria-label={title}>
      <svg viewBox="0 0 16 16" aria-hidden>
        <path d="M10.5 10.5a5 5 0 1 0-7-7a5 5 0 0 0 7 7l4 4" />
      </svg>
      <span>{title}</span>
    </CommandButton>
  );
}

export function SiteTools(): JSX.Element {
  const { header } = useMessages();
  const language = useLanguageButton();
  const other = useAppState((state) => state.theme) === 'light' ? 'dark' : 'light';
  const showsRun = useAppState((state) => state.route.page === 'playground');
  const hasRuns = useAppState((state) => isCommandAvailable('runs', state));
  return (
    <div className="page-tools">
      <SearchButton />
      {showsRun && (
        <>
          {hasRuns && <CommandButton id="runs">{header.runs}</CommandButton>}
          <CommandButton id="share">{header.share}</CommandButton>
          <CommandButton id="room" className="present-button">
            {header.present}
          </CommandButton>
        </>
      )}
      <CommandButton id="language" lang={language.next.tag} aria-label={language.label}>
        {language.next.name}
      </CommandButton>
      <CommandButton id="theme" aria-label={header.themeLabel(header.theme[other])}>
        {header.theme[other]}
      </CommandButton>
      <CommandButton id="help" aria-label={header.help}>
        ?
      </CommandButton>
    </div>
  );
}

export function SiteHeader(): JSX.Element {
  const messages = useMessages();
  const route = useAppState((state) => state.route);
  const dialog = useAppState((state) => state.dialog);
  // On a phone, the links and tools are in a menu. It closes when one of them shows something.
  const [openedAt, setOpenedAt] = useState<typeof route>();
  if (openedAt !== undefined && (openedAt !== route || dialog !== undefined))
    setOpenedAt(undefined);
  const isOpen = openedAt !== undefined;
  return (
    <header className="site-header">
      <span className="brand">{messages.name}</span>
      <SearchButton />
      <Button
        variant="text"
        hasArrow
        className="site-menu-button"
        aria-expanded={isOpen}
        onClick={() => setOpenedAt(isOpen ? undefined : route)}
      >
        {messages.navigation.menu}
      </Button>
      <div className={isOpen ? 'site-menu site-menu-open' : 'site-menu'}>
        <ErrorBoundary className="failed-head">
          <Navigation />
          <SiteTools />
        </ErrorBoundary>
      </div>
    </header>
  );
}
