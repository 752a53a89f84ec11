/** A lesson or a takeover beside the cluster. Other panels open when they are needed. */

import type { JSX } from 'react';
import { Banner } from '#web/app/layout/parts/Banner.tsx';
import { ClusterCard } from '#web/app/layout/parts/ClusterCard.tsx';
import { GuidePanel } from '#web/app/layout/parts/GuidePanel.tsx';
import { LogSection } from '#web/app/layout/parts/LogSection.tsx';
import { FrontPanel } from '#web/app/layout/parts/PanelCard.tsx';
import { SideColumn } from '#web/app/layout/parts/SideColumn.tsx';
import { TimelineSection } from '#web/app/layout/parts/TimelineSection.tsx';
import { Workspace } from '#web/app/layout/parts/Workspace.tsx';
import { CommandButton } from '#web/shared/commands/CommandButton.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useMedia } from '#web/shared/hooks/use-media.ts';
import { PHONE } from '#web/shared/styles/breakpoints.ts';
import { pendingPrompt } from '#web/store/actions/takeover-actions.ts';
import { isPanelShown } from '#web/store/navigation/layout.ts';
import type { Panel } from '#web/store/navigation/panel.ts';

function PanelToggle({ panel }: { readonly panel: Panel }): JSX.Element {
  const messages = useMessages();
  const isShown = useAppState((state) => isPanelShown(state, panel));
  const isAsking = useAppState(
    (state) => state.lesson === undefined && pendingPrompt(state) !== undefined,
  );
  // On a phone, takeover.css hides the request form until the user has decided.
  const isUnavailable = useMedia(PHONE) && isAsking && panel === 'client';
  return (
    <CommandButton
      id={panel === 'client' ? 'request' : panel}
      variant="outline"
      aria-pressed={isShown}
      disabled={isUnavailable}
    >
      {messages.panels[panel]}
    </CommandButton>
  );
}

/** Buttons that open the panels that a lesson hides. */
function PanelToggles(): JSX.Element {
  return (
    <Row
      gap={6}
      className="panel-buttons"
      role="group"
      aria-label={useMessages().navigation.panels}
    >
      <PanelToggle panel="log" />
      <PanelToggle panel="client" />
      <PanelToggle panel="terminal" />
      <PanelToggle panel="details" />
    </Row>
  );
}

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
