/** Context menus for log entries and keys. */

import type { Frame, MemberView } from '#protocol/frame.ts';
import type { Selection } from '#protocol/selection.ts';
import { quoteWord } from '#base/text/shell-quote.ts';
import type { LocaleMessages } from '#i18n/en/page.ts';
import {
  shellMenuItem,
  whyMenuItem,
  type LineEntry,
  type MenuGroups,
} from '#web/shared/menu/menu-entry.ts';
import type { RunPurpose } from '#web/store/data-state.ts';
import { etcdctlLine } from '#web/store/command-lines.ts';

/**
 * Returns the key in a log entry's label, unless it is shortened, is not UTF-8, or has an ambiguous
 * `=`.
 */
export function keyOfLabel(label: string): string | undefined {
  const [, deleted, put] = /^del ([^\s…\ufffd]+)$|^([^\s=…\ufffd]+)=[^=]*$/.exec(label) ?? [];
  return deleted ?? put;
}

/** The Data tab's settings, which apply to requests for a key. */
export interface KeyClient {
  readonly member?: MemberView | undefined;
  /** `NAME:PASSWORD`, or empty for no user. */
  readonly login?: string;
}

export function entryGroups(
  target: Extract<Selection, { readonly type: 'entry' }>,
  frame: Frame,
  messages: LocaleMessages,
  client: KeyClient = {},
): MenuGroups {
  const view = frame.members.find(({ name }) => name === target.member);
  const label =
    view?.log.cells.find(({ index, term }) => index === target.index && term === target.term)
      ?.label ?? '';
  const key = keyOfLabel(label);
  const member = view?.life === 'up' ? view : client.member;
  return [
    [whyMenuItem(target, messages)],
    ...(key === undefined ? [] : [keyEntries(key, member, messages, client.login)]),
  ];
}

export function keyEntries(
  key: string,
  member: MemberView | undefined,
  messages: LocaleMessages,
  login = '',
): readonly LineEntry[] {
  const { entries } = messages.controls;
  const at = etcdctlLine([member?.clientUrl ?? ''], [], login);
  const word = `${key.startsWith('-') ? '-- ' : ''}${quoteWord(key)}`;
  return [
    shellMenuItem('get', `${entries.getKey}: ${key}`, `${at} get ${word}`),
    shellMenuItem('del', `${entries.deleteKey}: ${key}`, `${at} del ${word}`),
  ];
}

/** Returns the items for a key in the Data tab, whose Keys view shows their results. */
export const listedKeyEntries = (
  key: string,
  { member, login }: KeyClient,
  messages: LocaleMessages,
): readonly LineEntry[] =>
  keyEntries(key, member, messages, login).map((entry) => {
    const purpose: RunPurpose = entry.id === 'del' ? {} : { readsKey: true };
    return { ...entry, run: ({ actions }) => void actions.runLine('keys', entry.line, purpose) };
  });
