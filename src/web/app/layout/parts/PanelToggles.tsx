import type { JSX } from 'react';
import { Row } from '#web/shared/components/Flex.tsx';
import { isPanelShown } from '#web/store/navigation/layout.ts';
import type { Panel } from '#web/store/navigation/panel.ts';
import { CommandButton } from '#web/shared/commands/CommandButton.tsx';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';

function PanelToggle({ panel }: { readonly panel: Panel }): JSX.Element {
  const messages = useMessages();
  const isShown = useAppState((state) => isPanelShown(state, panel));
  return (
    <CommandButton
      id={panel === 'client' ? 'request' : panel}
      variant="outline"
      aria-pressed={isShown}
    >
      {messages.panels[panel]}
    </CommandButton>
  );
}

/** Buttons that open the panels that a lesson hides. */
export function PanelToggles(): JSX.Element {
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
