/** Chooses the indexes that a lesson's log shows, and folds the others into ranges. */

import type { LogCell, MemberView } from '#protocol/frame.ts';

export interface LogColumn {
  /** An `entry` column has one index. The others stand for entries that are not drawn. */
  readonly type: 'entry' | 'startup' | 'elided';
  readonly from: number;
  readonly to: number;
  /** In characters. */
  readonly width: number;
}

export interface ColumnOptions {
  /** Indexes that get a column even if they do not exist or do not fit. */
  readonly pinned: readonly number[];
  /** The available width, and the width of the first range, in characters. */
  readonly room: number;
  readonly rangeWidth: number;
  readonly widthOf: (index: number) => number;
}

/** More columns than this are hard to take in, however wide the screen is. */
const ENTRIES_MAX = 20;

export const cellAt = ({ log }: MemberView, index: number): LogCell | undefined =>
  log.cells.find((cell) => cell.index === index);

/** Returns the last index that the cluster wrote while starting. */
function startupEnd(members: readonly MemberView[]): number {
  // A member that joined later overestimates it, and one that is catching up underestimates it.
  const complete = members.filter(({ log, lastIndex }) => lastIndex > log.bootstrapTo);
  const ends = (complete.length > 0 ? complete : members).map(({ log }) => log.bootstrapTo);
  const writes = members.flatMap(({ log }) => log.cells.filter(({ kind }) => kind === 'normal'));
  return Math.min(
    complete.length > 0 ? Math.min(...ends) : Math.max(0, ...ends),
    ...writes.map(({ index }) => index - 1),
  );
}

/** Returns whether the members that have an index disagree about its term. */
export const hasConflict = (members: readonly MemberView[], index: number): boolean =>
  new Set(members.flatMap((member) => cellAt(member, index)?.term ?? [])).size > 1;

interface RankedIndexes {
  /** Indexes at which the logs differ or that are uncommitted. Conflicts come first. */
  readonly essential: readonly number[];
  /** The other indexes after startup, newest first. */
  readonly others: readonly number[];
}

export function rankIndexes(members: readonly MemberView[]): RankedIndexes {
  const startup = startupEnd(members);
  const known = [
    ...new Set(members.flatMap(({ log }) => log.cells.map(({ index }) => index))),
  ].toSorted((a, b) => b - a);
  const later = known.filter((index) => index > startup);
  const isSettled = (index: number): boolean =>
    members.every((member) => {
      const cell = cellAt(member, index);
      // A frame has only the newest cells of a long log.
      return cell?.committed ?? (index > member.log.compactedTo && index <= member.lastIndex);
    });
  const essential = new Set([
    ...known.filter((index) => hasConflict(members, index)).toReversed(),
    ...later.filter((index) => !isSettled(index)),
  ]);
  return { essential: [...essential], others: later.filter((index) => !essential.has(index)) };
}

function columnsFor(
  members: readonly MemberView[],
  indexes: readonly number[],
  { rangeWidth, widthOf }: ColumnOptions,
): readonly LogColumn[] {
  const startup = startupEnd(members);
  // A range ends wherever a member's compacted block does, so that each block is exact.
  const blockEnds = members.map(({ log }) => log.compactedTo);
  const ends = [
    ...indexes.flatMap((index) => [index - 1, index]),
    ...blockEnds,
    ...(indexes.some((index) => index > startup) ? [] : [startup]),
  ];
  const columns: LogColumn[] = [];
  for (const to of [...new Set(ends)].filter((end) => end > 0).toSorted((a, b) => a - b)) {
    const from = (columns.at(-1)?.to ?? 0) + 1;
    const headingWidth = (from === to ? `${to}` : `${from}-${to}`).length + 1;
    const width = from === 1 ? Math.max(rangeWidth, headingWidth) : headingWidth;
    columns.push(
      indexes.includes(to)
        ? { type: 'entry', from, to, width: widthOf(to) }
        : { type: to <= startup ? 'startup' : 'elided', from, to, width },
    );
  }
  return columns;
}

export const totalWidth = (columns: readonly LogColumn[]): number =>
  columns.reduce((sum, { width }) => sum + width, 0);

/** Returns columns for the pinned indexes, the newest entry, and as many others as fit. */
export function logColumns(
  members: readonly MemberView[],
  options: ColumnOptions,
  { essential, others }: RankedIndexes = rankIndexes(members),
): readonly LogColumn[] {
  const last = Math.max(0, ...members.map(({ lastIndex }) => lastIndex));
  const required = [...options.pinned, ...(last > startupEnd(members) ? [last] : [])];
  const wanted = [...essential, ...others];
  const columnsWith = (count: number): readonly LogColumn[] =>
    columnsFor(members, [...required, ...wanted.slice(0, count)], options);
  // Showing more can take less room, because a folded range disappears. So count downward.
  let count = Math.min(wanted.length, ENTRIES_MAX);
  while (count > 0 && totalWidth(columnsWith(count)) > options.room) count -= 1;
  return columnsWith(count);
}
