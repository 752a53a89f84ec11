/** Context menu for a member: process, disk and clock faults, and crash points. */

import type { FaultSubmenu, FaultMenuEntry } from '#base/fault-menu-entry.ts';
import { isDown } from '#base/process-status.ts';
import { FAULT_MENU } from '#protocol/fault-menu.ts';
import type { Frame, MemberView } from '#protocol/frame.ts';
import { isOffered, shortcutOf } from '#web/shared/commands/member-verbs.ts';
import type { Playground } from '#web/store/playground.ts';
import type { LocaleMessages } from '#i18n/en/page.ts';
import {
  submenuItem,
  shellMenuItem,
  whyMenuItem,
  commandMenuItem,
  type MenuGroups,
  type MenuEntry,
} from '#web/shared/menu/menu-entry.ts';

/** Returns an entry's label. A type error here means that the catalog lacks a label. */
function labelOf(entry: (typeof FAULT_MENU)[number], messages: LocaleMessages): string {
  const { entries } = messages.controls;
  if ('verbatim' in entry) return entry.id;
  if ('value' in entry) return entries[entry.label](entry.value);
  return entries['label' in entry ? entry.label : entry.id];
}

/** Returns the faults that a submenu offers for a member, or those of the top level. */
function faultGroups(
  submenu: FaultSubmenu | undefined,
  member: MemberView,
  frame: Frame,
  messages: LocaleMessages,
): MenuGroups {
  const groups: (MenuEntry[] | undefined)[] = [];
  for (const entry of FAULT_MENU) {
    const { id, flags, submenu: home, group = 0 }: FaultMenuEntry = entry;
    if (home !== submenu || !isOffered(entry, member, frame.members.length === 1)) continue;
    const line = `play ${entry.fault} ${member.name}${flags === undefined ? '' : ` ${flags}`}`;
    (groups[group] ??= []).push(shellMenuItem(id, labelOf(entry, messages), line, shortcutOf(id)));
  }
  return groups.filter((group) => group !== undefined);
}

export function memberGroups(view: MemberView, frame: Frame, messages: LocaleMessages): MenuGroups {
  const { entries } = messages.controls;
  const { name } = view;
  const down = isDown(view);
  const alone = frame.members.length === 1;
  // A member that has never run is started instead of restarted.
  const isNew = view.incarnation === 0;
  const [faults = [], ...moreFaults] = faultGroups(undefined, view, frame, messages);
  const parts = [
    'disk',
    'clock',
    ...(down ? [] : ['crash' as const]),
    ...(alone ? [] : ['links' as const]),
  ] as const;
  return [
    isNew
      ? [
          shellMenuItem('start', entries.start, `play start ${name}`),
          ...faults.filter(({ id }) => id !== 'restart'),
        ]
      : faults,
    ...moreFaults,
    parts.map((type) => submenuItem(type, entries[type], { type, member: name })),
    [
      whyMenuItem({ type: 'member', name }, messages),
      ...(down || alone
        ? []
        : [
            {
              id: 'take-over',
              text: entries.takeOver,
              run: ({ actions }: Playground) => actions.takeOver(name),
            },
          ]),
      commandMenuItem('members', messages),
      {
        id: 'details',
        text: entries.details,
        run: ({ actions }) => {
          actions.select({ type: 'member', name });
          actions.showTab('member');
        },
      },
      ...(down
        ? []
        : [
            {
              id: 'requests',
              text: entries.requestThrough,
              run: ({ actions }: Playground) => {
                actions.showTab('client');
                actions.setEndpoint(name);
              },
            },
          ]),
    ],
  ];
}

/** Submenus of the member menu. */
export type MemberPart = FaultSubmenu | 'links';

export function partGroups(
  type: MemberPart,
  view: MemberView,
  frame: Frame,
  messages: LocaleMessages,
): MenuGroups {
  if (type !== 'links') return faultGroups(type, view, frame, messages);
  return [
    frame.members
      .filter((other) => other.name !== view.name)
      .map((other) =>
        submenuItem(other.name, messages.controls.entries.linkTo(other.name), {
          type: 'link',
          from: view.name,
          to: other.name,
        }),
      ),
  ];
}
