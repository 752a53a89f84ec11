/** The text in the cells of a lesson's log. */

import type { LogCell } from '#protocol/frame.ts';

/** Longer values are left out, because a part of one says nothing. */
const VALUE_CHARS_MAX = 12;

export interface EntryWords {
  readonly noOp: string;
  readonly internal: string;
  readonly briefInternal: string;
}

export interface EntryTextStyle {
  readonly words: EntryWords;
  /** Whether space is short, so that words that the reader can infer are left out. */
  readonly isBrief: boolean;
  /** The keys that brief text leaves out. */
  readonly impliedKeys: readonly string[];
}

function putOf({ kind, label }: LogCell): { key: string; value: string } | undefined {
  const at = label.indexOf('=');
  return kind !== 'normal' || at === -1
    ? undefined
    : { key: label.slice(0, at), value: label.slice(at + 1) };
}

/** Returns the key that all puts write, if there is only one. */
export function onlyKey(cells: readonly LogCell[]): readonly string[] {
  const keys = new Set(cells.flatMap((cell) => putOf(cell)?.key ?? []));
  return keys.size === 1 ? [...keys] : [];
}

/** Returns the keys that share no value with another key, so that a value identifies the write. */
export function distinctKeys(cells: readonly LogCell[]): readonly string[] {
  const puts = cells.flatMap((cell) => putOf(cell) ?? []);
  const shared = puts.filter((a) => puts.some((b) => a.value === b.value && a.key !== b.key));
  return [...new Set(puts.map(({ key }) => key))].filter((key) =>
    shared.every((put) => put.key !== key),
  );
}

export function entryText(cell: LogCell, { words, isBrief, impliedKeys }: EntryTextStyle): string {
  if (cell.kind === 'empty') return isBrief ? '∅' : `∅ ${words.noOp}`;
  if (cell.kind === 'cluster') {
    if (!cell.label.startsWith('publish')) return cell.label.replace(/ .*/, '');
    return isBrief ? words.briefInternal : words.internal;
  }
  const put = putOf(cell);
  // Lease IDs and the IDs of members that have not started yet are too long to be useful.
  if (put === undefined)
    return cell.label.replace(/ [\da-f]{12,16}\b/, '').replace(/(?<=^.[\da-f]{4})[\da-f]{8,}/, '…');
  if (put.value.length > VALUE_CHARS_MAX) return put.key;
  return isBrief && impliedKeys.includes(put.key) && put.value !== '' ? put.value : cell.label;
}
