/**
 * Layout of the log matrix, with a row per member and a column per index. Bootstrap and compacted
 * entries are collapsed into blocks. Logs can have thousands of entries, so only a window of
 * columns is laid out, at their positions in the full matrix.
 */

import type { LogCell, MemberView } from '#protocol/frame.ts';

export const LOG = { cell: 112, gap: 4, rowGap: 2, header: 16, block: 104, letter: 7.2 } as const;

/**
 * Returns the row height in pixels. Rows get denser as the cluster grows, so that all of them fit.
 * @param isSmall Whether the screen is small.
 */
export const logRowHeight = (members: number, isSmall = false): number =>
  members > 7 ? 16 : members > 5 ? 18 : members > 3 || isSmall ? 21 : 25;

/** Returns how many characters of an entry's label fit beside its term. */
export const labelRoom = (width: number, term: number): number =>
  Math.floor((width - 11) / LOG.letter) - `t${term} `.length;

/** Number of newest columns shown when no window is given. */
export const LOG_COLUMNS_MAX = 40;

export interface LogCellShape {
  readonly cell: LogCell;
  readonly x: number;
  readonly match: boolean;
  /**
   * Whether the leader has a different entry at this index, so this one will be overwritten (§5.3).
   */
  readonly conflict: boolean;
}

export interface LogBlockShape {
  readonly kind: 'bootstrap' | 'compacted';
  readonly from: number;
  readonly to: number;
  readonly x: number;
  readonly width: number;
}

export interface LogRowShape {
  readonly member: MemberView;
  readonly y: number;
  readonly block: LogBlockShape | undefined;
  readonly cells: readonly LogCellShape[];
  /** Entries in the window that have not been fetched yet. */
  readonly unknown: { readonly x: number; readonly width: number } | undefined;
  /** The leader's next index for this member, and the left edge of that column. */
  readonly next: { readonly index: number; readonly x: number } | undefined;
}

export interface LogScene {
  /** Width of the whole matrix in pixels. */
  readonly width: number;
  /** Cell width in pixels. */
  readonly cell: number;
  /** Row height in pixels. */
  readonly row: number;
  readonly height: number;
  readonly columns: readonly { readonly index: number; readonly x: number }[];
  /** The last index covered by the leading block, across all members. */
  readonly blockTo: number;
  readonly rows: readonly LogRowShape[];
  /** Whether applied entries are marked. */
  readonly detailed: boolean;
}

/** An inclusive range of log indexes. */
export interface LogRange {
  readonly first: number;
  readonly last: number;
}

/** The full range of columns and their cell width in pixels. */
export interface LogColumns extends LogRange {
  readonly cell: number;
}

/** Candidate cell widths in pixels. A short log uses wider cells if its labels need them. */
const CELLS = [210, 170, 136, LOG.cell] as const;

const foldedTo = (member: MemberView): number =>
  Math.max(member.log.bootstrapTo, member.log.compactedTo);
const lastOf = (member: MemberView): number =>
  Math.max(member.log.cells.at(-1)?.index ?? 0, foldedTo(member));

/** Space after the last column for the next-index marker, in pixels. */
const END = 16;

/** Returns the cell width at which whole columns fill the view, so that none is cut off. */
function fillingCell(room: number): number {
  const columns = Math.floor((room - END) / (LOG.cell + LOG.gap));
  return columns < 1 ? LOG.cell : (room - END) / columns - LOG.gap;
}

/**
 * Returns the indexes that have a column, which are those not collapsed on every member.
 * @param room Visible width in pixels.
 */
export function logRange(members: readonly MemberView[], room = 0): LogColumns {
  const known = members.filter((member) => member.log.cells.length > 0 || foldedTo(member) > 0);
  // A member that is still receiving the bootstrap entries needs no columns for them.
  const bootstrapTo = Math.max(0, ...known.map(({ log }) => log.bootstrapTo));
  const ends = known.map((member) =>
    lastOf(member) > foldedTo(member) ? foldedTo(member) : Math.max(foldedTo(member), bootstrapTo),
  );
  const least = known.length === 0 ? 0 : Math.min(...ends);
  const range = { first: least + 1, last: Math.max(0, ...members.map(lastOf)) };
  const fitting = CELLS.filter((cell) => logWidth({ ...range, cell }) <= room);
  const showsLabels = (width: number): boolean =>
    members.every(({ log }) =>
      log.cells.every(
        ({ index, label, term }) => index < range.first || label.length <= labelRoom(width, term),
      ),
    );
  return { ...range, cell: fitting.findLast(showsLabels) ?? fitting[0] ?? fillingCell(room) };
}

/** Returns the width of the whole matrix in pixels. */
export const logWidth = (whole: LogColumns): number => logX(whole.last + 1, whole) + END;

/** Returns the left edge of a column in pixels. */
export const logX = (index: number, whole: LogColumns): number =>
  LOG.block + LOG.gap + (index - whole.first) * (whole.cell + LOG.gap);

/**
 * Returns the columns in a horizontal range, plus `spare` on each side.
 * @param left Offset from the left edge in pixels.
 */
