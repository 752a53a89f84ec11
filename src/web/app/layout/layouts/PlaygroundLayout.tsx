/** The first screen: the cluster, its log, the client and the events, all without a click. */

import type { JSX } from 'react';
import { SHORT_PATH_LESSONS } from '#protocol/course/outline.ts';
import { ShortCourseLink, SuggestedAction } from '#web/app/layout/parts/SuggestedAction.tsx';
import { Button } from '#web/shared/components/Button.tsx';
import { ErrorBoundary } from '#web/shared/components/ErrorBoundary.tsx';
import { PageLink } from '#web/shared/components/PageLink.tsx';
import { RichTextView } from '#web/shared/glossary/RichTextView.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useClientDock } from '#web/shared/hooks/use-client-dock.ts';
import { useMedia } from '#web/shared/hooks/use-media.ts';
import {
  LANDSCAPE,
  NARROW,
  SHORT_COLUMN,
  SIDEWAYS_PHONE,
  UPRIGHT_PHONE,
} from '#web/shared/styles/breakpoints.ts';
import { Staggered } from '#web/shared/components/Staggered.tsx';
import { Banner } from '#web/app/layout/parts/Banner.tsx';
import { ClientDock, ClientDockButton } from '#web/app/layout/parts/ClientDock.tsx';
import {
  CaptionRow,
  ClusterCard,
  PresetSwitch,
  StatusBar,
} from '#web/app/layout/parts/ClusterCard.tsx';
import { LogSection, ShowLogButton } from '#web/app/layout/parts/LogSection.tsx';
import { PanelCard } from '#web/app/layout/parts/PanelCard.tsx';
import { SideColumn, UpperPanelSplitter } from '#web/app/layout/parts/SideColumn.tsx';
import { TimelineSection } from '#web/app/layout/parts/TimelineSection.tsx';
import { Workspace } from '#web/app/layout/parts/Workspace.tsx';

function Panels({ isDocked }: { readonly isDocked: boolean }): JSX.Element {
  const isDataInFront = useAppState(
    ({ lastOpenedPanel, preferences }) =>
      lastOpenedPanel === 'details' && preferences.railTab === 'data',
  );
  const isCollapsed = useMedia(SHORT_COLUMN) && isDataInFront;
  return useMedia(NARROW) ? (
    <PanelCard panels={isDocked ? ['terminal', 'details'] : ['client', 'terminal', 'details']} />
  ) : (
    <>
      <PanelCard panels={['client', 'terminal']} isCollapsed={isCollapsed} />
      {!isCollapsed && <UpperPanelSplitter />}
      <Staggered>
        <PanelCard panels={['details']} />
      </Staggered>
    </>
  );
}

/** One line that says what this site is, until the user dismisses it. */
function Introduction(): JSX.Element | undefined {
  const messages = useMessages().navigation;
  const { declineCourse } = useActions();
  const isDismissed = useAppState(({ course }) => course.declined);
  const isGraduate = useAppState(({ course }) =>
    SHORT_PATH_LESSONS.every((name) => course.lessons[name]?.done === true),
  );
  if (isDismissed) return undefined;
  return (
    <div className="introduction">
      <p>
        <span>
          <RichTextView spans={messages.introduction} />
        </span>{' '}
        {!isGraduate && <ShortCourseLink>{messages.startCourse}</ShortCourseLink>}{' '}
        <PageLink to={{ page: 'course', path: 'puzzles' }}>{messages.puzzles}</PageLink>
      </p>
      <Button variant="icon" aria-label={messages.dismissIntroduction} onClick={declineCourse}>
        ×
      </Button>
    </div>
  );
}

export function PlaygroundLayout(): JSX.Element {
  // A phone scrolls the introduction away, and keeps the headline in view instead.
  const isPhone = useMedia(UPRIGHT_PHONE);
  // In a short window, the members need the whole height of their column.
  const isShort = useMedia(LANDSCAPE);
  // The caption follows the panel, where it can come and go without moving the tabs.
  const isSideways = useMedia(SIDEWAYS_PHONE);
  const dock = useClientDock();
  const isDocked = dock === 'open';
  const banner = (
    <Banner isNested={isPhone || isShort}>{!isDocked && !isSideways && <Introduction />}</Banner>
  );
  const caption = <CaptionRow action={isDocked ? undefined : <SuggestedAction />} />;
  return (
    <>
      {!isPhone && !isShort && banner}
      <Workspace
        name="playground"
        top={
          isPhone && (
            <>
              {banner}
              <StatusBar />
            </>
          )
        }
        side={
          <SideColumn>
            {isShort && banner}
            <Panels isDocked={isDocked} />
            {isSideways && (
              <div className="side-caption">
                <div>
                  <ErrorBoundary>{caption}</ErrorBoundary>
                  <div className="side-end">
                    <Introduction />
                  </div>
                </div>
              </div>
            )}
          </SideColumn>
        }
      >
        <ClusterCard
          hasStatus={!isPhone}
          settings={<PresetSwitch />}
          footer={!isSideways && caption}
        />
        <LogSection whenClosed={<ShowLogButton />} />
      </Workspace>
      {isDocked && <ClientDock />}
      <Staggered>
        <TimelineSection>{dock && <ClientDockButton isOpen={isDocked} />}</TimelineSection>
      </Staggered>
    </>
  );
}
