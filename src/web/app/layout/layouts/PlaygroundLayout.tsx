/** The first screen: the cluster, its log, the client and the events, all without a click. */

import type { JSX } from 'react';
import { useMedia } from '#web/shared/hooks/use-media.ts';
import { NARROW } from '#web/shared/styles/breakpoints.ts';
import { Banner } from '#web/app/layout/parts/Banner.tsx';
import { ClusterCard } from '#web/app/layout/parts/ClusterCard.tsx';
import { Introduction } from '#web/app/layout/parts/Introduction.tsx';
import { LogSection, ShowLogButton } from '#web/app/layout/parts/LogSection.tsx';
import { PanelCard } from '#web/app/layout/parts/PanelCard.tsx';
import { SideColumn, UpperPanelSplitter } from '#web/app/layout/parts/SideColumn.tsx';
import { TimelineSection } from '#web/app/layout/parts/TimelineSection.tsx';
import { Workspace } from '#web/app/layout/parts/Workspace.tsx';

function Panels(): JSX.Element {
  return useMedia(NARROW) ? (
    <PanelCard panels={['client', 'terminal', 'details']} />
  ) : (
    <>
      <PanelCard panels={['client', 'terminal']} />
      <UpperPanelSplitter />
      <PanelCard panels={['details']} />
    </>
  );
}

export function PlaygroundLayout(): JSX.Element {
  return (
    <>
      <Banner>
        <Introduction />
      </Banner>
      <Workspace
        name="playground"
        side={
          <SideColumn>
            <Panels />
          </SideColumn>
        }
      >
        <ClusterCard />
        <LogSection whenClosed={<ShowLogButton />} />
      </Workspace>
      <TimelineSection />
    </>
  );
}
