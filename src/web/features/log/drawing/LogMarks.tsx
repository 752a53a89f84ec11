/** Outlines rows, columns and single entries of a log. */

import type { JSX } from 'react';
import type { LogScene } from '#web/features/log/drawing/log-scene.ts';
import '#web/features/log/drawing/log-marks.css';

/** Without a member it covers a column, and without an index a row. */
export interface LogMark {
  readonly member?: string | undefined;
  readonly index?: number | undefined;
  /** Describes the violation that the entries are involved in. */
  readonly failure?: string;
  readonly 'data-highlight'?: string;
}

interface LogMarksProps {
  readonly scene: LogScene;
  readonly marks: readonly LogMark[];
  /** The horizontal extent of a row, in px. */
  readonly rowSpan?: { readonly x: number; readonly width: number };
}

/** Rows lie below columns, and columns below entries. */
const layerOf = ({ member, index }: LogMark): number =>
  index === undefined ? 0 : member === undefined ? 1 : 2;

export function LogMarks({ scene, marks, rowSpan }: LogMarksProps): JSX.Element {
  const margin = (scene.pitch - scene.row) / 2;
  return (
    <g className="log-marks">
      {marks
        .toSorted((a, b) => layerOf(a) - layerOf(b))
        .map(({ member, index, failure, ...attributes }, at) => {
          const row = scene.rows.find((each) => each.member.name === member);
          const span =
            index === undefined
              ? rowSpan
              : scene.columns.find(({ from, to }) => from <= index && index <= to);
          if (span === undefined || (member !== undefined && row === undefined)) return undefined;
          return (
            <rect
              key={at}
              {...attributes}
              {...(failure !== undefined && { role: 'img', 'aria-label': failure })}
              data-mark={index === undefined ? 'row' : row === undefined ? 'column' : 'cell'}
              x={span.x - 2}
              y={row === undefined ? 1 : row.y - margin}
              width={span.width + 4}
              height={row === undefined ? scene.height - 2 : scene.pitch}
              rx={7}
            />
          );
        })}
    </g>
  );
}
