/** Renders the timeline as SVG. */

import type { JSX } from 'react';
import type { LocaleMessages } from '#web/i18n/en/messages.ts';
import { placeBandLabel } from '#web/features/timeline/drawing/band-label.ts';
import type { DecisionPointScene } from '#web/features/timeline/drawing/decision-point-scene.ts';
import type {
  TimelineHighlight,
  TimelineScene,
} from '#web/features/timeline/drawing/timeline-scene.ts';
import { termClass } from '#web/shared/drawing/term-color.ts';

/** Heights of the marker label, term band and axis rows, in px. */
export const TIMELINE = { labels: 18, band: 34, axis: 22, height: 76 } as const;
/** Top and bottom (px) of curves drawn over the bands, inset so that strokes are not clipped. */
export const TIMELINE_ROWS = [TIMELINE.labels + 1, TIMELINE.labels + TIMELINE.band - 1] as const;

/** Width needed for the label on discarded history, in px. */
const PAST_WORDS = 190;

/**
 * Plots an outcome's probability over time. Each curve is outlined in the card color so it is
 * visible over any term.
 */
function OutcomeCurves({
  scene: { lines, steps },
}: {
  readonly scene: DecisionPointScene;
}): JSX.Element {
  return (
    <g className="timeline-decided">
      {lines.map(({ line, path }) => (
        <g key={line}>
          <path className="decided-edge" d={path} />
          <path className={`decided-line decided-${line}`} d={path} />
        </g>
      ))}
      {steps.map(({ at, x, y }) => (
        <circle key={at} cx={x} cy={y} r={4} />
      ))}
    </g>
  );
}

const NOTHING_LIT: readonly TimelineHighlight[] = [];

/**
 * @param time the playhead's label
 * @param lit causes and effects of the hovered or selected item
 * @param decided outcome probability curves
 */
export function TimelineDrawing({
  scene,
  messages,
  time,
  lit = NOTHING_LIT,
  decided,
}: {
  readonly scene: TimelineScene;
  readonly messages: LocaleMessages;
  readonly time: string;
  readonly lit?: readonly TimelineHighlight[];
  readonly decided?: DecisionPointScene | undefined;
}): JSX.Element {
  const end = TIMELINE.labels + TIMELINE.band;
  return (
    <svg
      className="timeline-drawing"
      width={scene.width}
      height={TIMELINE.height}
      role="img"
      aria-label={`${messages.transport.timeline}: ${time}`}
    >
      {scene.ticks.map((tick) => (
        <g key={tick.label} className="timeline-tick" transform={`translate(${tick.x} ${end})`}>
          <path d="M0 0V5" />
          <text y={18} className={tick.x < 12 ? 'timeline-first' : undefined}>
            {tick.label}
          </text>
        </g>
      ))}
      <path className="timeline-base" d={`M0 ${end}H${scene.width}`} />
      {scene.bands.map((band) => (
        <g
          key={band.term}
          className={`band ${termClass(band.term)}`}
          transform={`translate(${band.x} ${TIMELINE.labels})`}
        >
          <rect className="band-waiting" width={band.width} height={TIMELINE.band} />
          {band.leaderX !== undefined && (
            <rect
              className="band-led"
              x={band.leaderX - band.x}
              width={Math.max(0, (band.leaderEnd ?? band.x + band.width) - band.leaderX)}
              height={TIMELINE.band}
            />
          )}
        </g>
      ))}
      {scene.marks.map(({ mark, x, label, minor, later }) => (
        <g
          key={`${mark.at}.${mark.kind}.${mark.label}`}
          className={`timeline-mark mark-${mark.kind}${later ? ' timeline-later' : ''}`}
          transform={`translate(${x} 0)`}
        >
          <title>{`${messages.transport.marks[mark.kind]} ${mark.label}`}</title>
          <path
            d={minor ? `M0 ${TIMELINE.labels - 3}v5` : `M0 ${label === undefined ? 14 : 2}V${end}`}
          />
          {label !== undefined && (
            <text
              x={label === 'left' ? -5 : 5}
              y={12}
              textAnchor={label === 'left' ? 'end' : 'start'}
            >
              {messages.transport.marks[mark.kind]}
            </text>
          )}
        </g>
      ))}
      {decided !== undefined && <OutcomeCurves scene={decided} />}
      {scene.bands.map((band) => {
        const { x, y, text } = placeBandLabel(
          band,
          scene,
          messages,
          (decided?.lines ?? []).map(({ points }) => points),
          TIMELINE.labels,
        );
        return (
          <g
            key={band.term}
            className={`band ${termClass(band.term)}`}
            transform={`translate(${band.x} ${TIMELINE.labels})`}
          >
            <text x={x} y={y}>
              {text}
            </text>
          </g>
        );
      })}
      {scene.commands.map((command, at) => (
        <path
          key={`${command.x}.${at}`}
          className={command.later ? 'timeline-command timeline-later' : 'timeline-command'}
          d={`M${command.x} ${end - 13}l5 5l-5 5l-5 -5Z`}
        >
          <title>{command.label}</title>
        </path>
      ))}
      {scene.head > scene.playhead && (
        <rect
          className="timeline-future"
          x={scene.playhead}
          y={TIMELINE.labels}
          width={scene.head - scene.playhead}
          height={TIMELINE.band}
        />
      )}
      {scene.since !== undefined && (
        <g className="timeline-forgotten">
          <title>{messages.transport.forgottenExplained}</title>
          <rect y={TIMELINE.labels} width={scene.since} height={TIMELINE.band} />
          <path d={`M${scene.since} ${TIMELINE.labels - 4}V${end}`} />
          <text
            x={scene.since > PAST_WORDS ? scene.since - 6 : scene.since + 6}
            y={end - 8}
            textAnchor={scene.since > PAST_WORDS ? 'end' : 'start'}
          >
            {messages.transport.forgotten}
          </text>
        </g>
      )}
      {lit.map(({ x, side }) => (
        <path
          key={`${side}.${x}`}
          className={`timeline-lit timeline-${side}`}
          d={side === 'cause' ? `M${x} ${end}l-4 7h8Z` : `M${x} ${end}v8`}
        />
      ))}
      <g className="playhead" transform={`translate(${scene.playhead} 0)`}>
        <path d={`M0 6V${end}`} />
        <circle cy={6} r={4.5} />
      </g>
    </svg>
  );
}
