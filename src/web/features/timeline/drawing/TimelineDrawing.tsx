/** Renders the timeline as SVG. */

import { memo, useId, type JSX } from 'react';
import { round } from '#web/shared/drawing/point.ts';
import type { LocaleMessages } from '#i18n/en/page.ts';
import { markName } from '#i18n/member-status.ts';
import { placeBandLabels } from '#web/features/timeline/drawing/band-label.ts';
import type { DecisionPointScene } from '#web/features/timeline/drawing/decision-point-scene.ts';
import type {
  TimelineHighlight,
  TimelineScene,
} from '#web/features/timeline/drawing/timeline-scene.ts';
import { termClass } from '#web/shared/drawing/term-color.ts';
import '#web/features/timeline/drawing/timeline-drawing.css';

/** Heights of the term band and of the whole drawing, which adds the axis, in px. */
const [BAND, HEIGHT] = [24, 40];
/** Baseline of the labels on the axis, in px. */
const AXIS_TEXT = HEIGHT - 3;
/** Top and bottom (px) of curves drawn over the bands, inset so that strokes are not clipped. */
export const TIMELINE_ROWS = [1, BAND - 1] as const;

/** Half the width of a command's diamond, in px. */
export const DIAMOND_RADIUS = 4;
const DIAMOND = 'M0,-4L4,0L0,4L-4,0Z';

/** Width needed for the label on discarded history, in px. */
const PAST_WORDS = 120;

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

interface LayerProps {
  readonly scene: TimelineScene;
  readonly messages: LocaleMessages;
  /** Outcome probability curves. */
  readonly decided?: DecisionPointScene | undefined;
}

/** Draws each term in its color, hatched while it has no leader. */
const Bands = memo(function Bands({ scene, messages, decided }: LayerProps): JSX.Element {
  const hatch = useId();
  const lines = (decided?.lines ?? []).map(({ points }) => points);
  return (
    <>
      <pattern
        id={hatch}
        width={8}
        height={8}
        patternUnits="userSpaceOnUse"
        patternTransform="rotate(45)"
      >
        <rect className="band-hatch" width={3} height={8} />
      </pattern>
      {scene.bands.map((band, at) => {
        const { term, x, width, leaderX, leaderEnd = x + width } = band;
        return (
          <g key={at} className={`band ${termClass(term)}`}>
            <rect className="band-waiting" x={x} width={width} height={BAND} />
            <rect fill={`url(#${hatch})`} x={x} width={width} height={BAND} />
            {leaderX !== undefined && (
              <rect
                className="band-led"
                x={leaderX}
                width={round(Math.max(0, leaderEnd - leaderX))}
                height={BAND}
              />
            )}
            {placeBandLabels(band, scene, messages, lines).map((label) => (
              <text key={label.x} x={label.x} y={label.y}>
                {label.text}
              </text>
            ))}
          </g>
        );
      })}
    </>
  );
});

export function Commands({ commands }: Pick<TimelineScene, 'commands'>): JSX.Element[] {
  return commands.map(({ x, label }) => (
    <path
      key={x}
      className="timeline-command"
      d={DIAMOND}
      transform={`translate(${x} ${BAND - 1})`}
    >
      <title>{label}</title>
    </path>
  ));
}

