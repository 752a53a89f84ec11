/** Builds menu items from the entries that the fault definitions declare. */

import type { FaultMenuEntry, FaultSubmenu } from '#base/fault-menu-entry.ts';
import { FAULT_MENU } from '#protocol/fault-menu.ts';
import type { Frame, MemberView } from '#protocol/frame.ts';
import type { LocaleMessages } from '#i18n/en/page.ts';
import { isOffered, shortcutOf } from '#web/shared/commands/member-verbs.ts';
import { shellMenuItem, type MenuEntry, type MenuGroups } from '#web/shared/menu/menu-entry.ts';

/** Returns an entry's label. A type error here means that the catalog lacks a label. */
function labelOf(entry: (typeof FAULT_MENU)[number], messages: LocaleMessages): string {
  const { entries } = messages.controls;
  if ('verbatim' in entry) return entry.id;
  if ('value' in entry) return entries[entry.label](entry.value);
  return entries['label' in entry ? entry.label : entry.id];
}

/** Returns the faults that a submenu offers for a member, or those of the top level. */
export function faultGroups(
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
