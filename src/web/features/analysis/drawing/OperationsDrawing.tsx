/**
 * Draws overlapping client operations as intervals, with linearization points in revision order and
 * open ends for unknown outcomes.
 */

import type { JSX } from 'react';
import type { ClientOperation } from '#protocol/explain/operations.ts';
import { formatTime } from '#i18n/measure.ts';
import {
  OPERATIONS,
  type OperationsScene,
} from '#web/features/analysis/drawing/operations-scene.ts';

export interface OperationsDrawingProps {
  readonly scene: OperationsScene;
  readonly clientOf: (client: string) => string;
  readonly titleOf: (operation: ClientOperation) => string;
  /** Returns labels in order of preference. The first one that fits is drawn in the bar. */
  readonly labelsOf?: (operation: ClientOperation) => readonly string[];
  /** Formats a timestamp, which for imported histories may not be in this cluster's time. */
  readonly timeOf?: (at: number) => string;
}

/** Estimates the pixels that a label needs. A Chinese character is as wide as two letters. */
const widthOf = (label: string): number =>
  [...label].reduce((sum, letter) => sum + (letter > '\u2e80' ? 13 : 6.2), 10);

const barPath = (x: number, y: number, width: number, open: boolean): string => {
  const bottom = y + OPERATIONS.bar;
  return open
    ? `M${x + width} ${y}H${x}V${bottom}H${x + width}`
    : `M${x} ${y}H${x + width}V${bottom}H${x}Z`;
};

export function OperationsDrawing({
  scene,
  clientOf,
  titleOf,
  labelsOf,
  timeOf = formatTime,
}: OperationsDrawingProps): JSX.Element {
  const { width, height, lanes, bars, from, to } = scene;
  return (
    <svg
      className="operations-drawing"
      width={width}
      height={height}
      viewBox={`0 0 ${width} ${height}`}
      aria-hidden
    >
      <text className="operations-time" x={OPERATIONS.labels} y={12}>
        {timeOf(from)}
      </text>
      <text className="operations-time" x={width - 6} y={12} textAnchor="end">
        {timeOf(to)}
      </text>
      {lanes.map(({ client, y, height: tall }) => (
        <g key={client} className="operations-lane">
          <path d={`M${OPERATIONS.labels} ${y + tall + 1}H${width}`} />
          <text x={0} y={y + 15}>
            {clientOf(client)}
          </text>
        </g>
      ))}
      {bars.map(({ operation, x, y, width: wide, open, point, impossible, write }) => (
        <g
          key={`${operation.client}#${operation.call}`}
          className={`operation operation-${operation.outcome}${write ? ' operation-write' : ''}${impossible ? ' operation-impossible' : ''}`}
        >
          <path className="operation-bar" d={barPath(x, y + 4, wide, open)} />
          {point !== undefined && (
            <path className="operation-point" d={`M${point} ${y}V${y + OPERATIONS.row - 3}`} />
          )}
          {labelsOf !== undefined && (
            <text className="operation-label" x={x + 4} y={y + 8 + OPERATIONS.bar / 2}>
              {labelsOf(operation).find((label) => widthOf(label) <= wide)}
            </text>
          )}
          <title>{titleOf(operation)}</title>
        </g>
      ))}
    </svg>
  );
}
