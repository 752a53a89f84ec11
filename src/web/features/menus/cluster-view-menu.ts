/** Menus for the whole cluster: its context menu, and the menus of the fault toolbar. */

import type { FeedItem } from '#protocol/feed.ts';
import type { Frame } from '#protocol/frame.ts';
import { isVoter, remainingMembers } from '#protocol/member-roles.ts';
import { presetChangesText } from '#web/shared/text/preset-changes.ts';
import {
  FAULT_PRESETS,
  PARTITION_PRESETS,
  presetLines,
  repairLines,
  type Preset,
} from '#web/store/presets.ts';
import type { LocaleMessages } from '#i18n/en/page.ts';
import { COMMANDS } from '#web/shared/commands/page-commands.ts';
import {
  commandMenuItem,
  submenuItem,
  shellMenuItem,
  type MenuEntry,
  type MenuGroups,
} from '#web/shared/menu/menu-entry.ts';
import { keepsQuorum, sidesOf } from '#web/features/menus/partition-sides.ts';
import { MEMBER_VERBS } from '#web/shared/commands/member-verbs.ts';
import { memberLine } from '#web/store/command-lines.ts';

/** @param feed is needed only for the repair */
export function presetEntries(
  presets: readonly Preset[],
  frame: Frame,
  messages: LocaleMessages,
  feed: readonly FeedItem[] = [],
): readonly MenuEntry[] {
  return presets.flatMap((preset) => {
    const isPartition = PARTITION_PRESETS.some((each) => each === preset);
    const lines =
      preset === 'calm'
        ? repairLines(frame, feed)
        : presetLines(preset, isPartition ? frame.members : remainingMembers(frame));
    const [first] = lines;
    if (first === undefined) return [];
    const { controls } = messages;
    const sides = isPartition ? sidesOf(first, remainingMembers(frame)) : [];
    const name =
      preset === 'split'
        ? controls.splitInto(sides.map(({ length }) => length))
        : controls.presets[preset];
    const text = isPartition && !keepsQuorum(first, frame) ? controls.leavesNoQuorum(name) : name;
    return [shellMenuItem(preset, text, lines.join('; '))];
  });
}

/** Offers to restart the members that are down, if a partition would otherwise stop the cluster. */
function restartEntries(frame: Frame, messages: LocaleMessages): readonly MenuEntry[] {
  const survives = (members: Frame['members']): boolean =>
    PARTITION_PRESETS.flatMap((preset) => presetLines(preset, members)).some((line) =>
      keepsQuorum(line, { ...frame, members }),
    );
  const down = frame.members.filter(
    (member) =>
      member.incarnation > 0 && isVoter(member) && MEMBER_VERBS.restart.can(member, false),
  );
  const restarted = frame.members.map((member) =>
    down.includes(member) ? ({ ...member, life: 'up', role: 'follower' } as const) : member,
  );
  if (survives(frame.members) || !survives(restarted)) return [];
  return down.map(({ name }) =>
    shellMenuItem(name, messages.faults.restartFirst(name), memberLine('restart', name)),
  );
}

export const partitionGroups = (
  frame: Frame,
  messages: LocaleMessages,
  isolatedWrite?: MenuEntry,
): MenuGroups =>
  [
    restartEntries(frame, messages),
    presetEntries(PARTITION_PRESETS, frame, messages).flatMap((entry) =>
      entry.id === 'isolate-leader' && isolatedWrite ? [entry, isolatedWrite] : entry,
    ),
    [
      commandMenuItem('sides', messages),
      shellMenuItem('heal', messages.controls.commands.heal, 'play heal', COMMANDS.heal.key),
    ],
  ].filter((group) => group.length > 0);

export function faultGroups(frame: Frame, messages: LocaleMessages): MenuGroups {
  const { entries } = messages.controls;
  const timers = [
    shellMenuItem('align', entries.alignTimers, 'play timers align'),
    shellMenuItem('spread', entries.spreadTimers, 'play timers spread'),
  ];
  return [
    presetEntries(FAULT_PRESETS, frame, messages),
    frame.members.length > 1 ? timers : [],
    frame.members.map(({ name }) =>
      submenuItem(name, messages.faults.onMember(name), { type: 'member', name }),
    ),
  ].filter((group) => group.length > 0);
}

function restoreEntries({ run }: Frame, messages: LocaleMessages): readonly MenuEntry[] {
  if (run.changes === undefined) return [];
  const text = messages.navigation.preset.restore(presetChangesText(run.changes, messages));
  return [{ id: 'restore-preset', text, run: ({ actions }) => actions.restorePreset() }];
}

export function clusterViewGroups(
  frame: Frame,
  messages: LocaleMessages,
  feed: readonly FeedItem[],
): MenuGroups {
  const menus =
    frame.members.length > 1 ? (['partitions', 'faults'] as const) : ['faults' as const];
  return [
    [
      commandMenuItem('request', messages),
      ...menus.map((type) => submenuItem(type, messages.faults[type].text, { type })),
      ...presetEntries(['calm'], frame, messages, feed),
    ],
    [
      ...(['members', 'preset', 'newCluster'] as const).map((id) => commandMenuItem(id, messages)),
      ...restoreEntries(frame, messages),
    ],
    (['undo', 'bookmark', 'breakpoints', 'view', 'table', 'share'] as const).map((id) =>
      commandMenuItem(id, messages),
    ),
  ];
}
