/** Counts the copies of the entries at an index. */

import { cellAt, overwrittenIn, type LogRow } from '#web/features/log/drawing/log-scene.ts';

export interface Copies {
  readonly type: 'compacted' | 'stored';
  /** Undefined if no log shows an entry at the index. */
  readonly term: number | undefined;
  readonly count: number;
}

/**
 * Counts the voters that have compacted an index, or else those that have each entry that is or
 * just was there. Only an index and a term together identify an entry (Raft §5.3).
 */
export function countCopies(
  members: readonly LogRow[],
  voters: readonly string[],
  index: number,
): readonly Copies[] {
  const voting = members.filter(({ name }) => voters.includes(name));
  const compacted = voting.filter(({ log }) => log.compactedTo >= index).length;
  if (compacted > 0) return [{ type: 'compacted', term: undefined, count: compacted }];
  const held = voting
    .filter(({ lastIndex }) => lastIndex >= index)
    .map((member) => cellAt(member, index)?.term);
  // A frame has only the newest cells of a long log.
  if (held.includes(undefined)) return [{ type: 'stored', term: undefined, count: held.length }];
  const lost = overwrittenIn(voting).filter((cell) => cell.index === index);
  const terms = [...new Set([...held, ...lost.map(({ term }) => term)])];
  return (terms.length === 0 ? [undefined] : terms)
    .toSorted((a = 0, b = 0) => a - b)
    .map((term) => ({ type: 'stored', term, count: held.filter((each) => each === term).length }));
}
