/** Chooses the indexes that a fitted log shows, and folds the others into ranges. */

import {
  cellAt,
  disputedIndexes,
  type LogColumn,
  type LogRow,
} from '#web/features/log/drawing/log-scene.ts';

/** A column that has no position yet. Its width includes the gap after it. */
export type SizedColumn = Omit<LogColumn, 'x'>;

export interface ColumnOptions {
  /** Indexes that get a column even if they do not exist or do not fit. */
  readonly pinned: readonly number[];
  /** The available width, and the widths of the first range and of a character in a heading. */
  readonly room: number;
  readonly rangeWidth: number;
  readonly letter: number;
  readonly widthOf: (index: number) => number;
}

/** More columns than this are hard to take in, however wide the screen is. */
const ENTRIES_MAX = 20;

/** Returns the last index that the cluster wrote while starting. */
function bootstrapEnd(members: readonly LogRow[]): number {
  // A member that joined later overestimates it, and one that is catching up underestimates it.
  const complete = members.filter(({ log, lastIndex }) => lastIndex > log.bootstrapTo);
  const ends = (complete.length > 0 ? complete : members).map(({ log }) => log.bootstrapTo);
  const writes = members.flatMap(({ log }) => log.cells.filter(({ kind }) => kind === 'normal'));
  return Math.min(
    complete.length > 0 ? Math.min(...ends) : Math.max(0, ...ends),
    ...writes.map(({ index }) => index - 1),
  );
}

interface RankedIndexes {
  /** Indexes at which the logs differ or that are uncommitted. Conflicts come first. */
  readonly essential: readonly number[];
  /** The other indexes after bootstrap, newest first. */
  readonly others: readonly number[];
}

export function rankIndexes(members: readonly LogRow[]): RankedIndexes {
  const bootstrap = bootstrapEnd(members);
  const known = [
    ...new Set(members.flatMap(({ log }) => log.cells.map(({ index }) => index))),
  ].toSorted((a, b) => b - a);
  const later = known.filter((index) => index > bootstrap);
  const isSettled = (index: number): boolean =>
    members.every((member) => {
      const cell = cellAt(member, index);
      // A frame has only the newest cells of a long log.
      return cell?.committed ?? (index > member.log.compactedTo && index <= member.lastIndex);
    });
  // A member needs a snapshot if the entry after its last one is compacted.
  const unavailable = members
    .filter(
      ({ lastIndex }) =>
        lastIndex > bootstrap && members.some(({ log }) => log.compactedTo > lastIndex),
    )
    .map(({ lastIndex }) => lastIndex + 1);
  const essential = new Set([
    ...disputedIndexes(members),
    ...unavailable,
    ...later.filter((index) => !isSettled(index)),
  ]);
  return { essential: [...essential], others: later.filter((index) => !essential.has(index)) };
}

function columnsFor(
  members: readonly LogRow[],
  indexes: readonly number[],
  { rangeWidth, letter, widthOf }: ColumnOptions,
): readonly SizedColumn[] {
  const bootstrap = bootstrapEnd(members);
  // A range ends wherever a member's compacted block does, so that each block is exact.
  const blockEnds = members.map(({ log }) => log.compactedTo);
  const ends = [
    ...indexes.flatMap((index) => [index - 1, index]),
    ...blockEnds,
    ...(indexes.some((index) => index > bootstrap) ? [] : [bootstrap]),
  ];
  const columns: SizedColumn[] = [];
  for (const to of [...new Set(ends)].filter((end) => end > 0).toSorted((a, b) => a - b)) {
    const from = (columns.at(-1)?.to ?? 0) + 1;
    const headingWidth = Math.max(3, (from === to ? `${to}` : `${from}-${to}`).length + 1) * letter;
    const width = from === 1 ? Math.max(rangeWidth, headingWidth) : headingWidth;
    columns.push(
      indexes.includes(to)
        ? { type: 'entry', from, to, width: widthOf(to) }
        : { type: to <= bootstrap ? 'bootstrap' : 'elided', from, to, width },
    );
  }
  return columns;
}

export const totalWidth = (columns: readonly SizedColumn[]): number =>
  columns.reduce((sum, { width }) => sum + width, 0);

/** Returns columns for the pinned indexes, the newest entry, and as many others as fit. */
export function logColumns(
  members: readonly LogRow[],
  options: ColumnOptions,
  { essential, others }: RankedIndexes = rankIndexes(members),
): readonly SizedColumn[] {
  const last = Math.max(0, ...members.map(({ lastIndex }) => lastIndex));
  const required = [...options.pinned, ...(last > bootstrapEnd(members) ? [last] : [])];
  const wanted = [...essential, ...others];
  const columnsWith = (count: number): readonly SizedColumn[] =>
    columnsFor(members, [...required, ...wanted.slice(0, count)], options);
  // Showing more can take less room, because a folded range disappears. So count downward.
  let count = Math.min(wanted.length, ENTRIES_MAX);
  while (count > 0 && totalWidth(columnsWith(count)) > options.room) count -= 1;
  return columnsWith(count);
}
