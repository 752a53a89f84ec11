/** Fits a lesson's log into the available width. All widths are in characters. */

import type { LogCell, MemberView } from '#protocol/frame.ts';
import { entryText, onlyKey } from '#web/features/course/panels/log/entry-text.ts';
import { cellAt, logColumns, type LogColumn } from '#web/features/course/panels/log/log-columns.ts';

export interface LogLayout {
  readonly columns: readonly LogColumn[];
  readonly textOf: (cell: LogCell) => string;
  /** False if the columns that must be shown have to be squeezed. */
  readonly fits: boolean;
}

interface LayoutOptions {
  readonly room: number;
  readonly pinned: readonly number[];
  readonly hasTerms: boolean;
  readonly noOp: string;
}

/** Room for a cell's padding and check mark. */
const CELL_MARGIN = 4;
const TEXT_MAX = 22;
const EMPTY_TEXT = 4;
/** With fewer entries than this in view, shorter text is preferable to hiding entries. */
const ENOUGH_ENTRIES = 6;

/** Chinese characters are twice as wide. */
const textWidth = (text: string): number => text.replace(/\p{Script=Han}/gu, '..').length;

function layoutWith(
  members: readonly MemberView[],
  { room, pinned, hasTerms, noOp }: LayoutOptions,
  isBrief: boolean,
): LogLayout {
  const impliedKey = onlyKey(members.flatMap(({ log }) => log.cells));
  const textOf = (cell: LogCell): string => entryText(cell, { noOp, isBrief, impliedKey });
  const widthOf = (index: number): number => {
    const widths = members
      .flatMap((member) => cellAt(member, index) ?? [])
      .map((cell) => textWidth(textOf(cell)) + (hasTerms ? `t${cell.term} `.length : 0));
    return (
      CELL_MARGIN + (widths.length === 0 ? EMPTY_TEXT : Math.min(TEXT_MAX, Math.max(...widths)))
    );
  };
  const hasSnapshot = members.some(({ log }) => log.compactedTo > 0);
  const rangeWidth = (hasSnapshot ? 16 : 10) - (isBrief ? 2 : 0);
  const columns = logColumns(members, { pinned, room, rangeWidth, widthOf });
  return { columns, textOf, fits: columns.reduce((sum, { width }) => sum + width, 0) <= room };
}

export function logLayout(members: readonly MemberView[], options: LayoutOptions): LogLayout {
  const full = layoutWith(members, options, false);
  const brief = layoutWith(members, options, true);
  const entries = ({ columns }: LogLayout): number =>
    Math.min(ENOUGH_ENTRIES, columns.filter(({ type }) => type === 'entry').length);
  return full.fits && entries(full) >= entries(brief) ? full : brief;
}
