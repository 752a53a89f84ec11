/** The content of each tab. Tabs that are hidden at first are loaded on demand. */

import { lazy, useLayoutEffect, type ComponentType, type JSX } from 'react';
import { assert, assertDefined } from '#base/assert.ts';
import type { PanelTab } from '#web/store/navigation/panel.ts';
import { LazyPart } from '#web/shared/components/ErrorBoundary.tsx';
import { WhyTab } from '#web/features/analysis/explain/WhyTab.tsx';
import { ClientPanel } from '#web/features/client/ClientPanel.tsx';
import { SIDE_PANEL_TABS, type SidePanelTab } from '#web/store/side-panels.ts';

const TAB_FILES = import.meta.glob<Readonly<Record<string, ComponentType>>>([
  '../../../features/**/*Tab.tsx',
  '!**/WhyTab.tsx',
]);

/** Finds a side panel's component by its name, because the store cannot import features. */
async function loadTab(id: SidePanelTab): Promise<{ readonly default: ComponentType }> {
  const name = `${id.charAt(0).toUpperCase()}${id.slice(1)}Tab`;
  const load = Object.entries(TAB_FILES).find(([path]) => path.endsWith(`/${name}.tsx`))?.[1];
  return { default: assertDefined((await load?.())?.[name], `${name} in ${name}.tsx`) };
}

const TABS: Readonly<Record<string, ComponentType>> = {
  ...Object.fromEntries(SIDE_PANEL_TABS.map((id) => [id, lazy(() => loadTab(id))])),
  client: ClientPanel,
  why: WhyTab,
  terminal: lazy(async () => ({
    default: (await import('#web/features/terminal/Terminal.tsx')).Terminal,
  })),
};

/**
 * Swallows characters typed while the terminal loads, so that they do not trigger shortcuts. Escape
 * returns to the shortcuts, as it does in the terminal.
 */
function TerminalPlaceholder(): undefined {
  useLayoutEffect(() => {
    const swallow = (event: KeyboardEvent): void => {
      if (event.key === 'Escape') {
        stop();
        // The terminal does not take the focus from its tab.
        document
          .querySelector<HTMLElement>('[data-tab="terminal"]')
          ?.focus({ preventScroll: true });
      } else if (event.key.length === 1 && !event.ctrlKey && !event.metaKey && !event.altKey)
        event.stopImmediatePropagation();
    };
    const stop = (): void => window.removeEventListener('keydown', swallow, { capture: true });
    window.addEventListener('keydown', swallow, { capture: true });
    return stop;
  }, []);
}

export function PanelBody({ tab }: { readonly tab: PanelTab }): JSX.Element {
  const Tab = TABS[tab];
  assert(Tab !== undefined, `no component for the tab ${tab}`);
  return (
    <LazyPart key={tab} fallback={tab === 'terminal' && <TerminalPlaceholder />}>
      <Tab />
    </LazyPart>
  );
}
