/**
 * Fetches log cells that frames no longer include when they scroll into view, and keeps them while
 * they are visible.
 */

import { useEffect, useState } from 'react';
import type { LogCell, MemberView } from '#protocol/frame.ts';
import type { LogRange } from '#web/features/log/drawing/log-scene.ts';
import { latestQueryRunner } from '#web/shared/hooks/latest-query.ts';
import { useAppState, useQueries } from '#web/shared/hooks/playground-context.ts';
import { historyId } from '#web/store/shown-moment.ts';

/** Minimum wall-clock interval between queries. */
const QUERY_MILLIS = 120;
/** Extra indexes fetched on each side, so that small scrolls need no query. */
const AROUND = 60;

type CellsByMember = ReadonlyMap<string, readonly LogCell[]>;

/**
 * Returns a cache key that changes when fetched cells may be stale, as after a restart, compaction
 * or overwrite.
 */
const epochOf = (members: readonly MemberView[]): string =>
  members
    .map(
      ({ name, incarnation, log, lastTerm }) =>
        `${name}/${incarnation}/${log.compactedTo}/${lastTerm}`,
    )
    .join(' ');

/** Returns whether the frame's own cells cover the visible range. */
function isCovered(members: readonly MemberView[], { first }: LogRange): boolean {
  return members.every(({ log }) => {
    const fresh = log.cells[0]?.index ?? Infinity;
    return (
      fresh <= Math.max(first, Math.max(log.compactedTo, log.bootstrapTo) + 1) ||
      log.cells.length === 0
    );
  });
}

interface CellsQuery {
  readonly epoch: string;
  readonly seen: LogRange;
}

export function useOlderCells(members: readonly MemberView[], seen: LogRange): CellsByMember {
  const { log: logWindow } = useQueries();
  const history = useAppState(historyId);
  const [known, setKnown] = useState<{
    readonly epoch: string;
    readonly from: number;
    readonly to: number;
    readonly cells: CellsByMember;
  }>();
  const [setQuestion] = useState(() =>
    latestQueryRunner<CellsQuery>({
      ask: async ({ epoch, seen: { first, last } }) => {
        const {
          members: found,
          from,
          to,
        } = await logWindow({ from: Math.max(1, first - AROUND), to: last + AROUND });
        setKnown({
          epoch,
          from,
          to,
          cells: new Map(found.map(({ name, cells }) => [name, cells])),
        });
      },
      isSame: (a, b) =>
        a.epoch === b.epoch && a.seen.first === b.seen.first && a.seen.last === b.seen.last,
      restMillis: QUERY_MILLIS,
    }),
  );
  const epoch = `${history}/${epochOf(members)}`;
  const needed = !isCovered(members, seen);
  const reaches = (to: number): boolean =>
    to >= seen.last || members.every(({ log }) => (log.cells[0]?.index ?? Infinity) <= to + 1);
  const has =
    known !== undefined && known.epoch === epoch && known.from <= seen.first && reaches(known.to);
  useEffect(() => {
    setQuestion(needed && !has ? { epoch, seen } : undefined);
  }, [setQuestion, needed, has, epoch, seen]);
  return known?.cells ?? NOTHING;
}

const NOTHING: CellsByMember = new Map();

/** Prepends fetched cells to a member's log, with their current committed and applied state. */
export function withOlderCells(
  member: MemberView,
  older: readonly LogCell[] | undefined,
): MemberView {
  if (older === undefined) return member;
  const { log, commit, applied, lastIndex } = member;
  const cells = older
    .filter(({ index }) => index < (log.cells[0]?.index ?? lastIndex + 1))
    .map((cell) => ({ ...cell, committed: cell.index <= commit, applied: cell.index <= applied }));
  return { ...member, log: { ...log, cells: [...cells, ...log.cells] } };
}
