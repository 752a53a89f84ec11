/** Context menu for a member: process, disk and clock faults, and crash points. */

import type { FaultSubmenu } from '#base/fault-menu-entry.ts';
import { isDown } from '#base/process-status.ts';
import type { Frame, MemberView } from '#protocol/frame.ts';
import type { Playground } from '#web/store/playground.ts';
import { faultGroups } from '#web/features/menus/fault-groups.ts';
import type { LocaleMessages } from '#i18n/en/page.ts';
import {
  submenuItem,
  shellMenuItem,
  whyMenuItem,
  type MenuGroups,
} from '#web/shared/menu/menu-entry.ts';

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
