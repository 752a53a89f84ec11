/**
 * Registry of page commands, each with its shortcut, availability check and handler. The keyboard
 * handler, palette, menus, buttons and help all use it. Labels are in the message catalog under the
 * same keys.
 */

import { flushSync } from 'react-dom';
import { shownMessages } from '#web/store/shown-language.ts';
import { toolRoute } from '#web/store/navigation/analyze-route.ts';
import type { Playground } from '#web/store/playground.ts';
import {
  isSidePanelTab,
  SIDE_PANEL_TABS,
  sidePanel,
  type SidePanelTab,
} from '#web/store/side-panels.ts';
import type { PlaygroundState } from '#web/store/state.ts';
import type { MemberVerb } from '#web/store/actions/action-context.ts';
import { selectedMember } from '#protocol/selection.ts';
import type { PlaybackSpeed } from '#protocol/frame.ts';
import { english, type LocaleMessages } from '#i18n/en/page.ts';
import { NARROW } from '#web/shared/styles/breakpoints.ts';
import {
  isPanelOpen,
  layoutOf,
  layoutOptionsOf,
  isPanelShown,
} from '#web/store/navigation/layout.ts';
import type { Panel } from '#web/store/navigation/panel.ts';
import type { Route } from '#web/store/navigation/route.ts';
import { MEMBER_VERBS } from '#web/shared/commands/member-verbs.ts';
import { revealPanel } from '#web/shared/commands/reveal-panel.ts';
import { keyboardMenuPosition } from '#web/shared/hooks/pointer-position.ts';
import { LANGUAGE_NAMES, nextLocale } from '#i18n/registry/language.ts';

export type PageCommand = keyof LocaleMessages['controls']['commands'] | SidePanelTab | 'language';

/** Returns a command's label. That of the language switch is the same in every language. */
export function commandLabel(id: PageCommand, messages: LocaleMessages): string {
  if (isSidePanelTab(id)) return sidePanel(id).labels().command;
  return id === 'language' ? LANGUAGE_NAMES : messages.controls.commands[id];
}

interface CommandDefinition {
  /** Shortcut as displayed. */
  readonly key?: string | undefined;
  /** Returns whether the command is available. If omitted, it always is. */
  readonly can?: (state: PlaygroundState) => boolean;
  /** Undefined for keyboard-only commands, which use-keyboard.ts handles. */
  readonly run: ((playground: Playground) => void) | undefined;
}

/** Available fixed speeds, as virtual time per unit of wall-clock time. */
export const RATES = [1 / 1000, 1 / 200, 1 / 50, 1 / 10, 1 / 2, 1, 2, 10] as const;

/** Returns the next slower or faster speed. */
function otherSpeed(pace: PlaybackSpeed | undefined, step: 1 | -1): PlaybackSpeed {
  if (pace?.type === 'fastest') return step < 0 ? { type: 'fixed', rate: RATES.at(-1) ?? 1 } : pace;
  const rate = pace?.type === 'fixed' ? pace.rate : 1 / 50;
  const next = step > 0 ? RATES.find((each) => each > rate) : RATES.findLast((each) => each < rate);
  return next === undefined
    ? step > 0
      ? { type: 'fastest' }
      : { type: 'fixed', rate: RATES[0] }
    : { type: 'fixed', rate: next };
}

const changeSpeed = (key: string, step: 1 | -1): CommandDefinition => ({
  key,
  run: ({ store, actions }) => actions.setSpeed(otherSpeed(store.getState().frame?.pace, step)),
});
const dialog = (name: NonNullable<PlaygroundState['dialog']>, key?: string): CommandDefinition => ({
  key,
  run: ({ actions }) => actions.show(name),
});
const tab = (railTab: SidePanelTab): CommandDefinition => ({
  run: ({ actions }) => actions.showTab(railTab),
});
const page = (route: Route): CommandDefinition => ({
  can: (state) => layoutOf(state) !== 'embed',
  run: ({ actions }) => actions.openPage(route),
});

