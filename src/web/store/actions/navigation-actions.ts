/** Actions that choose the page, its layout and its open panels. */

import type { ActionContext } from '#web/store/actions/action-context.ts';
import { layoutOptionsOf } from '#web/store/navigation/layout.ts';
import type { Panel, PanelTab } from '#web/store/navigation/panel.ts';
import type { Route } from '#web/store/navigation/route.ts';
import type { PageMode } from '#web/store/state.ts';

export function navigationActions({ store, prefer }: ActionContext) {
  const setPanelOpen = (panel: Panel, isOpen: boolean): void => {
    if (isOpen && panel !== 'log') store.setState({ lastOpenedPanel: panel });
    if (panel === 'client' || panel === 'terminal') store.setState({ isWhyExpanded: false });
    // A phone has no room for both the form and the terminal's keyboard.
    if (isOpen && panel === 'terminal') store.setState({ isClientDocked: false });
    if (!layoutOptionsOf(store.getState()).fixedPanels)
      store.setState(({ openPanels }) => ({ openPanels: { ...openPanels, [panel]: isOpen } }));
    else if (panel === 'log') prefer({ log: isOpen });
    else if (panel === 'details') prefer({ rail: isOpen });
    else prefer({ rail: false, terminal: panel === 'terminal' && isOpen });
  };
  return {
    /** Shows another page. The cluster is kept. */
    navigate: (route: Route) => {
      store.setState({ route, dialog: undefined, menu: undefined, pointed: undefined });
    },
    /** Changes the address of the page that is shown, without adding a history entry. */
    replaceRoute: (route: Route) => {
      store.setState((state) => ({ route: { ...route, replaces: state.route } }));
    },
    setMode: (mode: PageMode) => {
      store.setState({ mode, dialog: undefined, openPanels: {} });
    },
    setPanelOpen,
    dockClient: (isClientDocked: boolean) => {
      if (isClientDocked) setPanelOpen('client', true);
      store.setState({ isClientDocked });
    },
    setSpotlight: (hasSpotlight: boolean) => store.setState({ hasSpotlight, spotlit: undefined }),
    moveSpotlight: (spotlit: string | undefined) => store.setState({ spotlit }),
    /** Selects a tab, and opens the panel that holds it. */
    showTab: (tab: PanelTab) => {
      if (tab === 'client' || tab === 'terminal') return setPanelOpen(tab, true);
      prefer({ railTab: tab });
      setPanelOpen('details', true);
    },
  };
}
