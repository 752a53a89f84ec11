/**
 * The tabs of the Details card. The tab strip, the command palette, saved preferences and shared
 * links all derive from this list. See "Add a side panel" in docs/internals/extending.md.
 */

import { elementAt } from '#base/assert.ts';
import { english } from '#i18n/en/page.ts';
import { shownMessages } from '#web/store/shown-language.ts';

interface SidePanelDefinition<Id, Messages> {
  /**
   * Stored in preferences and links, so it must never change. It also names the component: `safety`
   * shows `SafetyTab.tsx`.
   */
  readonly id: Id;
  /** The namespace that has the labels. Its English text becomes part of the entry bundle. */
  readonly namespace: Messages;
  /** Selects the labels of the tab and of the command that opens it. */
  readonly labels: (messages: Messages) => { readonly tab: string; readonly command: string };
  /** Whether the panel needs more height than the card above it. */
  readonly isTall?: boolean;
}

function defineSidePanel<Id extends string, Messages extends object>({
  id,
  namespace,
  labels,
  isTall = false,
}: SidePanelDefinition<Id, Messages>) {
  return { id, isTall, labels: () => labels(shownMessages(namespace)) };
}

const SIDE_PANELS = [
  defineSidePanel({
    id: 'why',
    namespace: english,
    labels: ({ panels, controls }) => ({ tab: panels.why, command: controls.commands.why }),
  }),
  defineSidePanel({
    id: 'rules',
    namespace: english,
    labels: ({ panels, controls }) => ({ tab: panels.rules, command: controls.commands.rules }),
    isTall: true,
  }),
  defineSidePanel({
    id: 'member',
    namespace: english,
    labels: ({ panels, controls }) => ({ tab: panels.member, command: controls.commands.member }),
    isTall: true,
  }),
  defineSidePanel({
    id: 'data',
    namespace: english,
    labels: ({ panels, controls }) => ({ tab: panels.data, command: controls.commands.data }),
    isTall: true,
  }),
  defineSidePanel({
    id: 'safety',
    namespace: english,
    labels: ({ panels, controls }) => ({ tab: panels.safety, command: controls.commands.safety }),
    isTall: true,
  }),
];

export type SidePanelTab = (typeof SIDE_PANELS)[number]['id'];

export const SIDE_PANEL_TABS: readonly SidePanelTab[] = SIDE_PANELS.map(({ id }) => id);

export const isSidePanelTab = (id: string): id is SidePanelTab =>
  SIDE_PANEL_TABS.some((tab) => tab === id);

export const sidePanel = (tab: SidePanelTab): (typeof SIDE_PANELS)[number] =>
  elementAt(SIDE_PANELS, SIDE_PANEL_TABS.indexOf(tab));
