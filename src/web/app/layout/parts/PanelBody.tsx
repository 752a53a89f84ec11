/** The content of each tab. Tabs that are hidden at first are loaded on demand. */

import { lazy, useLayoutEffect, type ComponentType, type JSX } from 'react';
import { assert, assertDefined } from '#base/assert.ts';
import type { PanelTab } from '#web/store/navigation/panel.ts';
import { startTypeAhead } from '#web/shared/commands/terminal-keys.ts';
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

function TerminalPlaceholder(): undefined {
  useLayoutEffect(() => startTypeAhead(), []);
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
