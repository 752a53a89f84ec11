/** Writes notes below their entries, which are underlined. An outline would read as committed. */

import type { JSX } from 'react';
import { noteWidth } from '#web/features/log/drawing/LogDrawing.tsx';
import type { LogScene } from '#web/features/log/drawing/log-scene.ts';
import '#web/features/log/drawing/log-marks.css';

interface EntryNotesProps {
  readonly scene: LogScene;
  /** The visible part of the log, in px. */
  readonly left: number;
  readonly width: number;
}

export function EntryNotes({ scene, left, width }: EntryNotesProps): JSX.Element {
  const { columns, row, pitch } = scene;
  return (
    <g className="log-entry-notes">
      {scene.rows.map(({ member: { name, note, log }, y }) => {
        const column = columns.find(({ type, from }) => type === 'entry' && from === note?.index);
        if (note === undefined || column === undefined) return undefined;
        const x = Math.max(left, Math.min(column.x, left + width - noteWidth(note.text)));
        const top = y + pitch * (log.overwritten === undefined ? 1 : 2);
        return (
          <g key={name}>
            <rect x={column.x} y={top - 1} width={column.width} height={3} rx={1.5} />
            <text className="log-note" x={x} y={top + Math.min(row - 2, 16)}>
              {note.text}
            </text>
          </g>
        );
      })}
    </g>
  );
}
