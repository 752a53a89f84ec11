/** Shows the page that the route selects. The playground page has one of four layouts. */

import type { JSX } from 'react';
import { layoutOf, type LayoutName } from '#web/store/navigation/layout.ts';
import { useKeyboard } from '#web/shared/commands/use-keyboard.ts';
import { useAppState } from '#web/shared/hooks/playground-context.ts';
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

function ClusterPage(): JSX.Element {
  useKeyboard();
  usePageTitle(useLessonTitle());
  const Layout = LAYOUTS[useAppState(layoutOf)];
  return <Layout />;
}

export function App(): JSX.Element {
  useSteadyPress();
  const page = useAppState((state) => state.route.page);
  // The header is outside of the layouts, so that its links keep the focus between pages.
  const hasHeader = useAppState(({ mode }) => mode === 'page' || page !== 'playground');
  return (
    <div className={page === 'playground' ? 'page' : 'page page-content'}>
      {hasHeader && <SiteHeader />}
      {page === 'playground' ? <ClusterPage /> : <ContentLayout page={page} />}
      <Overlays />
    </div>
  );
}
