/** The layout of the pages other than the playground. Each is loaded on demand. */

import { lazy, useLayoutEffect, useRef, type ComponentType, type JSX } from 'react';
import type { PageId } from '#web/store/navigation/route.ts';
import { useSearchShortcut } from '#web/shared/commands/use-keyboard.ts';
import { LazyPart } from '#web/shared/components/ErrorBoundary.tsx';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { Banner } from '#web/app/layout/parts/Banner.tsx';
import { isReaderAway } from '#web/shared/hooks/host-page.ts';

type ContentPage = Exclude<PageId, 'playground'>;

const PAGES: Readonly<Record<ContentPage, ComponentType>> = {
  course: lazy(async () => ({
    default: (await import('#web/app/layout/parts/CoursePage.tsx')).CoursePage,
  })),
  'build-raft': lazy(async () => ({
    default: (await import('#web/features/build-raft/page/BuildRaftPage.tsx')).BuildRaftPage,
  })),
  examples: lazy(async () => ({
    default: (await import('#web/features/examples/ExamplesPage.tsx')).ExamplesPage,
  })),
  analyze: lazy(async () => ({
    default: (await import('#web/features/analysis/page/AnalyzePage.tsx')).AnalyzePage,
  })),
  docs: lazy(async () => ({
    default: (await import('#web/features/docs/DocsPage.tsx')).DocsPage,
  })),
};

export function ContentLayout({ page }: { readonly page: ContentPage }): JSX.Element {
  useSearchShortcut();
  const Page = PAGES[page];
  const path = useAppState((state) => state.route.path);
  const { loadingPage } = useMessages().navigation;
  const main = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    // A setting that is part of the address does not lead to a new page.
    if (document.activeElement?.closest('[data-keeps-focus]')) return;
    // As after a page load, the keyboard and screen readers start at the top of the new page.
    if (!isReaderAway()) main.current?.focus({ preventScroll: true });
  }, [page, path]);
  return (
    <>
      <Banner />
      <main className="content" ref={main} tabIndex={-1}>
        <LazyPart
          resetKey={page}
          fallback={
            <p className="quiet" role="status">
              {loadingPage}
            </p>
          }
        >
          <Page />
        </LazyPart>
      </main>
    </>
  );
}