export function logWindow(whole: LogColumns, left: number, width: number, spare = 4): LogRange {
  const pitch = whole.cell + LOG.gap;
  const first = whole.first + Math.floor((left - LOG.block - LOG.gap) / pitch) - spare;
  const last = whole.first + Math.ceil((left + width - LOG.block - LOG.gap) / pitch) + spare;
  return { first: Math.max(whole.first, first), last: Math.min(whole.last, last) };
}

/**
 * Returns a member's entries in a window, combining the frame's recent cells with fetched older
 * ones.
 */
function cellsOf(
  member: MemberView,
  { first, last }: LogRange,
  older: readonly LogCell[],
): readonly LogCell[] {
  const folded = foldedTo(member);
  const fresh = member.log.cells[0]?.index ?? Infinity;
  const cells = [
    ...older
      .filter((cell) => cell.index < fresh && cell.index <= lastOf(member))
      .map((cell) => ({
        ...cell,
        committed: cell.index <= member.commit,
        applied: cell.index <= member.applied,
      })),
    ...member.log.cells,
  ];
  return cells.filter((cell) => cell.index >= first && cell.index <= last && cell.index > folded);
}

function blockOf(member: MemberView, whole: LogColumns, first: number): LogBlockShape | undefined {
  const { bootstrapTo, compactedTo } = member.log;
  const folded = foldedTo(member);
  // Without a window, the columns before the newest ones are also collapsed.
  const to = first > whole.first ? Math.max(folded, whole.first - 1) : folded;
  if (to <= 0) return undefined;
  const kind =
    (compactedTo >= bootstrapTo && compactedTo > 0) || to > bootstrapTo ? 'compacted' : 'bootstrap';
  return {
    kind,
    from: 1,
    to,
    x: 0,
    width: to < whole.first ? LOG.block : logX(to, whole) + whole.cell,
  };
}

/** Returns the gap in a row between its collapsed block and its first known cell. */
function unknownOf(
  member: MemberView,
  cells: readonly LogCell[],
  window: LogRange,
  whole: LogColumns,
): LogRowShape['unknown'] {
  const from = Math.max(window.first, foldedTo(member) + 1);
  const to = Math.min(window.last, (cells[0]?.index ?? lastOf(member) + 1) - 1);
  return to < from
    ? undefined
    : { x: logX(from, whole), width: logX(to, whole) + whole.cell - logX(from, whole) };
}

interface LogSceneOptions {
  /** The visible range. Defaults to the newest columns. */
  readonly window?: LogRange;
  /** Cells that frames no longer include, by member. */
  readonly older?: ReadonlyMap<string, readonly LogCell[]>;
  /** Visible width and row height, in pixels. */
  readonly room?: number;
  readonly row?: number;
  /** Whether to mark applied entries and every follower's match and next indexes. */
  readonly detailed?: boolean;
}

/** Returns whether the leader is searching for the last entry that a reachable follower shares. */
const isProbed = (peer: MemberView['progress'][number]): boolean =>
  peer.state !== 'replicate' && peer.active;

/** @param leader The leader whose match and next indexes are marked, if any. */
export function logScene(
  members: readonly MemberView[],
  leader: string | undefined,
  {
    window,
    older,
    room = 0,
    row = logRowHeight(members.length),
    detailed = false,
  }: LogSceneOptions = {},
): LogScene {
  const all = logRange(members, room);
  const seen = window ?? {
    first: Math.max(all.first, all.last - LOG_COLUMNS_MAX + 1),
    last: all.last,
  };
  // Without a window, the drawing starts at the first column shown.
  const whole = window === undefined ? { ...all, first: seen.first } : all;
  const columns = Array.from({ length: Math.max(0, seen.last - seen.first + 1) }, (_, at) => ({
    index: seen.first + at,
    x: logX(seen.first + at, whole),
  }));
  const leading = members.find((member) => member.name === leader);
  const cellsByName = new Map(
    members.map((member) => [member.name, cellsOf(member, seen, older?.get(member.name) ?? [])]),
  );
  const termAt = new Map(
    (leading === undefined ? [] : (cellsByName.get(leading.name) ?? [])).map(({ index, term }) => [
      index,
      term,
    ]),
  );
  const rows = members.map((member, at): LogRowShape => {
    const peer = leading?.progress.find(
      (each) => each.name === member.name && each.name !== leader && (detailed || isProbed(each)),
    );
    const cells = cellsByName.get(member.name) ?? [];
    return {
      member,
      y: LOG.header + at * (row + LOG.rowGap),
      block: blockOf(member, whole, all.first < whole.first ? whole.first + 1 : whole.first),
      cells: cells.map((cell) => ({
        cell,
        x: logX(cell.index, whole),
        match: peer?.match === cell.index,
        conflict: (termAt.get(cell.index) ?? cell.term) !== cell.term,
      })),
      unknown: window === undefined ? undefined : unknownOf(member, cells, seen, whole),
      next:
        peer === undefined || peer.next < seen.first || peer.next > all.last + 1
          ? undefined
          : { index: peer.next, x: logX(peer.next, whole) },
    };
  });
  return {
    width: logWidth(whole),
    cell: whole.cell,
    row,
    height: LOG.header + members.length * (row + LOG.rowGap),
    columns,
    blockTo: whole.first - 1,
    rows,
    detailed,
  };
}
