/** Charts an outcome's share of replays by their start time, and numbers the decision points. */

import { line, scaleLinear } from 'd3';
import type { JSX } from 'react';
import { MICROS_PER_SECOND } from '#base/brand.ts';
import type { DecisionCurve, DecisionPointView } from '#protocol/explain/decision-point.ts';
import { formatPercent } from '#i18n/measure.ts';

/** In pixels. */
const CHART = { height: 104, left: 44, right: 14, top: 11, bottom: 20, tickGap: 60, mark: 9 };

interface DecisionChartProps {
  readonly curves: readonly DecisionCurve[];
  /** In the order in which they are numbered. */
  readonly steps: readonly DecisionPointView[];
  readonly width: number;
}

export function DecisionChart({ curves, steps, width }: DecisionChartProps): JSX.Element {
  const times = curves.flatMap(({ points }) => points.map(({ at }) => at));
  const right = width - CHART.right;
  const x = scaleLinear([Math.min(...times), Math.max(...times)], [CHART.left, right]);
  const y = scaleLinear([0, 1], [CHART.height - CHART.bottom, CHART.top]);
  const pathOf = line<DecisionCurve['points'][number]>(
    ({ at }) => x(at),
    ({ yes, of }) => y(yes / of),
  );
  return (
    <svg className="decided-chart" width={width} height={CHART.height} aria-hidden>
      {y.ticks(2).map((share) => (
        <g key={share} transform={`translate(0 ${y(share)})`}>
          <path className="decided-grid" d={`M${CHART.left} 0H${right}`} />
          <text x={CHART.left - CHART.mark - 1} y={4} textAnchor="end">
            {formatPercent(share)}
          </text>
        </g>
      ))}
      {x.ticks((right - CHART.left) / CHART.tickGap).map((at) => (
        <text key={at} x={x(at)} y={CHART.height - 3} textAnchor="middle">
          {at / MICROS_PER_SECOND} s
        </text>
      ))}
      {curves.map(({ line: name, points }) => (
        <path key={name} className={`decided-line decided-${name}`} d={pathOf(points) ?? ''} />
      ))}
      {steps.map(({ at, from, to }, index) => (
        <g
          key={at}
          className="decided-mark"
          transform={`translate(${x(at)} ${y((from + to) / 2)})`}
        >
          <circle r={CHART.mark} />
          <text y={4} textAnchor="middle">
            {index + 1}
          </text>
        </g>
      ))}
    </svg>
  );
}
