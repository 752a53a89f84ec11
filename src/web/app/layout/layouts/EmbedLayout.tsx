/** For an iframe (`?embed`): the cluster, scaled to fit, and the panels that the link opens. */

import type { JSX } from 'react';
import { Button } from '#web/shared/components/Button.tsx';
import { hasLesson } from '#web/store/actions/lesson-actions.ts';
import { isPanelOpen } from '#web/store/navigation/layout.ts';
import { CommandButton } from '#web/shared/commands/CommandButton.tsx';
import { ErrorBoundary } from '#web/shared/components/ErrorBoundary.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { EventCaption } from '#web/features/cluster/EventCaption.tsx';
import { FaultToolbar } from '#web/features/faults/FaultToolbar.tsx';
import { Banner } from '#web/app/layout/parts/Banner.tsx';
import { ClusterContent, ClusterFrame, ViewSwitch } from '#web/app/layout/parts/ClusterCard.tsx';
import { GuidePanel, hasGuideOrPanel } from '#web/app/layout/parts/GuidePanel.tsx';
import { Headline } from '#web/app/layout/parts/Headline.tsx';
import { LogSection } from '#web/app/layout/parts/LogSection.tsx';
import { OpenPanels } from '#web/app/layout/parts/PanelCard.tsx';
import { SideColumn } from '#web/app/layout/parts/SideColumn.tsx';
import { TimelineSection } from '#web/app/layout/parts/TimelineSection.tsx';
import { Workspace } from '#web/app/layout/parts/Workspace.tsx';

/** Buttons that reset to the author's view or open the full playground. */
export function EmbedTools(): JSX.Element {
  const messages = useMessages();
  const { openAgain, openWhole, restartLesson } = useActions();
  const isLesson = useAppState(hasLesson);
  const tools = [
    ['↺', messages.header.openAgain, isLesson ? restartLesson : openAgain],
    ['↗', messages.header.openWhole, openWhole],
  ] as const;
  return (
    <nav className="embed-tools" aria-label={messages.name}>
      {tools.map(([sign, name, act]) => (
        <Button key={sign} variant="text" aria-label={name} title={name} onClick={act}>
          {sign}
        </Button>
      ))}
    </nav>
  );
}

export function EmbedLayout(): JSX.Element {
  const messages = useMessages();
  const hasClient = useAppState((state) => isPanelOpen(state, 'client'));
  const side = useAppState(hasGuideOrPanel) && (
    <SideColumn>
      <GuidePanel />
      <OpenPanels />
    </SideColumn>
  );
  return (
    <>
      <header className="headline-bar">
        <span className="brand">{messages.name}</span>
        <ErrorBoundary>
          <Headline />
        </ErrorBoundary>
        <EmbedTools />
      </header>
      <Banner />
      <Workspace name="embed" side={side}>
        <ClusterFrame>
          <div className="cluster-bar">
            <CommandButton id="request" variant="outline" aria-pressed={hasClient}>
              {messages.panels.client}
            </CommandButton>
            <FaultToolbar />
            <ViewSwitch />
          </div>
          <ClusterContent />
          <EventCaption />
        </ClusterFrame>
        <LogSection />
      </Workspace>
      <TimelineSection />
    </>
  );
}
