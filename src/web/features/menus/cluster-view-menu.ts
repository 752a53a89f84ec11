/** Context menu for the whole cluster, including preset scenarios. */

import type { Frame } from '#protocol/frame.ts';
import { PRESETS, presetLines } from '#web/store/presets.ts';
import type { LocaleMessages } from '#web/i18n/en/messages.ts';
import { COMMANDS } from '#web/shared/commands/page-commands.ts';
import {
  commandMenuItem,
  submenuItem,
  shellMenuItem,
  type MenuEntry,
  type MenuGroups,
} from '#web/shared/menu/menu-entry.ts';

/** Formats the partition sizes of a `play partition` command, such as `2 | 3`. */
function sidesOf(line: string): string {
  return line
    .replace('play partition ', '')
    .split(' / ')
    .map((side) => side.split(',').length)
    .join(' | ');
}

export function presetEntries(frame: Frame, messages: LocaleMessages): readonly MenuEntry[] {
  return PRESETS.flatMap((preset) => {
    const lines = presetLines(preset, frame.members);
    const [first] = lines;
    if (first === undefined) return [];
    const text =
      preset === 'split'
        ? messages.controls.splitInto(sidesOf(first))
        : messages.controls.presets[preset];
    return [shellMenuItem(preset, text, lines.join('; '))];
  });
}

export function clusterViewGroups(frame: Frame, messages: LocaleMessages): MenuGroups {
  const { entries } = messages.controls;
  const several = frame.members.length > 1;
  return [
    [
      commandMenuItem('request', messages),
      ...(several
        ? [
            commandMenuItem('sides', messages),
            shellMenuItem('heal', messages.controls.commands.heal, 'play heal', COMMANDS.heal.key),
            shellMenuItem('align', entries.alignTimers, 'play timers align'),
            shellMenuItem('spread', entries.spreadTimers, 'play timers spread'),
            submenuItem('presets', entries.presets, { type: 'presets' }),
          ]
        : []),
    ],
    (['undo', 'bookmark', 'breakpoints', 'table', 'newCluster', 'share'] as const).map((id) =>
      commandMenuItem(id, messages),
    ),
  ];
}
