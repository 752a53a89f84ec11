/**
 * Builds the context menu for each kind of target. Items that change the cluster run shell
 * commands.
 */

import type { FeedItem } from '#protocol/feed.ts';
import type { Frame, MemberView } from '#protocol/frame.ts';
import type { MenuTarget } from '#web/store/state.ts';
import type { LocaleMessages } from '#i18n/en/page.ts';
import { clientName } from '#web/shared/text/client-name.ts';
import { entryGroups, listedKeyEntries, type KeyClient } from '#web/features/menus/data-menu.ts';
import { memberGroups, partGroups } from '#web/features/menus/member-menu.ts';
import { whyMenuItem, type MenuEntry, type MenuGroups } from '#web/shared/menu/menu-entry.ts';
import { clientGroups, linkGroups, messageGroups } from '#web/features/menus/network-menu.ts';
import {
  clusterViewGroups,
  faultGroups,
  partitionGroups,
} from '#web/features/menus/cluster-view-menu.ts';

export interface MenuContent {
  readonly title: string;
  readonly groups: MenuGroups;
  /** Target of the "back" item. */
  readonly parent: MenuTarget | undefined;
}

/**
 * Returns the menu's current content, or undefined if its target no longer exists.
 * @param isolatedWrite an item of the partition menu that depends on more than the frame
 */
export function menuContent(
  target: MenuTarget,
  frame: Frame,
  messages: LocaleMessages,
  isolatedWrite?: MenuEntry,
  client: KeyClient = {},
  feed: readonly FeedItem[] = [],
): MenuContent | undefined {
  const { controls } = messages;
  const member = (name: string): MemberView | undefined =>
    frame.members.find((each) => each.name === name);
  switch (target.type) {
    case 'member': {
      const view = member(target.name);
      return view === undefined
        ? undefined
        : { title: view.name, groups: memberGroups(view, frame, messages), parent: undefined };
    }
    case 'disk':
    case 'clock':
    case 'crash':
    case 'links': {
      const view = member(target.member);
      const parent = { type: 'member' as const, name: target.member };
      return view === undefined
        ? undefined
        : {
            title: controls.menuOf[target.type](view.name),
            groups: partGroups(target.type, view, frame, messages),
            parent,
          };
    }
    case 'link': {
      const { from, to } = target;
      const title = controls.menuOf.link(clientName(from, messages), clientName(to, messages));
      const parent: MenuTarget | undefined =
        member(from) === undefined ? undefined : { type: 'links', member: from };
      return { title, groups: linkGroups(from, to, messages), parent };
    }
    case 'message': {
      const message = frame.messages.find(({ id }) => id === target.id);
      if (message === undefined)
        return {
          title: controls.menuOf.gone,
          groups: [[whyMenuItem(target, messages)]],
          parent: undefined,
        };
      const title = controls.menuOf.message(
        messages.kinds[message.kind],
        clientName(message.from, messages),
        clientName(message.to, messages),
      );
      return { title, groups: messageGroups(message, messages), parent: undefined };
    }
    case 'entry':
      return {
        title: controls.menuOf.entry(target.index, target.member),
        groups: entryGroups(target, frame, messages, client),
        parent: undefined,
      };
    case 'client':
      return {
        title: clientName(target.name, messages),
        groups: clientGroups(target.name, frame, messages),
        parent: undefined,
      };
    case 'key':
      return {
        title: controls.menuOf.key(target.key),
        groups: [listedKeyEntries(target.key, client, messages), [whyMenuItem(target, messages)]],
        parent: undefined,
      };
    case 'partitions':
    case 'faults':
      return {
        title: messages.faults[target.type].text,
        groups:
          target.type === 'faults'
            ? faultGroups(frame, messages)
            : partitionGroups(frame, messages, isolatedWrite),
        parent: undefined,
      };
    case 'picture':
      // Its content does not come from the frame (picture-menu.ts).
      return undefined;
    case 'stage':
      return {
        title: controls.menuOf.stage,
        groups: clusterViewGroups(frame, messages, feed),
        parent: undefined,
      };
    default:
      return {
        title: controls.actions,
        groups: [[whyMenuItem(target, messages)]],
        parent: undefined,
      };
  }
}
