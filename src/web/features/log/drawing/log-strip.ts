/**
 * The columns of a scrolling log. Logs can have thousands of entries, so all columns have one width
 * and only a window of them is laid out. Lengths are in px.
 */

import {
  LOG,
  disputedIndexes,
  indexesIn,
  overwrittenIn,
  type LogColumn,
  type LogRange,
  type LogRow,
} from '#web/features/log/drawing/log-scene.ts';
import { chipWidth } from '#web/shared/drawing/entry-chip.ts';

/** The indexes that have a column, which are those not folded into a block on every member. */
export interface LogStrip extends LogRange {
  readonly cell: number;
  readonly row: number;
  /** Whether entries show only their term. */
  readonly isSquare: boolean;
  /** Whether the columns are narrower than their labels, so that enough of them are in view. */
  readonly isSqueezed?: boolean;
}

const BLOCK = 112;
/** Space after the last column for the next-index marker. */
const END = 12;
/** The label lengths that columns are sized for. Few steps keep the columns from jumping. */
const LETTERS = { squeezed: 6, least: 7, usual: 11, steps: [9, 11, 15, 19, 24] } as const;

const foldedTo = ({ log }: LogRow): number => Math.max(log.bootstrapTo, log.compactedTo);

function rangeOf(rows: readonly LogRow[]): LogRange {
  const known = rows.filter(({ lastIndex }) => lastIndex > 0);
  // A member that is still receiving the bootstrap entries needs no columns for them.
  const bootstrapTo = Math.max(0, ...known.map(({ log }) => log.bootstrapTo));
  const ends = known.map((row) =>
    row.lastIndex > foldedTo(row) ? foldedTo(row) : Math.max(foldedTo(row), bootstrapTo),
  );
  const struck = overwrittenIn(rows).map(({ index }) => index);
  return {
    first: known.length === 0 ? 1 : Math.min(Math.min(...ends) + 1, ...struck),
    last: Math.max(0, ...rows.map(({ lastIndex }) => lastIndex), ...struck),
  };
}

/** Returns the left edge of a column. */
export const logX = (index: number, { first, cell }: LogStrip): number =>
  (first > 1 ? BLOCK + LOG.gap : 0) + (index - first) * (cell + LOG.gap);

export const logWidth = (strip: LogStrip): number => logX(strip.last + 1, strip) + END;

export interface StripOptions {
  readonly wantsSquares?: boolean | undefined;
  /** The number of columns to keep in view, with smaller type and then with shorter labels. */
  readonly minColumns?: number;
  /** The row height in the tallest window, which decides how many columns fit in any window. */
  readonly tallestRow?: number;
}

const labeledWidth = (letters: number, row: number): number =>
  chipWidth({ term: 1, label: 'x'.repeat(letters), state: 'committed' }, row);

/** Lowers a row until its type fits `letters` in `width`, or gets no smaller. */
const rowFitting = (letters: number, width: number, row: number): number =>
  labeledWidth(letters, row) > Math.max(width, labeledWidth(letters, LOG.rowMin))
    ? rowFitting(letters, width, row - 1)
    : row;

/**
 * Sizes the columns for a view that is `room` wide. Entries become squares on request, or if that
 * is the only way to see the whole stretch in which the logs disagree.
 */
export function logStrip(
  rows: readonly LogRow[],
  room: number,
  row: number,
  { wantsSquares = false, minColumns = 0, tallestRow = row }: StripOptions = {},
): LogStrip {
  const range = rangeOf(rows);
  const share = (columns: number): number => (room - END) / Math.max(1, columns) - LOG.gap;
  const disputed = range.last + 1 - (disputedIndexes(rows)[0] ?? range.last);
  const isCrowded = disputed > 1 && share(disputed) < labeledWidth(LETTERS.least, row);
  // The index above a square must fit too.
  const least = Math.max(LOG.rowMin, 8 * `${range.last}`.length);
  if (wantsSquares || (isCrowded && share(disputed) >= least)) {
    const fitting = share(range.first > 1 ? disputed : range.last);
    const cell = Math.max(least, Math.floor(Math.min(Math.max(row, 40), fitting)));
    return { ...range, cell, row: Math.min(row, cell + LOG.gap), isSquare: true };
  }
  const longest = rows
    .flatMap(({ log }) => log.cells)
    .reduce((most, { index, label }) => Math.max(most, index < range.first ? 0 : label.length), 0);
  const needed = Math.max(LETTERS.least, Math.min(longest, LETTERS.usual));
  const rowMax = rowFitting(needed, share(minColumns), tallestRow);
  const widthFor = (letters: number): number => labeledWidth(letters, rowMax);
  const chips = (cell: number): LogStrip => ({
    ...range,
    cell,
    row: Math.min(row, rowMax),
    isSquare: false,
  });
  const fitting = LETTERS.steps.filter(
    (letters) => letters >= needed && logWidth(chips(widthFor(letters))) <= room,
  );
  const letters = fitting.find((each) => each >= longest) ?? fitting.at(-1);
  if (letters !== undefined) return chips(widthFor(letters));
  // Whole columns fill the view, so that none is cut off.
  const columns = Math.floor((room - END) / (widthFor(needed) + LOG.gap));
  const shown = Math.max(columns, isCrowded ? 0 : disputed);
  const wanted = Math.min(minColumns, range.last + 1 - range.first);
  if (columns < wanted && shown <= wanted && share(wanted) >= widthFor(LETTERS.squeezed))
    return { ...chips(share(wanted)), isSqueezed: true };
  return chips(columns < 1 ? widthFor(needed) : share(shown));
}

/** Returns the indexes in a horizontal range. Empty columns fill the view of a short log. */
export function logWindow(strip: LogStrip, left: number, width: number, spare = 0): LogRange {
  const indexAt = (x: number): number =>
    strip.first + Math.floor((x - logX(strip.first, strip)) / (strip.cell + LOG.gap));
  return {
    first: Math.max(strip.first, indexAt(left)),
    last: Math.max(indexAt(width) - 1, Math.min(strip.last, indexAt(left + width + spare))),
  };
}

export function stripColumns(strip: LogStrip, window: LogRange): readonly LogColumn[] {
  const block = { type: 'bootstrap', from: 1, to: strip.first - 1, x: 0, width: BLOCK } as const;
  const entries = indexesIn(window).map((index): LogColumn => ({
    type: 'entry',
    from: index,
    to: index,
    x: logX(index, strip),
    width: strip.cell,
  }));
  return strip.first > 1 ? [block, ...entries] : entries;
}
