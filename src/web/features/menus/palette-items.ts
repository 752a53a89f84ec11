/**
 * Command palette items: page commands, member actions, presets, step sizes and typed shell
 * commands.
 */

import { escapeRegExp } from '#base/text/escape-regexp.ts';
import { shownLeaderOf } from '#protocol/member-roles.ts';
import type { SavedRun } from '#protocol/saved-runs.ts';
import { linkLine } from '#web/store/command-lines.ts';
import { STEP_CHOICES, type StepChoice } from '#web/store/saved/preferences.ts';
import type { PlaygroundState } from '#web/store/state.ts';
import type { LocaleMessages } from '#i18n/en/page.ts';
import { isolatedWriteEntry } from '#web/features/menus/isolated-write.ts';
import { menuContent } from '#web/features/menus/menu-content.ts';
import type { MenuEntry } from '#web/shared/menu/menu-entry.ts';
import {
  commandLabel,
  COMMANDS,
  isCommandAvailable,
  PAGE_COMMANDS,
  takesClusterCommands,
  type PageCommand,
} from '#web/shared/commands/page-commands.ts';
import { presetEntries } from '#web/features/menus/cluster-view-menu.ts';
import type { FoundTopic } from '#web/features/search/find-topics.ts';
import { PRESETS } from '#web/store/presets.ts';

export type PaletteItem = {
  readonly id: string;
  readonly text: string;
  readonly keys: string | undefined;
} & (
  | { readonly type: 'command'; readonly command: PageCommand }
  | {
      readonly type: 'button';
      readonly button: 'killLeader' | 'isolatedWrite' | 'partitions' | 'faults';
    }
  | { readonly type: 'topic'; readonly topic: FoundTopic }
  | { readonly type: 'run'; readonly run: SavedRun }
  | { readonly type: 'step'; readonly step: StepChoice }
  | { readonly type: 'line'; readonly line: string; readonly typed: boolean }
);

/** Maximum number of items shown. */
export const PALETTE_MAX = 60;

/** The commands that need no cluster on the screen. */
const SITE_COMMANDS: ReadonlySet<string> = new Set<PageCommand>([
  'course',
  'scenarios',
  'defects',
  'possible',
  'attach',
  'docs',
  'theme',
  'language',
  'help',
]);

/** How many topics may come between the best command and the others. */
const PROMOTED_MAX = 2;

const lines = (
  prefix: string,
  groups: readonly (readonly MenuEntry[])[],
  name: (text: string) => string,
): readonly PaletteItem[] =>
  groups.flat().flatMap((entry) =>
    'line' in entry
      ? [
          {
            type: 'line',
            id: `${prefix}/${entry.id}`,
            text: name(entry.text),
            keys: undefined,
            line: entry.line,
            typed: false,
          },
        ]
      : [],
  );

/** Returns the fault toolbar's available actions, except for its presets. */
function faultButtons(state: PlaygroundState, messages: LocaleMessages): readonly PaletteItem[] {
  const { faults, controls } = messages;
  const members = state.frame?.members ?? [];
  const write = isolatedWriteEntry(state, messages);
  const buttons = [
    ['killLeader', faults.killLeader, shownLeaderOf(members) !== undefined],
    ['partitions', faults.partitions.text, members.length > 1],
    ['faults', faults.faults.text, true],
    ['isolatedWrite', controls.isolatedWrite, write !== undefined && !write.whyDisabled],
  ] as const;
  return buttons.flatMap(([button, text, isAvailable]) =>
    isAvailable ? [{ type: 'button', id: `button/${button}`, text, keys: undefined, button }] : [],
  );
}

