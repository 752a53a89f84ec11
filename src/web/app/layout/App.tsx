/** Shows the page that the route selects. The playground page has one of five layouts. */

import { lazy, useEffect, type JSX } from 'react';
import { awaitsLesson, awaitsLinkedLesson, hasLesson } from '#web/store/actions/lesson-actions.ts';
import { layoutOf, type LayoutName } from '#web/store/navigation/layout.ts';
import type { PlaygroundState } from '#web/store/state.ts';
import { usePointerFocus } from '#web/shared/commands/pointer-focus.ts';
import { useKeyboard } from '#web/shared/commands/use-keyboard.ts';
import { LazyPart } from '#web/shared/components/ErrorBoundary.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useMedia } from '#web/shared/hooks/use-media.ts';
import { NARROW } from '#web/shared/styles/breakpoints.ts';
import { usePageTitle } from '#web/shared/hooks/use-page-title.ts';
import { useSingleAction } from '#web/shared/hooks/use-single-action.ts';
import { useSteadyPress } from '#web/shared/hooks/use-steady-press.ts';
import { useLessonTitle } from '#web/features/course/use-lesson-title.ts';
import { Overlays } from '#web/app/layout/dialogs/Overlays.tsx';
import { ContentLayout } from '#web/app/layout/layouts/ContentLayout.tsx';
import { EmbedLayout } from '#web/app/layout/layouts/EmbedLayout.tsx';
import { LessonLayout } from '#web/app/layout/layouts/LessonLayout.tsx';
import { PlaygroundLayout } from '#web/app/layout/layouts/PlaygroundLayout.tsx';
import { Banner } from '#web/app/layout/parts/Banner.tsx';
import { LessonPanel } from '#web/app/layout/parts/GuidePanel.tsx';
import { SiteHeader } from '#web/app/layout/parts/SiteHeader.tsx';

const PresentationLayout = lazy(async () => ({
  default: (await import('#web/app/layout/layouts/PresentationLayout.tsx')).PresentationLayout,
}));

const LAYOUTS: Readonly<Record<LayoutName, () => JSX.Element>> = {
  playground: PlaygroundLayout,
  lesson: LessonLayout,
  presentation: () => (
    <LazyPart>
      <PresentationLayout />
    </LazyPart>
  ),
  embed: EmbedLayout,
};

const GuidedLayout = lazy(async () => ({
  default: (await import('#web/app/layout/layouts/GuidedLayout.tsx')).GuidedLayout,
}));

const isGuided = ({ route, lesson }: PlaygroundState): boolean =>
  route.page === 'playground' && lesson?.guided !== undefined;

function OpeningStatus(): JSX.Element {
  return (
    <main className="lesson-opening">
      <p className="quiet" role="status">
        {useMessages().lesson.opening}
      </p>
    </main>
  );
}

/** Stands in for a linked lesson. */
function OpeningLesson(): JSX.Element {
  return (
    <>
      <Banner />
      <OpeningStatus />
    </>
  );
}

/**
 * Renders a lesson's lazy parts while they are still empty. If they suspended later, React would
 * show each fallback for 300 ms. A load failure is reported when the part is needed.
 */
function LessonPreload(): JSX.Element | undefined {
  if (!useAppState(awaitsLesson)) return undefined;
  return (
    <>
      <LazyPart wrap={() => undefined}>
        <GuidedLayout />
      </LazyPart>
      <LazyPart wrap={() => undefined}>
        <LessonPanel />
      </LazyPart>
    </>
  );
}

function ClusterPage(): JSX.Element {
  useKeyboard();
  const runName = useAppState((state) => (hasLesson(state) ? '' : state.address?.name));
  const { refreshRunName } = useActions();
  useEffect(() => {
    window.addEventListener('focus', refreshRunName);
    return () => window.removeEventListener('focus', refreshRunName);
  }, [refreshRunName]);
  usePageTitle(useLessonTitle() ?? (runName || undefined));
  const Layout = LAYOUTS[useAppState(layoutOf)];
  if (!useAppState(isGuided)) return <Layout />;
  return (
    <LazyPart fallback={<OpeningStatus />}>
      <GuidedLayout />
    </LazyPart>
  );
}

export function App(): JSX.Element {
  usePointerFocus();
  useSteadyPress();
  useSingleAction();
  const page = useAppState((state) => state.route.page);
  // The header is outside of the layouts, so that its links keep the focus between pages.
  const hasHeader = useAppState(({ mode }) => mode === 'page' || page !== 'playground');
  // On a phone, a guided lesson has its own header.
  const isNarrow = useMedia(NARROW);
  const isReplaced = useAppState(isGuided) && isNarrow;
  const RunPage = useAppState(awaitsLinkedLesson) ? OpeningLesson : ClusterPage;
  return (
    <div className={page === 'playground' ? 'page' : 'page page-content'}>
      {hasHeader && !isReplaced && <SiteHeader />}
      {page === 'playground' ? <RunPage /> : <ContentLayout page={page} />}
      <LessonPreload />
      <Overlays />
    </div>
  );
}
