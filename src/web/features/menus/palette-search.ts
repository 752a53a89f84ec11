/** Finds and runs the command palette's items. It loads when the palette first opens. */

import { shownLeaderOf } from '#protocol/member-roles.ts';
import type { SavedRun } from '#protocol/saved-runs.ts';
import type { LocaleMessages } from '#i18n/en/page.ts';
import { localeOf } from '#i18n/registry/language.ts';
import type { Playground } from '#web/store/playground.ts';
import { writeToIsolatedLeader } from '#web/features/menus/isolated-write.ts';
import {
  findItems,
  isTypedLine,
  paletteItems,
  withTopics,
  type PaletteItem,
} from '#web/features/menus/palette-items.ts';
import { findRuns } from '#web/features/menus/palette-runs.ts';
import { PLAYGROUND_ROUTE } from '#web/store/navigation/route.ts';
import type { FindTopics, FoundTopic } from '#web/features/search/find-topics.ts';
import { runCommand, takesClusterCommands } from '#web/shared/commands/page-commands.ts';
import { keyboardMenuPosition } from '#web/shared/hooks/pointer-position.ts';

export interface PaletteSearch {
  readonly find: (
    query: string,
    findTopics: FindTopics | undefined,
    runs: readonly SavedRun[] | undefined,
  ) => readonly PaletteItem[];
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
    case 'topic': {
      const { place, stepIndex } = item.topic;
      if (place.type === 'lesson')
        playground.actions.openLesson(place.name, stepIndex, { isLookup: true });
      // A new object makes the page scroll again, even if it already shows this route.
      else playground.actions.openPage({ ...place.route });
      break;
    }
    case 'run':
      playground.actions.navigate(PLAYGROUND_ROUTE);
      playground.actions.openSavedRun(item.run.id);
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

function topicItem(topic: FoundTopic, tag: string): PaletteItem {
  const title = (topic.title[tag] ?? Object.values(topic.title)[0] ?? '').replaceAll('`', '');
  const text = topic.parent === undefined ? title : `${topic.parent} › ${title}`;
  return { type: 'topic', id: `topic/${topic.id}`, text, keys: undefined, topic };
}

/** Computes the items once, so the list does not change while the palette is open. */
export function startSearch(playground: Playground, messages: LocaleMessages): PaletteSearch {
  const state = playground.store.getState();
  const items = paletteItems(state, messages);
  const { tag } = localeOf(state.language);
  return {
    find: (query, findTopics, runs = []) => [
      ...findRuns(runs, query),
      ...withTopics(
        findItems(items, query, messages).filter(
          (item) => takesClusterCommands(state) || !isTypedLine(item),
        ),
        findTopics?.(query).map((topic) => topicItem(topic, tag)) ?? [],
      ),
    ],
    run: (item) => runItem(item, playground),
  };
}
