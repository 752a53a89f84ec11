/** The text in the cells of a lesson's log. */

import type { LogCell } from '#protocol/frame.ts';

/** Longer values are left out, because a part of one says nothing. */
const VALUE_CHARS_MAX = 12;

export interface EntryTextStyle {
  readonly noOp: string;
  /** Whether space is short, so that words that the reader can infer are left out. */
  readonly isBrief: boolean;
  /** The key that brief text leaves out. */
  readonly impliedKey: string | undefined;
}

function putOf({ kind, label }: LogCell): { key: string; value: string } | undefined {
  const at = label.indexOf('=');
  return kind !== 'normal' || at === -1
    ? undefined
    : { key: label.slice(0, at), value: label.slice(at + 1) };
}

/** Returns the key that all puts write, if there is only one. */
export function onlyKey(cells: readonly LogCell[]): string | undefined {
  const keys = new Set(cells.flatMap((cell) => putOf(cell)?.key ?? []));
  return keys.size === 1 ? [...keys][0] : undefined;
}

export function entryText(cell: LogCell, { noOp, isBrief, impliedKey }: EntryTextStyle): string {
  if (cell.kind === 'empty') return isBrief ? '∅' : `∅ ${noOp}`;
  if (cell.kind === 'cluster') return cell.label.replace(/ .*/, '');
  const put = putOf(cell);
  // Lease IDs and the IDs of members that have not started yet are too long to be useful.
  if (put === undefined)
    return cell.label.replace(/ [\da-f]{12,16}\b/, '').replace(/(?<=^.[\da-f]{4})[\da-f]{8,}/, '…');
  if (put.value.length > VALUE_CHARS_MAX) return put.key;
  return isBrief && put.key === impliedKey && put.value !== '' ? put.value : cell.label;
}
