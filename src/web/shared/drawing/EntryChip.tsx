/** A log entry. It looks the same in a request, in flight and in a log. */

import type { JSX } from 'react';
import {
  chipFontSize,
  chipMargins,
  labelRoom,
  shortLabel,
  type ChipContent,
} from '#web/shared/drawing/entry-chip.ts';
import { termClass } from '#web/shared/drawing/term-color.ts';
import '#web/shared/drawing/entry-chip.css';

interface EntryChipProps extends ChipContent {
  /** The top left corner and the size, in px. */
  readonly x?: number;
  readonly y?: number;
  readonly width: number;
  readonly height: number;
}

/** A narrower square has no room for the check mark, and relies on its border. */
const CHECKED_SQUARE_MIN = 26;

export function EntryChip(props: EntryChipProps): JSX.Element {
  const { x = 0, y = 0, width, height, term, label, state } = props;
  const size = chipFontSize(height);
  const termSize = Math.max(12, Math.round(label ? size * 1.2 : Math.min(width, height) * 0.58));
  const [start, end] = chipMargins(props, height);
  const room = labelRoom(props, width, height);
  const baseline = (fontSize: number): number => Math.round(height / 2 + fontSize * 0.35);
  const check = label
    ? `M${width - end / 2 - 5} ${height / 2}l3 3l5 -7`
    : width >= CHECKED_SQUARE_MIN && `M${width - 9.5} ${height - 7}l2 2l3.5 -4.5`;
  return (
    <g
      className={`entry-chip ${termClass(term ?? 0)}`}
      data-state={state}
      transform={x === 0 && y === 0 ? undefined : `translate(${x} ${y})`}
    >
      <rect x={0.75} y={0.75} width={width - 1.5} height={height - 1.5} rx={height < 24 ? 4 : 6} />
      {term !== undefined && (
        <text
          className="entry-term"
          x={(label ? start : width) / 2}
          y={baseline(termSize)}
          style={{ fontSize: termSize }}
        >
          {term}
        </text>
      )}
      {label && (
        <text className="entry-label" x={start} y={baseline(size)} style={{ fontSize: size }}>
          {shortLabel(label, room)}
        </text>
      )}
      {state === 'committed' && check && <path d={check} />}
      {state === 'struck' && (
        <path d={label ? `M3 ${height / 2}H${width - 3}` : `M3 3L${width - 3} ${height - 3}`} />
      )}
    </g>
  );
}
