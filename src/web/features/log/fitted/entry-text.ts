/** The text in the cells of a fitted log. */

import type { EntryView } from '#protocol/frame.ts';
import { entryLabel, type EntryWords } from '#web/shared/drawing/entry-chip.ts';

/** Longer values are left out, because a part of one says nothing. */
const VALUE_CHARS_MAX = 12;

function putOf({ kind, label }: EntryView): { key: string; value: string } | undefined {
  const at = label.indexOf('=');
  return kind !== 'normal' || at === -1
    ? undefined
    : { key: label.slice(0, at), value: label.slice(at + 1) };
}

/** Returns the keys that share no value with another key, so that a value identifies the write. */
export function distinctKeys(cells: readonly EntryView[]): readonly string[] {
  const puts = cells.flatMap((cell) => putOf(cell) ?? []);
  const shared = puts.filter((a) => puts.some((b) => a.value === b.value && a.key !== b.key));
  return [...new Set(puts.map(({ key }) => key))].filter((key) =>
    shared.every((put) => put.key !== key),
  );
}

/** @param impliedKeys the keys to leave out, because the reader can infer them */
export function entryText(
  cell: EntryView,
  words: EntryWords,
  impliedKeys: readonly string[],
): string {
  if (cell.kind === 'cluster') return cell.label.replace(/ .*/, '');
  const put = putOf(cell);
  // Lease IDs are too long to be useful.
  if (put === undefined) return entryLabel(cell, words).replace(/ [\da-f]{12,16}\b/, '');
  if (put.value.length > VALUE_CHARS_MAX) return put.key;
  return impliedKeys.includes(put.key) && put.value !== '' ? put.value : cell.label;
}
