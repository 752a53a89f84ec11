/** Cards that hold the side panels as tabs. */

import { useId, useRef, type JSX, type KeyboardEvent } from 'react';
import { elementAt } from '#base/assert.ts';
import { expectCommand, focusPrompt } from '#web/shared/commands/terminal-keys.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { frontPanelOf, isPanelOpen } from '#web/store/navigation/layout.ts';
import type { PanelTab, SidePanel } from '#web/store/navigation/panel.ts';
import { isSidePanelTab, SIDE_PANEL_TABS, sidePanel } from '#web/store/side-panels.ts';
import type { PlaygroundState } from '#web/store/state.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { PanelBody } from '#web/app/layout/parts/PanelBody.tsx';

const ARROWS: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1 };

function selectedTab(state: PlaygroundState, panels: readonly SidePanel[]): PanelTab {
  const open = panels.filter((panel) => isPanelOpen(state, panel));
  const panel = open.find((each) => each === state.lastOpenedPanel) ?? open[0] ?? 'client';
  return panel === 'details' ? state.preferences.railTab : panel;
}

interface PanelCardProps {
  readonly panels: readonly SidePanel[];
  /** Shows only the tabs, with none selected, to leave the height to another card. */
  readonly isCollapsed?: boolean;
}

export function PanelCard({ panels, isCollapsed = false }: PanelCardProps): JSX.Element {
  const messages = useMessages();
  const id = useId();
  const { showTab, collapseWhy } = useActions();
  const tabs = panels.flatMap<PanelTab>((panel) => (panel === 'details' ? SIDE_PANEL_TABS : panel));
  const tab = useAppState((state) => selectedTab(state, panels));
  const label = messages.names(panels.map((panel) => messages.panels[panel]));
  const card = useRef<HTMLDivElement>(null);
  const select = (next: PanelTab): void => {
    showTab(next);
    if (next !== 'terminal') return;
    expectCommand();
    // On a phone, the terminal's prompt and key bar would otherwise be below the screen.
    requestAnimationFrame(() => card.current?.scrollIntoView({ block: 'nearest' }));
  };
  const onKeyDown = (event: KeyboardEvent<HTMLDivElement>): void => {
    const step = ARROWS[event.key];
    if (step === undefined) return;
    const next = elementAt(tabs, (tabs.indexOf(tab) + step + tabs.length) % tabs.length);
    event.preventDefault();
    event.currentTarget.querySelector<HTMLElement>(`[data-tab="${next}"]`)?.focus();
    select(next);
  };
  return (
    <Card
      ref={card}
      className="side-panel"
      data-panel={panels.join(' ')}
      data-selected={isCollapsed ? undefined : tab}
      onFocus={panels.includes('details') ? undefined : collapseWhy}
      data-tall={(isSidePanelTab(tab) && sidePanel(tab).isTall) || undefined}
      {...(panels[0] === 'details' ? { role: 'region', 'aria-label': label } : {})}
    >
      <div className="tabs" role="tablist" aria-label={label} onKeyDown={onKeyDown}>
        {tabs.map((each) => (
          <Button
            key={each}
            variant="tab"
            role="tab"
            id={`${id}-${each}`}
            data-tab={each}
            aria-selected={tab === each && !isCollapsed}
            aria-controls={isCollapsed ? undefined : id}
            tabIndex={tab === each ? 0 : -1}
            onClick={({ detail }) => {
              select(each);
              // A keyboard user stays in the tab list, and a tap must not open a keyboard.
              const isMouse = detail > 0 && !matchMedia('(any-pointer: coarse)').matches;
              if (each === 'terminal' && isMouse) focusPrompt();
            }}
          >
            {isSidePanelTab(each) ? sidePanel(each).labels().tab : messages.panels[each]}
          </Button>
        ))}
      </div>
      {!isCollapsed && (
        <div className="side-panel-body" role="tabpanel" id={id} aria-labelledby={`${id}-${tab}`}>
          <PanelBody tab={tab} />
        </div>
      )}
    </Card>
  );
}

/** Shows the panel that was opened last, for layouts in which only one fits. */
export function FrontPanel(): JSX.Element | undefined {
  const panel = useAppState(frontPanelOf);
  return panel && <PanelCard key={panel} panels={[panel]} />;
}

function OpenPanel({ panel }: { readonly panel: SidePanel }): JSX.Element | false {
  return useAppState((state) => isPanelOpen(state, panel)) && <PanelCard panels={[panel]} />;
}

/** Shows every open panel. */
export function OpenPanels(): JSX.Element {
  return (
    <>
      <OpenPanel panel="client" />
      <OpenPanel panel="details" />
      <OpenPanel panel="terminal" />
    </>
  );
}