/** Returns all items in the order shown for an empty query. */
export function paletteItems(
  state: PlaygroundState,
  messages: LocaleMessages,
): readonly PaletteItem[] {
  const { frame } = state;
  const { palette } = messages.controls;
  const own = PAGE_COMMANDS.filter((id) => id !== 'palette' && isCommandAvailable(id, state)).map(
    (command): PaletteItem => ({
      type: 'command',
      id: command,
      text: commandLabel(command, messages),
      keys: COMMANDS[command].key,
      command,
    }),
  );
  if (state.route.page !== 'playground') return own.filter(({ id }) => SITE_COMMANDS.has(id));
  if (frame === undefined) return [];
  if (!takesClusterCommands(state)) return own;
  const steps = STEP_CHOICES.map((step): PaletteItem => ({
    type: 'step',
    id: `step/${step}`,
    text: palette.stepSize(messages.transport.stepSizes[step]),
    keys: undefined,
    step,
  }));
  const presets = [presetEntries(PRESETS, frame, messages, state.feed)];
  const members = frame.members.flatMap(({ name }) =>
    [
      { type: 'member' as const, name },
      { type: 'disk' as const, member: name },
      { type: 'clock' as const, member: name },
    ].flatMap((target) =>
      lines(`${target.type}/${name}`, menuContent(target, frame, messages)?.groups ?? [], (text) =>
        palette.ofMember(text, name),
      ),
    ),
  );
  const links = frame.members.flatMap((a, at) =>
    frame.members.slice(at + 1).map((b): PaletteItem => {
      const text = `${messages.controls.menuOf.link(a.name, b.name)}: ${messages.controls.entries.cutBoth}`;
      return {
        type: 'line',
        id: `link/${a.name}/${b.name}`,
        text,
        keys: undefined,
        line: linkLine(a.name, b.name, 'both', '--cut'),
        typed: false,
      };
    }),
  );
  return [
    ...own,
    ...lines('preset', presets, (text) => text),
    ...steps,
    ...members,
    ...links,
    ...faultButtons(state, messages),
  ];
}

export const isTypedLine = (item: PaletteItem): boolean => item.type === 'line' && item.typed;

/** Returns true if the query is a shell command rather than search terms. */
const isLine = (query: string): boolean =>
  /^(play|etcdctl|etcdutl|curl|http|at)\s+\S/.test(query.trim());

/** Returns true if the lowercase query is the item's whole command or its fault button's label. */
function isExact(item: PaletteItem, query: string, { faults }: LocaleMessages): boolean {
  const button = [faults.partitions, faults.repair, faults.faults].find(
    ({ text }) => text === item.text,
  );
  const names = button === undefined ? [] : [button.text, button.short];
  if (item.type === 'button') names.push(item.text);
  if (item.type === 'line') names.push(item.line, item.line.replace(/^play /, ''));
  return names.some((name) => name.toLowerCase() === query);
}

/**
 * Returns the items that contain every query word, best match first. An exact match comes first,
 * followed by a typed shell command.
 */
export function findItems(
  items: readonly PaletteItem[],
  query: string,
  messages: LocaleMessages,
): readonly PaletteItem[] {
  const asked = query.trim().toLowerCase();
  const wanted = asked.split(/\s+/).filter((word) => word !== '');
  const exact = items.filter((item) => isExact(item, wanted.join(' '), messages));
  const scored = items.flatMap((item, at) => {
    const text = `${item.text} ${item.type === 'line' ? item.line : ''}`.toLowerCase();
    if (exact.includes(item) || !wanted.every((word) => text.includes(word))) return [];
    const starts = item.text.toLowerCase().startsWith(asked)
      ? 0
      : new RegExp(`(^|[\\s:])${escapeRegExp(wanted[0] ?? '')}`).test(text)
        ? 1
        : 2;
    // A partial label must not displace other items, as "Partition" would "Run or pause" for "pa".
    return [{ item, rank: (item.type === 'button' ? 2 : starts) * 10_000 + at }];
  });
  const found = scored.sort((a, b) => a.rank - b.rank).map(({ item }) => item);
  const line = query.trim();
  const typed: readonly PaletteItem[] = isLine(query)
    ? [
        {
          type: 'line',
          id: 'typed',
          text: messages.controls.palette.run(line),
          keys: undefined,
          line,
          typed: true,
        },
      ]
    : [];
  return [...exact, ...typed, ...found].slice(0, PALETTE_MAX);
}

/**
 * Merges commands and topics. The best command stays first, but a topic that the query names must
 * not disappear below one command per member.
 */
export function withTopics(
  commands: readonly PaletteItem[],
  topics: readonly PaletteItem[],
): readonly PaletteItem[] {
  const leading = Math.max(1, commands.findIndex(isTypedLine) + 1);
  const named = topics
    .slice(0, PROMOTED_MAX)
    .filter((item) => commands.length > 0 && item.type === 'topic' && item.topic.isNamed);
  return [
    ...commands.slice(0, leading),
    ...named,
    ...commands.slice(leading),
    ...topics.filter((item) => !named.includes(item)),
  ];
}
