/** The contents of each member's row in a lesson's log, and comparisons between rows. */

import type { LogCell, MemberView } from '#protocol/frame.ts';
import { cellAt, type LogColumn } from '#web/features/course/panels/log/log-columns.ts';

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

/** Counts the members that have an index, unless their entries at that index differ. */
export function countCopies(members: readonly MemberView[], index: number): number | 'conflict' {
  const terms = new Set(members.flatMap((member) => cellAt(member, index)?.term ?? []));
  return terms.size > 1 ? 'conflict' : members.filter(({ lastIndex }) => lastIndex >= index).length;
}

export interface OverwrittenEntry {
  readonly member: string;
  readonly cell: LogCell;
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
