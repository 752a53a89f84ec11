/** Outlines the entries that have a note, and writes each note on its own line below the entry. */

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
        const x = Math.max(left, Math.min(column.x, left + width - noteWidth(note.text) - 8));
        const top = y + pitch * (log.overwritten === undefined ? 1 : 2);
        return (
          <g key={name}>
            <rect x={column.x - 2} y={y - 2} width={column.width + 4} height={row + 4} rx={7} />
            <text className="log-note" x={x} y={top + row / 2 + 3}>
              ↑ {note.text}
            </text>
          </g>
        );
      })}
    </g>
  );
}