/** Draws the axis, the markers and everything else that lies over the bands. */
const Markers = memo(function Markers({ scene, messages, decided }: LayerProps): JSX.Element {
  const { forgotten, forgottenExplained } = messages.transport;
  const { since } = scene;
  return (
    <>
      {scene.ticks.map(({ x, label }) => (
        <text
          key={label}
          className="timeline-tick"
          x={x}
          y={AXIS_TEXT}
          textAnchor={x < 12 ? 'start' : 'middle'}
        >
          {label}
        </text>
      ))}
      {scene.marks.map(({ mark, x, labeled, minor }) => (
        <g
          key={`${mark.at}.${mark.kind}`}
          className={`timeline-mark mark-${mark.kind}`}
          transform={`translate(${x} 0)`}
        >
          <title>{`${markName(mark, messages)} ${mark.label}`}</title>
          <path d={`M0 0V${minor ? 4 : labeled ? AXIS_TEXT : BAND}`} />
          {labeled && (
            <text x={4} y={AXIS_TEXT}>
              {markName(mark, messages)}
            </text>
          )}
        </g>
      ))}
      {decided !== undefined && <OutcomeCurves scene={decided} />}
      <Commands commands={scene.commands} />
      {since !== undefined && (
        <g className="timeline-forgotten">
          <title>{forgottenExplained}</title>
          <rect width={since} height={BAND} />
          <path d={`M${since} 0V${BAND}`} />
          {since > PAST_WORDS && (
            <text x={since - 6} y={16} textAnchor="end">
              {forgotten}
            </text>
          )}
        </g>
      )}
    </>
  );
});

const Highlights = memo(function Highlights({
  lit,
}: {
  readonly lit: readonly TimelineHighlight[];
}): JSX.Element[] {
  return lit.map(({ x, side }) => (
    <path
      key={`${side}.${x}`}
      className={`timeline-lit timeline-${side}`}
      d={side === 'cause' ? `M${x} ${BAND - 4}l-4 7h8Z` : `M${x} ${BAND - 5}v8`}
    />
  ));
});

const NOTHING_LIT: readonly TimelineHighlight[] = [];

interface TimelineDrawingProps extends LayerProps {
  /** The displayed time and the end of the run, in µs. */
  readonly now: number;
  readonly head?: number;
  /** Causes and effects of the hovered or selected item. */
  readonly lit?: readonly TimelineHighlight[];
  /** False if the track and the playhead are painted on top. */
  readonly hasPlayhead?: boolean;
}

const PLAYHEAD_WIDTH = 3;

const xOf = ({ scale, width }: TimelineScene, at: number): number =>
  round(Math.min(width, scale(at)));

/** Returns the part of a drawing that the track and the playhead may cover. */
export const playheadArea = ({ width }: TimelineScene) => ({
  left: -2,
  top: -2,
  width: width + 4,
  height: BAND + 4,
});

interface HeadProps {
  readonly scene: TimelineScene;
  /** Virtual µs. */
  readonly at: number;
}

/** The bands are laid out ahead of time, so this covers the part that has not happened yet. */
export function Track({ scene, at }: HeadProps): JSX.Element {
  const end = xOf(scene, at);
  return <rect className="timeline-track" x={end} width={round(scene.width - end)} height={BAND} />;
}

export function Playhead({ scene, at }: HeadProps): JSX.Element {
  const x = round(scene.scale(at)) - PLAYHEAD_WIDTH / 2;
  return (
    <rect className="playhead" x={x} y={-2} width={PLAYHEAD_WIDTH} height={BAND + 4} rx={1.5} />
  );
}

export function TimelineDrawing({
  now,
  head = now,
  lit = NOTHING_LIT,
  hasPlayhead = true,
  ...layer
}: TimelineDrawingProps): JSX.Element {
  const { scene } = layer;
  const { transport } = layer.messages;
  const [playhead, end] = [round(scene.scale(now)), xOf(scene, head)];
  return (
    <svg
      className="timeline-drawing"
      width={scene.width}
      height={HEIGHT}
      role="img"
      aria-label={`${transport.timeline}: ${transport.now(now)}`}
    >
      <Bands {...layer} />
      {hasPlayhead && <Track scene={scene} at={head} />}
      <Markers {...layer} />
      {end > playhead && (
        <rect
          className="timeline-future"
          x={playhead}
          width={round(end - playhead)}
          height={BAND}
        />
      )}
      <Highlights lit={lit} />
      {hasPlayhead && <Playhead scene={scene} at={now} />}
    </svg>
  );
}