/** Opens and closes panels in response to a command. */
function togglePanel({ store, actions }: Playground, panel: Panel): void {
  const state = store.getState();
  // The playground has no empty place to leave behind, so these two are only brought to the front.
  const staysOpen =
    layoutOptionsOf(state).fixedPanels && (panel === 'client' || panel === 'details');
  const opens = staysOpen || !isPanelShown(state, panel);
  // The form must have the focus before the next key, which would otherwise be a shortcut.
  flushSync(() => actions.setPanelOpen(panel, opens));
  if (opens) revealPanel(panel);
}

const panel = (name: Panel, key: string): CommandDefinition => ({
  key,
  run: (playground) => togglePanel(playground, name),
});
const several = ({ frame }: PlaygroundState): boolean => (frame?.members.length ?? 0) > 1;

/** Creates a command that acts on the selected member. */
function selectedMemberCommand(verb: MemberVerb, instead?: MemberVerb): CommandDefinition {
  /** Returns whichever of the two actions is available, and its target. */
  const possible = (state: PlaygroundState): readonly [MemberVerb, string] | undefined => {
    const member = state.frame?.members.find(({ name }) => name === selectedMember(state.selected));
    const found = [verb, instead ?? verb].find(
      (each) => member !== undefined && MEMBER_VERBS[each].can(member, !several(state)),
    );
    return member === undefined || found === undefined ? undefined : [found, member.name];
  };
  return {
    key: MEMBER_VERBS[verb].key,
    can: (state) => possible(state) !== undefined,
    run: ({ store, actions }) => {
      const state = store.getState();
      const found = possible(state);
      if (found === undefined) return;
      actions.clickMemberAction(...found);
      // Deselect the member, because its card would cover the result.
      if (layoutOptionsOf(state).maxScale !== undefined && !isPanelOpen(state, 'details'))
        actions.select(undefined);
    },
  };
}

// There is an entry for every tab.
const TAB_COMMANDS = Object.fromEntries(SIDE_PANEL_TABS.map((id) => [id, tab(id)])) as Record<
  SidePanelTab,
  CommandDefinition
>;

/** An embed stays on its own subject. */
export const hasTopicSearch = ({ mode }: PlaygroundState): boolean => mode !== 'embed';

/** Returns whether the cluster is shown, and no guided lesson controls it or may be about to. */
export const takesClusterCommands = ({ route, lesson, lessonOpening }: PlaygroundState): boolean =>
  route.page === 'playground' && (lessonOpening ?? lesson?.guided) === undefined;

