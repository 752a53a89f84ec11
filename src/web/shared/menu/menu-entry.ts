/** One entry of a menu: a line that changes the cluster, something that the page does by itself, or another menu. */

import type { Selection } from '#protocol/selection.ts';
import type { Playground } from '#web/store/playground.ts';
import type { MenuTarget } from '#web/store/state.ts';
import type { LocaleMessages } from '#web/i18n/en/messages.ts';
import { COMMANDS, runCommand, type PageCommand } from '#web/shared/commands/page-commands.ts';

interface Named {
  readonly id: string;
  readonly text: string;
  readonly key?: string | undefined;
}

export interface LineEntry extends Named {
  readonly line: string;
}

export type MenuEntry =
  | LineEntry
  | (Named & ({ readonly menu: MenuTarget } | { readonly run: (playground: Playground) => void }));

/** Groups are set apart. */
export type MenuGroups = readonly (readonly MenuEntry[])[];

/** An entry that is a line. */
export const say = (id: string, text: string, line: string, key?: string): LineEntry => ({
  id,
  text,
  line,
  key,
});

/** An entry that opens another menu. */
export const more = (id: string, text: string, menu: MenuTarget): MenuEntry => ({ id, text, menu });

/** A command of the page. */
export const command = (id: PageCommand, words: LocaleMessages): MenuEntry => ({
  id,
  text: words.controls.commands[id],
  key: COMMANDS[id].key,
  run: (playground) => void runCommand(id, playground),
});

/** Asks why. */
export const why = (selection: Selection, words: LocaleMessages): MenuEntry => ({
  id: 'why',
  text: words.controls.entries.why,
  run: ({ actions }) => actions.explain(selection),
});

/** A duration (virtual µs) as lines have it. */
export const millis = (micros: number): string => `${micros / 1000}ms`;
