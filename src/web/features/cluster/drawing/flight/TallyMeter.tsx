/** Draws a tally: a cell for each voter, the line that a quorum reaches, and the count in words. */

import type { JSX } from 'react';
import type { LocaleMessages } from '#i18n/en/page.ts';
import type { TallyView } from '#protocol/frame.ts';
import { round } from '#web/shared/drawing/point.ts';
import { termClass } from '#web/shared/drawing/term-color.ts';
import { rectOf, truncate } from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import { METER_LINE, type MeterShape } from '#web/features/cluster/drawing/flight/tally-layout.ts';
import {
  METER_FONT,
  meterLines,
  tallyText,
} from '#web/features/cluster/drawing/flight/tally-text.ts';

export const CARD_RADIUS = 7;

interface CellsProps {
  readonly tally: Pick<TallyView, 'voters' | 'quorum' | 'counted' | 'uncounted' | 'refused'>;
  readonly width: number;
  readonly height: number;
}

export function TallyCells({ tally, width, height }: CellsProps): JSX.Element {
  const { voters, quorum, counted, uncounted, refused } = tally;
  const gap = width / voters > 16 ? 4 : 2;
  const step = (width - gap) / voters;
  const size = round(step - gap);
  return (
    <>
      {Array.from({ length: voters }, (_, at) => {
        const x = round(at * step + (at < quorum ? 0 : 2 * gap));
        const state = at < counted ? 'counted' : at < counted + uncounted ? 'uncounted' : 'missing';
        return at < voters - refused ? (
          <rect
            key={at}
            className="tally-cell"
            data-state={state}
            x={x}
            width={size}
            height={height}
            rx={gap - 1}
          />
        ) : (
          <path
            key={at}
            className="msg-cross"
            d={`M${x + size / 2 - 3} ${height / 2 - 3}l6 6m0 -6l-6 6`}
          />
        );
      })}
      <path className="tally-quorum" d={`M${round(quorum * step + gap / 2)} -3v${height + 6}`} />
    </>
  );
}

interface MeterProps {
  readonly meter: MeterShape;
  readonly words: LocaleMessages;
  readonly hasTerms: boolean;
}

export function TallyMeter({ meter, words, hasTerms }: MeterProps): JSX.Element {
  const { tally, box } = meter;
  const { x, y, width, height } = rectOf(box);
  const lines = [
    ...(meter.isNamed ? [truncate(tally.member, METER_FONT, width - 4)] : []),
    ...meterLines(meter, words),
  ];
  const isRoomy = height - lines.length * METER_LINE > 30;
  const cellHeight = isRoomy ? 13 : 8;
  const top = y + (height - cellHeight - lines.length * METER_LINE) / 2 - Math.min(lines.length, 1);
  const cells = Math.min(width - 12, tally.voters * 28);
  return (
    <g
      className={`tally ${termClass(hasTerms ? tally.term : 0)}`}
      data-hidden={meter.isHidden || undefined}
      role="img"
      aria-label={words.clauses([tallyText(tally, words), tally.member])}
    >
      <rect className="tally-card" {...{ x, y, width, height }} rx={CARD_RADIUS} />
      <g transform={`translate(${x + (width - cells) / 2} ${top})`}>
        <TallyCells tally={tally} width={cells} height={cellHeight} />
      </g>
      {lines.map((line, at) => (
        <text key={line} x={x + width / 2} y={top + cellHeight + 1 + (at + 1) * METER_LINE}>
          {line}
        </text>
      ))}
    </g>
  );
}
