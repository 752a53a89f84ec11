/** Finds and runs the command palette's items. It loads when the palette first opens. */

import { shownLeaderOf } from '#protocol/member-roles.ts';
import type { LocaleMessages } from '#i18n/en/page.ts';
import type { Playground } from '#web/store/playground.ts';
import { writeToIsolatedLeader } from '#web/features/menus/isolated-write.ts';
import { findItems, paletteItems, type PaletteItem } from '#web/features/menus/palette-items.ts';
import { runCommand } from '#web/shared/commands/page-commands.ts';
import { keyboardMenuPosition } from '#web/shared/hooks/pointer-position.ts';

export interface PaletteSearch {
  readonly find: (query: string) => readonly PaletteItem[];
  /** Closes the palette and runs an item. */
  readonly run: (item: PaletteItem) => void;
}

function runItem(item: PaletteItem, playground: Playground): void {
  const { show, say, setStepSize, runInTerminal, clickMemberAction, openMenu } = playground.actions;
  show(undefined);
  switch (item.type) {
    case 'command':
      runCommand(item.command, playground);
      break;
    case 'button':
      if (item.button === 'killLeader') {
        // The leader may have changed since the palette opened.
        const leader = shownLeaderOf(playground.store.getState().frame?.members ?? []);
        if (leader !== undefined) clickMemberAction('kill', leader.name);
      } else if (item.button === 'isolatedWrite') writeToIsolatedLeader(playground);
      else {
        const { x, y } = keyboardMenuPosition();
        openMenu({ type: item.button }, x, y);
      }
      break;
    case 'step':
      setStepSize(item.step);
      break;
    case 'line':
      if (!item.typed || item.line.startsWith('play ')) say(item.line);
      // Open the terminal, because the user wants to see this command's output.
      else runInTerminal(item.line);
      break;
  }
}

/** Computes the items once, so the list does not change while the palette is open. */
export function startSearch(playground: Playground, messages: LocaleMessages): PaletteSearch {
  const items = paletteItems(playground.store.getState(), messages);
  return {
    find: (query) => findItems(items, query, messages),
    run: (item) => runItem(item, playground),
  };
}
