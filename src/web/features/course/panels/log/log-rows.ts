/** The contents of each member's row in a lesson's log, and comparisons between rows. */

import type { LogCell, MemberView } from '#protocol/frame.ts';
import {
  cellAt,
  hasConflict,
  type LogColumn,
} from '#web/features/course/panels/log/log-columns.ts';

/** A part of a row. It covers the indexes `from` to `to`, in `span` columns. */
export type RowPart = { readonly from: number; readonly to: number; readonly span: number } & (
  | { readonly type: 'entry'; readonly cell: LogCell }
  | { readonly type: 'snapshot' | 'startup' | 'elided' | 'missing' }
);

function partIn(member: MemberView, { type, from, to }: LogColumn): RowPart {
  const place = { from, to, span: 1 };
  if (from > member.lastIndex) return { ...place, type: 'missing' };
  if (from <= member.log.compactedTo) return { ...place, type: 'snapshot' };
  if (type !== 'entry') return { ...place, type };
  const cell = cellAt(member, from);
  return cell === undefined ? { ...place, type: 'elided' } : { ...place, type, cell };
}

/** Returns a member's row, in which all compacted columns form one block. */
export function rowParts(member: MemberView, columns: readonly LogColumn[]): readonly RowPart[] {
  const parts = columns.map((column) => partIn(member, column));
  const span = parts.filter(({ type }) => type === 'snapshot').length;
  const end = parts[span - 1];
  return end === undefined ? parts : [{ ...end, from: 1, span }, ...parts.slice(span)];
}

export interface Copies {
  readonly type: 'conflict' | 'compacted' | 'stored';
  readonly count: number;
  readonly total: number;
}

/** Counts the voters that have, or have compacted, an index. A voter may not have started yet. */
export function countCopies(
  members: readonly MemberView[],
  voters: readonly string[],
  index: number,
): Copies {
  const voting = members.filter(({ name }) => voters.includes(name));
  const total = voters.length;
  const count = voting.filter(({ lastIndex }) => lastIndex >= index).length;
  if (hasConflict(voting, index)) return { type: 'conflict', count, total };
  const compacted = voting.filter(({ log }) => log.compactedTo >= index).length;
  return compacted > 0
    ? { type: 'compacted', count: compacted, total }
    : { type: 'stored', count, total };
}

/** Returns whether the picture needs a legend for the states of entries. */
export const needsLegend = (members: readonly MemberView[], hasTerms: boolean): boolean =>
  hasTerms || members.some(({ log }) => log.cells.some(({ applied }) => !applied));

export interface OverwrittenEntry {
  readonly member: string;
  readonly cell: LogCell;
}

/** The logs in one frame, and the entries that are drawn as overwritten in it. */
export interface LogMoment {
  readonly members: readonly MemberView[];
  readonly generation: number | undefined;
  readonly now: number;
  readonly isPlaying: boolean;
  readonly entries: readonly OverwrittenEntry[];
}

/** Returns the entries that were overwritten last. There are none at rest or after going back. */
export function stillOverwritten(
  before: LogMoment,
  after: Omit<LogMoment, 'entries'>,
): readonly OverwrittenEntry[] {
  if (!after.isPlaying || before.generation !== after.generation || after.now < before.now)
    return [];
  const fresh = overwrittenEntries(before.members, after.members);
  return fresh.length === 0 ? before.entries : fresh;
}

/** Returns the entries that members have replaced or truncated (Raft §5.3). */
export function overwrittenEntries(
  before: readonly MemberView[],
  after: readonly MemberView[],
): readonly OverwrittenEntry[] {
  return after.flatMap((member) =>
    (before.find(({ name }) => name === member.name)?.log.cells ?? [])
      .filter(
        ({ index, term }) =>
          index > member.lastIndex || (cellAt(member, index)?.term ?? term) !== term,
      )
      .map((cell) => ({ member: member.name, cell })),
  );
}
