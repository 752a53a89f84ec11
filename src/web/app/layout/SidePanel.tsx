/** The side panel, with the Why, Member, Data and Safety tabs. */

import type { JSX, KeyboardEvent } from 'react';
import { SIDE_PANEL_TABS, type SidePanelTab } from '#web/store/saved/preferences.ts';
import { DataTab } from '#web/features/data/DataTab.tsx';
import { ErrorBoundary } from '#web/shared/components/ErrorBoundary.tsx';
import { MemberTab } from '#web/features/member/MemberTab.tsx';
import { SafetyTab } from '#web/features/analysis/safety/SafetyTab.tsx';
import { WhyTab } from '#web/features/analysis/explain/WhyTab.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';

function TabBody({ tab }: { readonly tab: SidePanelTab }): JSX.Element {
  switch (tab) {
    case 'why':
      return <WhyTab />;
    case 'member':
      return <MemberTab />;
    case 'data':
      return <DataTab />;
    case 'safety':
      return <SafetyTab />;
  }
}

export function SidePanel(): JSX.Element {
  const messages = useMessages();
  const tab = useAppState((state) => state.preferences.railTab);
  const { prefer } = useActions();
  const onKeyDown = (event: KeyboardEvent<HTMLDivElement>): void => {
    const step = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : 0;
    const next =
      SIDE_PANEL_TABS[
        (SIDE_PANEL_TABS.indexOf(tab) + step + SIDE_PANEL_TABS.length) % SIDE_PANEL_TABS.length
      ];
    if (step === 0 || next === undefined) return;
    event.preventDefault();
    prefer({ railTab: next });
    event.currentTarget.querySelector<HTMLElement>(`[data-tab="${next}"]`)?.focus();
  };
  return (
    <section className="card side-panel" aria-label={messages.panels.details}>
      <div
        className="tabs"
        role="tablist"
        aria-label={messages.panels.details}
        onKeyDown={onKeyDown}
      >
        {SIDE_PANEL_TABS.map((each) => (
          <button
            key={each}
            type="button"
            role="tab"
            id={`tab-${each}`}
            data-tab={each}
            aria-selected={tab === each}
            aria-controls="side-panel-body"
            tabIndex={tab === each ? 0 : -1}
            onClick={() => {
              prefer({ railTab: each });
            }}
          >
            {messages.panels[each]}
          </button>
        ))}
      </div>
      <div
        className="side-panel-body"
        role="tabpanel"
        id="side-panel-body"
        aria-labelledby={`tab-${tab}`}
      >
        <ErrorBoundary resetKey={tab}>
          <TabBody tab={tab} />
        </ErrorBoundary>
      </div>
    </section>
  );
}
