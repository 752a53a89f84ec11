/** Context menus for log entries and keys. */

import type { Frame, MemberView } from '#protocol/frame.ts';
import type { Selection } from '#protocol/selection.ts';
import { quoteWord } from '#base/text/shell-quote.ts';
import type { LocaleMessages } from '#i18n/en/page.ts';
import {
  shellMenuItem,
  whyMenuItem,
  type MenuEntry,
  type MenuGroups,
} from '#web/shared/menu/menu-entry.ts';
import { etcdctlLine } from '#web/store/command-lines.ts';

/**
 * Returns the key in a log entry's label, unless it is shortened, is not UTF-8, or has an ambiguous
 * `=`.
 */
export function keyOfLabel(label: string): string | undefined {
  const [, deleted, put] = /^del ([^\s…\ufffd]+)$|^([^\s=…\ufffd]+)=[^=]*$/.exec(label) ?? [];
  return deleted ?? put;
}

export function entryGroups(
  target: Extract<Selection, { readonly type: 'entry' }>,
  frame: Frame,
  messages: LocaleMessages,
  login = '',
): MenuGroups {
  const view = frame.members.find(({ name }) => name === target.member);
  const label =
    view?.log.cells.find(({ index, term }) => index === target.index && term === target.term)
      ?.label ?? '';
  const key = keyOfLabel(label);
  return [
    [whyMenuItem(target, messages)],
    ...(key === undefined ? [] : [keyEntries(key, view, messages, login)]),
  ];
}

export function keyEntries(
  key: string,
  member: MemberView | undefined,
  messages: LocaleMessages,
  login = '',
): readonly MenuEntry[] {
  const { entries } = messages.controls;
  const at = etcdctlLine([member?.clientUrl ?? ''], [], login);
  const word = `${key.startsWith('-') ? '-- ' : ''}${quoteWord(key)}`;
  return [
    shellMenuItem('get', `${entries.getKey}: ${key}`, `${at} get ${word}`),
    shellMenuItem('del', `${entries.deleteKey}: ${key}`, `${at} del ${word}`),
  ];
}
