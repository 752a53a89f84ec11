/** Fits a log into a box by shrinking its entries, then their text, and then folding columns. */

import type { EntryView } from '#protocol/frame.ts';
import {
  LOG,
  indexesIn,
  overwrittenIn,
  type LogColumn,
  type LogRange,
  type LogRow,
} from '#web/features/log/drawing/log-scene.ts';
import { distinctKeys, entryText } from '#web/features/log/fitted/entry-text.ts';
import {
  logColumns,
  rankIndexes,
  totalWidth,
  type SizedColumn,
} from '#web/features/log/fitted/log-columns.ts';
import { chipWidth, type ChipContent, type EntryWords } from '#web/shared/drawing/entry-chip.ts';

/** Lengths are in px. */
export interface LayoutOptions {
  readonly width: number;
  /** The tallest that an entry may be. */
  readonly row: number;
  /** The room that notes beside the rows need. They are dropped before any text is. */
  readonly notesWidth: number;
  readonly pinned: readonly number[];
  readonly hasTerms: boolean;
  readonly isSquare: boolean;
  /** Shows exactly these indexes. */
  readonly range?: LogRange | undefined;
  readonly words: EntryWords;
}

interface Style {
  /** `brief` leaves out keys that the reader can infer. `pinned` labels only pinned entries. */
  readonly text: 'full' | 'brief' | 'pinned' | 'none';
  readonly row: number;
  readonly hasNotes: boolean;
}

export interface LogLayout<Column = LogColumn> extends Style {
  readonly columns: readonly Column[];
  readonly contentOf: (cell: EntryView) => ChipContent;
}

/** The heights to try. Below the last chip height, text does not get smaller. */
const CHIP_ROWS = [44, 36, 31, 27];
const SQUARE_ROWS = [60, 52, 46, 40, 34, 30, 26, 23, 21, 19, LOG.rowMin];
const CHIP_MAX = 240;
/** With fewer entries than this in view, shorter text is preferable to hiding entries. */
const ENOUGH_ENTRIES = 6;

const entryColumn = (index: number, width: number): SizedColumn => ({
  type: 'entry',
  from: index,
  to: index,
  width,
});

const entriesIn = (columns: readonly SizedColumn[]): readonly SizedColumn[] =>
  columns.filter(({ type }) => type === 'entry');

/** Positions the columns. Spare room evens out their widths, and adds empty ones to a short log. */
function spread(layout: LogLayout<SizedColumn>, room: number, canGrow: boolean): LogLayout {
  const entries = entriesIn(layout.columns);
  const isChip = layout.text === 'full' || layout.text === 'brief';
  const usual = (isChip ? Math.max(96, 3.2 * layout.row) : Math.max(36, layout.row)) + LOG.gap;
  const share =
    (room - totalWidth(layout.columns) + totalWidth(entries)) / Math.max(1, entries.length);
  const widest = Math.max(0, ...entries.map(({ width }) => width));
  const even = Math.floor(Math.max(widest, Math.min(usual, share)));
  const sized = layout.columns.map((column) =>
    column.type === 'entry' && layout.text !== 'pinned' && even <= share
      ? { ...column, width: even }
      : column,
  );
  while (canGrow && sized.length < ENOUGH_ENTRIES && totalWidth(sized) + even <= room)
    sized.push(entryColumn((sized.at(-1)?.to ?? 0) + 1, even));
  // Pinned columns are squeezed if even they do not fit.
  const scale = Math.min(1, room / totalWidth(sized));
  const columns = sized.map((column, at) => ({
    ...column,
    x: Math.round(totalWidth(sized.slice(0, at)) * scale),
    width: Math.max(LOG.gap, Math.floor(column.width * scale) - LOG.gap),
  }));
  return { ...layout, columns };
}

/** Returns the most detailed layout that costs no entries that matter. */
export function logLayout(members: readonly LogRow[], options: LayoutOptions): LogLayout {
  const { pinned, hasTerms, range, words } = options;
  const ranked = rankIndexes(members);
  const cells = [...members.flatMap(({ log }) => log.cells), ...overwrittenIn(members)];
  const impliedKeys = distinctKeys(cells);
  const isCompacted = members.some(({ log }) => log.compactedTo > 0);
  const roomIn = ({ hasNotes }: Style): number =>
    options.width - (hasNotes ? options.notesWidth : 0);

  const layoutIn = (style: Style): LogLayout<SizedColumn> => {
    const { text, row } = style;
    const contentOf = (cell: EntryView): ChipContent => ({
      term: hasTerms ? cell.term : undefined,
      label:
        text === 'none' || (text === 'pinned' && !pinned.includes(cell.index))
          ? undefined
          : entryText(cell, words, text === 'full' ? [] : impliedKeys),
    });
    const widths = new Map<number, number>();
    for (const cell of cells) {
      const width = chipWidth({ ...contentOf(cell), state: 'committed' }, row);
      widths.set(cell.index, Math.min(CHIP_MAX, Math.max(width, widths.get(cell.index) ?? 0)));
    }
    const widthOf = (index: number): number => (widths.get(index) ?? row) + LOG.gap;
    const rangeWidth = text === 'full' ? (isCompacted ? 116 : 76) : isCompacted ? 76 : 0;
    const columns =
      range === undefined
        ? logColumns(
            members,
            { pinned, room: roomIn(style), rangeWidth, letter: 7, widthOf },
            ranked,
          )
        : indexesIn(range).map((index) => entryColumn(index, widthOf(index)));
    return { ...style, columns, contentOf };
  };
  const shows = (layout: LogLayout<SizedColumn>, indexes: readonly number[]): boolean =>
    totalWidth(layout.columns) <= roomIn(layout) &&
    (range !== undefined ||
      indexes.every((index) => entriesIn(layout.columns).some(({ from }) => from === index)));
  const stylesOf = (text: Style['text'], rows: readonly number[]): readonly Style[] =>
    (options.notesWidth > 0 && text !== 'brief' ? [true, false] : [false]).flatMap((hasNotes) =>
      [...new Set(rows.map((row) => Math.min(row, options.row)))].map((row) => ({
        text,
        row,
        hasNotes,
      })),
    );
  const firstShowing = (
    styles: readonly Style[],
    others: readonly number[],
    last: Style,
  ): LogLayout => {
    const wanted = [...ranked.essential, ...others];
    const style = styles.find((each) => shows(layoutIn(each), wanted)) ?? last;
    return spread(layoutIn(style), roomIn(style), range === undefined);
  };

  const row = Math.min(options.row, ...CHIP_ROWS);
  const brief = layoutIn({ text: 'brief', row, hasNotes: false });
  if (options.isSquare || (hasTerms && !shows(brief, ranked.essential))) {
    const labeled = options.isSquare || pinned.length === 0 ? [] : stylesOf('pinned', CHIP_ROWS);
    const styles = [...labeled, ...stylesOf('none', SQUARE_ROWS)];
    return firstShowing(styles, ranked.others, { text: 'none', row: LOG.rowMin, hasNotes: false });
  }
  const recent = shows(brief, ranked.others)
    ? ranked.others
    : ranked.others.filter((index) => shows(brief, [index])).slice(0, ENOUGH_ENTRIES);
  return firstShowing(
    [...stylesOf('full', CHIP_ROWS), ...stylesOf('brief', CHIP_ROWS)],
    recent,
    brief,
  );
}
