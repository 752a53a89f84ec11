/**
 * Places the members' logs on a grid, with a row per member. The caller chooses the columns: a
 * window of a scrolling log, or those that fit a box. Lengths are in px.
 */

import type { EntryView, LogCell, LogView, MemberView, PeerProgress } from '#protocol/frame.ts';
import { isSameEntry } from '#protocol/same-entry.ts';

export const LOG = { gap: 4, header: 18, rowMin: 16 } as const;

/** An entry whose state may be unknown, as in a message. */
export type DrawnCell = EntryView & Partial<LogCell>;

export interface LogRow
  extends
    Pick<MemberView, 'name' | 'life' | 'lastIndex' | 'commit'>,
    Partial<Pick<MemberView, 'role'>> {
  /** Whether the log is hidden from the reader, which must not look as if it were empty. */
  readonly isUnknown?: boolean;
  /** A remark on one entry, which has a line of its own. */
  readonly note?: { readonly index: number; readonly text: string } | undefined;
  readonly log: Omit<LogView, 'cells'> & { readonly cells: readonly DrawnCell[] };
}

/** An inclusive range of log indexes. */
export interface LogRange {
  readonly first: number;
  readonly last: number;
}

export interface LogColumn {
  /** An `entry` column has one index. The others stand for entries that are not drawn. */
  readonly type: 'entry' | 'bootstrap' | 'elided';
  readonly from: number;
  readonly to: number;
  readonly x: number;
  readonly width: number;
}

export type RowPart = Omit<LogColumn, 'type'> &
  (
    | { readonly type: 'entry'; readonly cell: DrawnCell }
    | { readonly type: 'compacted' | 'bootstrap' | 'elided' | 'missing' }
  );

export interface LogRowShape {
  readonly member: LogRow;
  readonly y: number;
  readonly parts: readonly RowPart[];
  /** Overwritten entries, which have a line of their own below their replacements. */
  readonly struck: readonly (LogColumn & { readonly cell: EntryView })[];
}

export interface LogScene {
  readonly height: number;
  /** The height of an entry, and the distance from one line of entries to the next. */
  readonly row: number;
  readonly pitch: number;
  readonly columns: readonly LogColumn[];
  readonly rows: readonly LogRowShape[];
}

export const indexesIn = ({ first, last }: LogRange): readonly number[] =>
  Array.from({ length: Math.max(0, last - first + 1) }, (_, at) => first + at);

export const cellAt = ({ log }: LogRow, index: number): DrawnCell | undefined =>
  log.cells.find((cell) => cell.index === index);

export const overwrittenIn = (rows: readonly LogRow[]): readonly EntryView[] =>
  rows.flatMap(({ log }) => log.overwritten ?? []);

/** Returns the indexes at which the logs have different entries. */
export function conflictingIndexes(rows: readonly LogRow[]): ReadonlySet<number> {
  const conflicting = new Set<number>();
  const seen = new Map<number, EntryView>();
  for (const { log } of rows)
    for (const cell of log.cells) {
      if (!isSameEntry(seen.get(cell.index) ?? cell, cell)) conflicting.add(cell.index);
      seen.set(cell.index, cell);
    }
  return conflicting;
}

/** Returns the indexes at which the logs have, or just had, different entries, in order. */
export function disputedIndexes(rows: readonly LogRow[]): readonly number[] {
  const overwritten = overwrittenIn(rows).map(({ index }) => index);
  return [...new Set([...overwritten, ...conflictingIndexes(rows)])].toSorted((a, b) => a - b);
}

/** Counts the lines of entries, including those of overwritten ones and of notes. */
export const lineCount = (rows: readonly LogRow[]): number =>
  rows.length +
  rows.filter(({ log }) => log.overwritten !== undefined).length +
  rows.filter(({ note }) => note !== undefined).length;

const rowGap = (row: number): number => (row < 24 ? 2 : LOG.gap);

/** Returns the height of an entry at which all lines fill `height`, up to `most`. */
export function logRowHeight(rows: readonly LogRow[], height: number, most: number): number {
  const pitch = Math.floor((height - LOG.header) / Math.max(1, lineCount(rows)));
  return Math.max(LOG.rowMin, Math.min(most, pitch - rowGap(pitch - 2)));
}

/** Returns the followers to mark: all, or those whose last shared entry the leader is seeking. */
export const markedPeers = (
  leader: MemberView | undefined,
  isDetailed: boolean,
): readonly PeerProgress[] =>
  leader?.progress.filter(
    ({ name, state, active }) =>
      name !== leader.name && (isDetailed || (state !== 'replicate' && active)),
  ) ?? [];

function partIn(member: LogRow, column: LogColumn): RowPart {
  const { type, from, to, x, width } = column;
  if (to <= member.log.compactedTo) return { ...column, type: 'compacted' };
  const cell = type === 'entry' ? cellAt(member, from) : undefined;
  // Spreading and then adding a field is slow, and this runs for every drawn entry.
  if (cell !== undefined) return { type: 'entry', from, to, x, width, cell };
  if (from > member.lastIndex) return { ...column, type: 'missing' };
  return { ...column, type: type === 'entry' ? 'elided' : type };
}

/** Returns a member's row, in which all compacted columns form one block. */
function rowParts(member: LogRow, columns: readonly LogColumn[]): readonly RowPart[] {
  const parts = columns.map((column) => partIn(member, column));
  const end = parts.findLast(({ type }) => type === 'compacted');
  if (end === undefined) return parts;
  const block = { ...end, from: 1, to: member.log.compactedTo, x: 0, width: end.x + end.width };
  return [block, ...parts.filter(({ type }) => type !== 'compacted')];
}

/** @param footer the room to leave below each member's entries */
export function logScene(
  members: readonly LogRow[],
  columns: readonly LogColumn[],
  row: number,
  footer = 0,
): LogScene {
  const pitch = row + rowGap(row);
  const top = (at: number): number =>
    LOG.header + lineCount(members.slice(0, at)) * pitch + at * footer;
  const rows = members.map((member, at) => ({
    member,
    y: top(at),
    parts: rowParts(member, columns),
    struck: overwrittenIn([member]).flatMap((cell) => {
      const column = columns.find(({ type, from }) => type === 'entry' && from === cell.index);
      return column === undefined ? [] : { ...column, cell };
    }),
  }));
  return { height: top(members.length), row, pitch, columns, rows };
}
