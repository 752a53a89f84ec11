/** For a projector: the headline, the cluster and the log in large type, and a row of controls. */

import type { JSX } from 'react';
import { ErrorBoundary } from '#web/shared/components/ErrorBoundary.tsx';
import { useAppState } from '#web/shared/hooks/playground-context.ts';
import { PresentationCaption } from '#web/features/cluster/PresentationCaption.tsx';
import { ChoosingBar } from '#web/features/faults/ChoosingBar.tsx';
import { FaultButtons } from '#web/features/faults/FaultToolbar.tsx';
import { MemberBar } from '#web/features/member/MemberCard.tsx';
import { QuickPut } from '#web/features/client/QuickPut.tsx';
import { TimelineSection } from '#web/app/layout/parts/TimelineSection.tsx';
import { Banner } from '#web/app/layout/parts/Banner.tsx';
import { ClusterContent, ClusterFrame } from '#web/app/layout/parts/ClusterCard.tsx';
import { GuidePanel, hasGuideOrPanel } from '#web/app/layout/parts/GuidePanel.tsx';
import { Headline } from '#web/app/layout/parts/Headline.tsx';
import { LogSection } from '#web/app/layout/parts/LogSection.tsx';
import { FrontPanel } from '#web/app/layout/parts/PanelCard.tsx';
import { PresenterTools } from '#web/app/layout/parts/PresenterTools.tsx';
import { Workspace } from '#web/app/layout/parts/Workspace.tsx';

export function PresentationLayout(): JSX.Element {
  const isChoosing = useAppState((state) => state.choosing !== undefined);
  const side = useAppState(hasGuideOrPanel) && (
    <div className="column side">
      <GuidePanel />
      <FrontPanel />
    </div>
  );
  return (
    <>
      <header className="headline-bar">
        <ErrorBoundary>
          <Headline />
        </ErrorBoundary>
      </header>
      <Banner />
      <Workspace name="presentation" side={side}>
        <ClusterFrame>
          {isChoosing ? <ChoosingBar /> : <PresentationCaption />}
          <ClusterContent />
        </ClusterFrame>
        <LogSection />
      </Workspace>
      <ErrorBoundary>
        <MemberBar className="member-card-bar" />
      </ErrorBoundary>
      <footer className="presenter-row">
        <ErrorBoundary>
          <QuickPut />
          <FaultButtons />
        </ErrorBoundary>
        <TimelineSection />
        <PresenterTools />
      </footer>
    </>
  );
}
