/** The content of each tab. Tabs that are hidden at first are loaded on demand. */

import { lazy, useEffect, type ComponentType, type JSX } from 'react';
import type { PanelTab } from '#web/store/navigation/panel.ts';
import { LazyPart } from '#web/shared/components/ErrorBoundary.tsx';
import { WhyTab } from '#web/features/analysis/explain/WhyTab.tsx';
import { ClientPanel } from '#web/features/client/ClientPanel.tsx';

const TABS: Readonly<Record<PanelTab, ComponentType>> = {
  client: ClientPanel,
  why: WhyTab,
  terminal: lazy(async () => ({
    default: (await import('#web/features/terminal/Terminal.tsx')).Terminal,
  })),
  member: lazy(async () => ({
    default: (await import('#web/features/member/MemberTab.tsx')).MemberTab,
  })),
  data: lazy(async () => ({
    default: (await import('#web/features/data/DataTab.tsx')).DataTab,
  })),
  safety: lazy(async () => ({
    default: (await import('#web/features/analysis/safety/SafetyTab.tsx')).SafetyTab,
  })),
};

/** Swallows characters typed while the terminal loads, so that they do not trigger shortcuts. */
function TerminalPlaceholder(): undefined {
  useEffect(() => {
    const swallow = (event: KeyboardEvent): void => {
      if (event.key.length === 1 && !event.ctrlKey && !event.metaKey && !event.altKey)
        event.stopImmediatePropagation();
    };
    window.addEventListener('keydown', swallow, { capture: true });
    return () => window.removeEventListener('keydown', swallow, { capture: true });
  }, []);
}

export function PanelBody({ tab }: { readonly tab: PanelTab }): JSX.Element {
  const Tab = TABS[tab];
  return (
    <LazyPart key={tab} fallback={tab === 'terminal' && <TerminalPlaceholder />}>
      <Tab />
    </LazyPart>
  );
}
