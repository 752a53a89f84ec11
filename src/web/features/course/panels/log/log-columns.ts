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
const ENTRIES_MAX = 10;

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

function columnsFor(
  indexes: ReadonlySet<number>,
  startup: number,
  { rangeWidth, widthOf }: ColumnOptions,
): readonly LogColumn[] {
  const columns: LogColumn[] = [];
  const foldUpTo = (to: number): void => {
    const from = (columns.at(-1)?.to ?? 0) + 1;
    const width = from === 1 ? rangeWidth : Math.min(rangeWidth, `${from}-${to}`.length + 2);
    if (from <= to) columns.push({ type: to <= startup ? 'startup' : 'elided', from, to, width });
  };
  for (const index of [...indexes].toSorted((a, b) => a - b)) {
    foldUpTo(index - 1);
    columns.push({ type: 'entry', from: index, to: index, width: widthOf(index) });
  }
  foldUpTo(startup);
  return columns;
}

/** Returns columns for the pinned indexes, the newest entry, and as many before it as fit. */
export function logColumns(
  members: readonly MemberView[],
  options: ColumnOptions,
): readonly LogColumn[] {
  const startup = startupEnd(members);
  const last = Math.max(0, ...members.map(({ lastIndex }) => lastIndex));
  const shown = new Set([...options.pinned, ...(last > startup ? [last] : [])]);
  const known = new Set(members.flatMap(({ log }) => log.cells.map(({ index }) => index)));
  for (const index of [...known].filter((each) => each > startup).toSorted((a, b) => b - a)) {
    const more = new Set([...shown, index]);
    const width = columnsFor(more, startup, options).reduce((sum, each) => sum + each.width, 0);
    if (more.size > shown.size && (width > options.room || more.size > ENTRIES_MAX)) break;
    shown.add(index);
  }
  return columnsFor(shown, startup, options);
}
