/** Shows the page that the route selects. The playground page has one of five layouts. */

import { lazy, type JSX } from 'react';
import { layoutOf, type LayoutName } from '#web/store/navigation/layout.ts';
import type { PlaygroundState } from '#web/store/state.ts';
import { useKeyboard } from '#web/shared/commands/use-keyboard.ts';
import { LazyPart } from '#web/shared/components/ErrorBoundary.tsx';
import { useAppState } from '#web/shared/hooks/playground-context.ts';
import { NARROW, useMedia } from '#web/shared/hooks/use-media.ts';
import { usePageTitle } from '#web/shared/hooks/use-page-title.ts';
import { useSteadyPress } from '#web/shared/hooks/use-steady-press.ts';
import { useLessonTitle } from '#web/features/course/use-lesson-title.ts';
import { Overlays } from '#web/app/layout/dialogs/Overlays.tsx';
import { ContentLayout } from '#web/app/layout/layouts/ContentLayout.tsx';
import { EmbedLayout } from '#web/app/layout/layouts/EmbedLayout.tsx';
import { LessonLayout } from '#web/app/layout/layouts/LessonLayout.tsx';
import { PlaygroundLayout } from '#web/app/layout/layouts/PlaygroundLayout.tsx';
import { PresentationLayout } from '#web/app/layout/layouts/PresentationLayout.tsx';
import { SiteHeader } from '#web/app/layout/parts/SiteHeader.tsx';

const LAYOUTS: Readonly<Record<LayoutName, () => JSX.Element>> = {
  playground: PlaygroundLayout,
  lesson: LessonLayout,
  presentation: PresentationLayout,
  embed: EmbedLayout,
};

const GuidedLayout = lazy(async () => ({
  default: (await import('#web/app/layout/layouts/GuidedLayout.tsx')).GuidedLayout,
}));

const isGuided = ({ route, lesson }: PlaygroundState): boolean =>
  route.page === 'playground' && lesson?.guided !== undefined;

function ClusterPage(): JSX.Element {
  useKeyboard();
  usePageTitle(useLessonTitle());
  const Layout = LAYOUTS[useAppState(layoutOf)];
  if (!useAppState(isGuided)) return <Layout />;
  return (
    <LazyPart>
      <GuidedLayout />
    </LazyPart>
  );
}

export function App(): JSX.Element {
  useSteadyPress();
  const page = useAppState((state) => state.route.page);
  // The header is outside of the layouts, so that its links keep the focus between pages.
  const hasHeader = useAppState(({ mode }) => mode === 'page' || page !== 'playground');
  // On a phone, a guided lesson has its own header.
  const isNarrow = useMedia(NARROW);
  const isReplaced = useAppState(isGuided) && isNarrow;
  return (
    <div className={page === 'playground' ? 'page' : 'page page-content'}>
      {hasHeader && !isReplaced && <SiteHeader />}
      {page === 'playground' ? <ClusterPage /> : <ContentLayout page={page} />}
      <Overlays />
    </div>
  );
}
