/** The small marks on log entries, shared by the log and its legend. Lengths are in px. */

import type { JSX } from 'react';
import type { Point } from '#web/shared/drawing/point.ts';
import '#web/features/log/drawing/log-drawing.css';

export function ConflictMark({ right }: { readonly right: number }): JSX.Element {
  return <path className="cell-conflict" d={`M${right - 11} 1.5h9.5v9.5Z`} />;
}

export function MatchMark({ x, y }: Point): JSX.Element {
  return <circle className="cell-match" cx={x} cy={y} r={3.5} />;
}

export function NextMark({ x, y }: Point): JSX.Element {
  return <path className="cell-next" d={`M${x} ${y - 5}l7 5l-7 5Z`} />;
}

export function RelatedMark({
  width,
  height,
}: Readonly<Record<'width' | 'height', number>>): JSX.Element {
  return <path className="cell-lit" d={`M4 ${height - 3.5}H${width - 4}`} />;
}
