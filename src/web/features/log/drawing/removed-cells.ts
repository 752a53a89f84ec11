/**
 * Finds log cells that were overwritten by a newer leader or truncated (§5.3), so that they can be
 * animated out.
 */

import type { LogCell } from '#protocol/frame.ts';
import type { LogScene } from '#web/features/log/drawing/log-scene.ts';

/** A removed cell and its former position. */
export interface RemovedCell {
  /** Distinguishes it from cells removed earlier at the same position. */
  readonly key: string;
  readonly cell: LogCell;
  readonly x: number;
  readonly y: number;
}

/** Maximum number of cells animated at once. More would add no information. */
export const REMOVED_CELLS_MAX = 60;

/**
 * Returns the cells of `before` that are missing from `after`, for running members and visible
 * columns only.
 */
export function findRemovedCells(before: LogScene, after: LogScene): readonly RemovedCell[] {
  const first = after.columns[0]?.index ?? 0;
  return after.rows
    .flatMap((row) => {
      const old = before.rows.find((each) => each.member.name === row.member.name);
      if (
        old === undefined ||
        row.member.life === 'dead' ||
        row.member.incarnation !== old.member.incarnation
      )
        return [];
      const folded = row.block?.to ?? 0;
      return old.cells
        .filter(
          ({ cell }) =>
            cell.index >= first &&
            cell.index > folded &&
            !row.cells.some((now) => now.cell.index === cell.index && now.cell.term === cell.term),
        )
        .map(({ cell, x }) => ({
          key: `${row.member.name}.${cell.index}.${cell.term}`,
          cell,
          x,
          y: row.y,
        }));
    })
    .slice(0, REMOVED_CELLS_MAX);
}
