import type { SidePanelTab } from '#web/store/saved/preferences.ts';

/** A panel beside the cluster view. `details` holds the Events, Member, Data and Safety tabs. */
export type SidePanel = 'client' | 'terminal' | 'details';
export type Panel = SidePanel | 'log';
export type PanelTab = 'client' | 'terminal' | SidePanelTab;
