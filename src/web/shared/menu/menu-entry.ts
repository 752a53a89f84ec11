/** A menu item: a shell command that changes the cluster, a page action or a submenu. */

import type { Selection } from '#protocol/selection.ts';
import type { Playground } from '#web/store/playground.ts';
import type { MenuTarget } from '#web/store/state.ts';
import type { LocaleMessages } from '#i18n/en/page.ts';
import {
  commandLabel,
  COMMANDS,
  runCommand,
  type PageCommand,
} from '#web/shared/commands/page-commands.ts';
import { askWhy } from '#web/shared/commands/reveal-panel.ts';

interface Named {
  readonly id: string;
  readonly text: string;
  readonly key?: string | undefined;
  /** Set if the item is an option that is on or off. */
  readonly isChecked?: boolean;
  /** Disables the item, and gives the reason. */
  readonly whyDisabled?: string | undefined;
}

export interface LineEntry extends Named {
  readonly line: string;
  /** Runs instead of `line`, which is then only displayed. */
  readonly run?: (playground: Playground) => void;
}

export type MenuEntry =
  | LineEntry
  | (Named & ({ readonly menu: MenuTarget } | { readonly run: (playground: Playground) => void }));

/** Groups of items, displayed with separators. */
export type MenuGroups = readonly (readonly MenuEntry[])[];

/** Creates an item that runs a shell command. */
export const shellMenuItem = (id: string, text: string, line: string, key?: string): LineEntry => ({
  id,
  text,
  line,
  key,
});

/** Creates an item that opens a submenu. */
export const submenuItem = (id: string, text: string, menu: MenuTarget): MenuEntry => ({
  id,
  text,
  menu,
});

/** Creates an item that runs a page command. */
export const commandMenuItem = (id: PageCommand, messages: LocaleMessages): MenuEntry => ({
  id,
  text: commandLabel(id, messages),
  key: COMMANDS[id].key,
  run: (playground) => void runCommand(id, playground),
});

/** Creates the "Why?" item. */
export const whyMenuItem = (selection: Selection, messages: LocaleMessages): MenuEntry => ({
  id: 'why',
  text: messages.controls.entries.why,
  run: ({ actions }) => askWhy(actions, selection),
});

/** Formats a duration (virtual µs) as a command argument. */
export const millis = (micros: number): string => `${micros / 1000}ms`;
