import type { SidePanelTab } from '#web/store/side-panels.ts';

/** A panel beside the cluster view. `details` holds the tabs in side-panels.ts. */
export type SidePanel = 'client' | 'terminal' | 'details';
export type Panel = SidePanel | 'log';
export type PanelTab = 'client' | 'terminal' | SidePanelTab;
