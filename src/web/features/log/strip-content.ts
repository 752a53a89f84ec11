/** The text of the entries in a scrolling log whose columns are too narrow for whole labels. */

import type { LogDrawingProps } from '#web/features/log/drawing/LogDrawing.tsx';
import type { LogRow } from '#web/features/log/drawing/log-scene.ts';
import type { LogStrip } from '#web/features/log/drawing/log-strip.ts';
import {
  entryLabel,
  labelRoom,
  shortLabel,
  textColumns,
  type EntryWords,
} from '#web/shared/drawing/entry-chip.ts';

const keyOf = (label: string): string | undefined => /^[^=]+(?==)/.exec(label)?.[0];

/** Shortens the key instead of the value if all puts have the same key. */
export function stripContent(
  strip: LogStrip,
  rows: readonly LogRow[],
  words: EntryWords,
): LogDrawingProps['contentOf'] {
  if (strip.isSquare) return ({ term }) => ({ term });
  if (!strip.isSqueezed) return undefined;
  const [key, otherKey] = new Set(
    rows.flatMap(({ log }) => log.cells.flatMap(({ label }) => keyOf(label) ?? [])),
  );
  if (key === undefined || otherKey !== undefined) return undefined;
  return (cell) => {
    const { term } = cell;
    const label = entryLabel(cell, words);
    if (keyOf(label) !== key) return { term, label };
    const rest = label.slice(key.length);
    const room = labelRoom({ term, state: 'committed' }, strip.cell, strip.row);
    return { term, label: shortLabel(key, Math.max(1, room - textColumns(rest))) + rest };
  };
}
