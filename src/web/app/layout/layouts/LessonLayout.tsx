/** A lesson or a takeover beside the cluster. Other panels open when they are needed. */

import type { JSX } from 'react';
import { Banner } from '#web/app/layout/parts/Banner.tsx';
import { ClusterCard } from '#web/app/layout/parts/ClusterCard.tsx';
import { GuidePanel } from '#web/app/layout/parts/GuidePanel.tsx';
import { LogSection } from '#web/app/layout/parts/LogSection.tsx';
import { FrontPanel } from '#web/app/layout/parts/PanelCard.tsx';
import { PanelToggles } from '#web/app/layout/parts/PanelToggles.tsx';
import { SideColumn } from '#web/app/layout/parts/SideColumn.tsx';
import { TimelineSection } from '#web/app/layout/parts/TimelineSection.tsx';
import { Workspace } from '#web/app/layout/parts/Workspace.tsx';

export function LessonLayout(): JSX.Element {
  return (
    <>
      <Banner />
      <Workspace
        name="lesson"
        side={
          <SideColumn>
            <GuidePanel />
            <FrontPanel />
            <PanelToggles />
          </SideColumn>
        }
      >
        <ClusterCard />
        <LogSection />
      </Workspace>
      <TimelineSection />
    </>
  );
}