/** All commands, in display order. */
export const COMMANDS: Readonly<Record<PageCommand, CommandDefinition>> = {
  play: { key: 'Space', run: ({ actions }) => actions.playOrPause() },
  step: { key: '.', run: ({ actions }) => actions.step() },
  stepBack: { key: ',', run: ({ actions }) => actions.stepBack() },
  present: {
    key: 'End',
    run: ({ actions }) => actions.seek(Infinity),
  },
  start: { key: 'Home', run: ({ actions }) => actions.seek(0) },
  slower: changeSpeed('[', -1),
  faster: changeSpeed(']', 1),
  automatic: { key: '\\', run: ({ actions }) => actions.setSpeed({ type: 'adaptive' }) },
  bookmark: {
    key: 'b',
    run: ({ actions }) => actions.bookmark(shownMessages(english).transport.bookmark),
  },
  breakpoints: dialog('breakpoints', 'B'),
  undo: { key: 'Ctrl+Z', run: ({ actions }) => actions.undo() },
  palette: {
    ...dialog('palette', 'Ctrl+K'),
    can: (state) => hasTopicSearch(state) || takesClusterCommands(state),
  },
  choose: { key: '1 – 9', run: undefined },
  menu: {
    key: 'm',
    run: ({ store, actions }) => {
      const { x, y } = keyboardMenuPosition();
      actions.openMenu(store.getState().selected ?? { type: 'stage' }, x, y);
    },
  },
  kill: selectedMemberCommand('kill'),
  restart: selectedMemberCommand('restart'),
  freeze: selectedMemberCommand('freeze', 'thaw'),
  isolate: selectedMemberCommand('isolate'),
  sides: { key: 'p', can: several, run: ({ actions }) => actions.chooseSides() },
  heal: { key: 'h', run: ({ actions }) => actions.heal() },
  request: panel('client', 'n'),
  view: {
    key: 'v',
    run: ({ store, actions }) =>
      actions.prefer({
        stage: store.getState().preferences.stage === 'ring' ? 'time' : 'ring',
        table: false,
      }),
  },
  table: {
    key: 'a',
    run: ({ store, actions }) => actions.prefer({ table: !store.getState().preferences.table }),
  },
  log: panel('log', 'l'),
  details: panel('details', 'e'),
  terminal: panel('terminal', 't'),
  ...TAB_COMMANDS,
  members: dialog('members'),
  preset: { run: ({ actions }) => actions.switchPreset() },
  newCluster: dialog('new'),
  runs: { ...dialog('runs'), can: (state) => layoutOf(state) !== 'embed' },
  branches: dialog('branches'),
  share: dialog('share'),
  export: dialog('export', 'x'),
  course: page({ page: 'course' }),
  scenarios: page({ page: 'examples' }),
  defects: page({ page: 'examples', section: 'bugs' }),
  possible: page(toolRoute('reachability')),
  attach: page(toolRoute('connect')),
  docs: page({ page: 'docs' }),
  room: {
    key: 'w',
    // A phone is no projector.
    can: ({ mode }) => mode === 'room' || (mode === 'page' && !window.matchMedia(NARROW).matches),
    run: ({ store, actions }) =>
      actions.setMode(store.getState().mode === 'page' ? 'room' : 'page'),
  },
  detour: {
    key: 'd',
    can: ({ lesson, detour }) => (lesson ?? detour) !== undefined,
    run: ({ actions }) => actions.toggleDetour(),
  },
  qr: dialog('qr', 'q'),
  spotlight: {
    key: 's',
    run: ({ store, actions }) => actions.setSpotlight(!store.getState().hasSpotlight),
  },
  theme: {
    run: ({ store, actions }) =>
      actions.setTheme(store.getState().theme === 'light' ? 'dark' : 'light'),
  },
  language: {
    run: ({ store, actions }) => actions.setLanguage(nextLocale(store.getState().language).id),
  },
  help: dialog('help', '?'),
  close: { key: 'Esc', run: undefined },
};

// `COMMANDS` has exactly these keys.
export const PAGE_COMMANDS = Object.keys(COMMANDS) as readonly PageCommand[];

/** Maps `KeyboardEvent.key` values to display names where they differ. */
const PRINTED: Readonly<Record<string, string>> = { ' ': 'Space' };

/** Returns the command bound to a key such as `k` or `Ctrl+K`, if any. */
export function commandOfKey(key: string): PageCommand | undefined {
  return PAGE_COMMANDS.find((id) => COMMANDS[id].key === (PRINTED[key] ?? key));
}

/** The commands that leave a guided lesson's cluster, time and picture alone. */
const IN_GUIDED_LESSON: ReadonlySet<PageCommand> = new Set<PageCommand>([
  'palette',
  'share',
  'export',
  'course',
  'scenarios',
  'defects',
  'possible',
  'attach',
  'docs',
  'room',
  'detour',
  'qr',
  'spotlight',
  'theme',
  'language',
  'help',
]);

const isLocked = (id: PageCommand, { lesson, route }: PlaygroundState): boolean =>
  lesson?.guided !== undefined && route.page === 'playground' && !IN_GUIDED_LESSON.has(id);

/** Returns true if the command can be run from a menu, list or shortcut now. */
export const isCommandAvailable = (id: PageCommand, state: PlaygroundState): boolean =>
  COMMANDS[id].run !== undefined && !isLocked(id, state) && (COMMANDS[id].can?.(state) ?? true);

/**
 * Runs a command.
 * @returns false if it is unavailable
 */
export function runCommand(id: PageCommand, playground: Playground): boolean {
  if (!isCommandAvailable(id, playground.store.getState())) return false;
  COMMANDS[id].run?.(playground);
  return true;
}
