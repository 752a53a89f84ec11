/** Fits a lesson's log into the available width. All widths are in characters. */

import type { LogCell, MemberView } from '#protocol/frame.ts';
import {
  distinctKeys,
  entryText,
  onlyKey,
  type EntryWords,
} from '#web/features/course/panels/log/entry-text.ts';
import {
  cellAt,
  logColumns,
  rankIndexes,
  totalWidth,
  type ColumnOptions,
  type LogColumn,
} from '#web/features/course/panels/log/log-columns.ts';

/**
 * How much a cell says. `brief` leaves out words that the reader can infer. `compact` also leaves
 * out keys, check marks and the startup label. `terms` keeps the text of pinned entries only.
 */
type Density = 'full' | 'brief' | 'compact' | 'terms';

interface Style {
  readonly density: Density;
  /** How highlighted rows show their commit index and last entry, if they do. */
  readonly facts: 'full' | 'brief' | undefined;
  /** Whether the callouts are beside the log instead of below it. */
  readonly isCalloutBeside: boolean;
}

export interface LogLayout extends Style {
  readonly columns: readonly LogColumn[];
  readonly textOf: (cell: LogCell) => string;
  readonly isCompact: boolean;
}

export interface LayoutOptions {
  readonly width: number;
  readonly pinned: readonly number[];
  readonly hasTerms: boolean;
  readonly hasFacts: boolean;
  readonly hasCallout: boolean;
  readonly words: EntryWords;
}

const WIDTH = { name: 8, facts: { full: 25, brief: 16 }, callout: 20, wide: 88 } as const;
/** Room for a cell's padding and check mark, and for the first block with each of its labels. */
const SPACING = {
  full: { margin: 4, startup: 10, compacted: 16 },
  brief: { margin: 4, startup: 8, compacted: 15 },
  compact: { margin: 2, startup: 4, compacted: 12 },
  terms: { margin: 2, startup: 4, compacted: 12 },
} as const;
const TEXT_MAX = 22;
const EMPTY_TEXT = 4;
/** With fewer entries than this in view, shorter text is preferable to hiding entries. */
const ENOUGH_ENTRIES = 6;

/** Chinese characters are twice as wide. */
const textWidth = (text: string): number => text.replace(/\p{Script=Han}/gu, '..').length;

function cellStyle(
  members: readonly MemberView[],
  { pinned, hasTerms, words }: LayoutOptions,
  density: Density,
): Pick<LogLayout, 'textOf' | 'isCompact'> & Pick<ColumnOptions, 'rangeWidth' | 'widthOf'> {
  const cells = members.flatMap(({ log }) => log.cells);
  const isCompact = density === 'compact' || density === 'terms';
  const impliedKeys = isCompact ? distinctKeys(cells) : onlyKey(cells);
  const textOf = (cell: LogCell): string =>
    density === 'terms' && cell.kind !== 'empty' && !pinned.includes(cell.index)
      ? ''
      : entryText(cell, { words, isBrief: density !== 'full', impliedKeys });
  const { margin, startup, compacted } = SPACING[density];
  const measure = (index: number): number => {
    const widths = members
      .flatMap((member) => cellAt(member, index) ?? [])
      .map((cell) => textWidth(`${hasTerms ? `t${cell.term} ` : ''}${textOf(cell)}`.trimEnd()));
    return margin + (widths.length === 0 ? EMPTY_TEXT : Math.min(TEXT_MAX, Math.max(...widths)));
  };
  const widths = new Map<number, number>();
  const widthOf = (index: number): number => {
    const width = widths.get(index) ?? measure(index);
    widths.set(index, width);
    return width;
  };
  const rangeWidth = members.some(({ log }) => log.compactedTo > 0) ? compacted : startup;
  return { textOf, isCompact, rangeWidth, widthOf };
}

/** Returns the styles in which cells have their text and check marks, most detailed first. */
function roomyStyles({ width, hasFacts, hasCallout }: LayoutOptions): readonly Style[] {
  const isWide = width >= WIDTH.wide;
  const factStyles = isWide ? (['full', 'brief'] as const) : (['brief'] as const);
  const sides = isWide && hasCallout ? [true, false] : [isWide];
  return [...(hasFacts ? factStyles : []), undefined].flatMap((facts) =>
    (['full', 'brief'] as const).flatMap((density) =>
      sides.map((isCalloutBeside) => ({ density, facts, isCalloutBeside })),
    ),
  );
}

const entriesIn = ({ columns }: LogLayout): readonly number[] =>
  columns.filter(({ type }) => type === 'entry').map(({ from }) => from);

/** Returns the most detailed layout that costs no entries that matter. */
export function logLayout(members: readonly MemberView[], options: LayoutOptions): LogLayout {
  const { width, pinned, hasCallout, hasTerms } = options;
  const ranked = rankIndexes(members);
  const roomIn = ({ facts, isCalloutBeside }: Style): number =>
    width -
    WIDTH.name -
    (facts === undefined ? 0 : WIDTH.facts[facts]) -
    (isCalloutBeside && hasCallout ? WIDTH.callout : 0);
  const layoutIn = (style: Style): LogLayout => {
    const { textOf, isCompact, ...widths } = cellStyle(members, options, style.density);
    const columns = logColumns(members, { pinned, room: roomIn(style), ...widths }, ranked);
    return { ...style, columns, textOf, isCompact };
  };
  const shows = (layout: LogLayout, indexes: readonly number[]): boolean =>
    totalWidth(layout.columns) <= roomIn(layout) &&
    indexes.every((index) => entriesIn(layout).includes(index));

  const bare = { facts: undefined, isCalloutBeside: width >= WIDTH.wide && !hasCallout };
  const compact = layoutIn({ ...bare, density: 'compact' });
  if (!shows(compact, ranked.essential))
    return hasTerms ? layoutIn({ ...bare, density: 'terms' }) : compact;
  const recent = shows(compact, ranked.others)
    ? ranked.others
    : ranked.others.filter((index) => entriesIn(compact).includes(index)).slice(0, ENOUGH_ENTRIES);
  for (const style of roomyStyles(options)) {
    const layout = layoutIn(style);
    if (shows(layout, [...ranked.essential, ...recent])) return layout;
  }
  return compact;
}
