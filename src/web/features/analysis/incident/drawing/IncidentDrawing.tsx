/**
 * Draws an incident as SVG, with one lane per member and terms above. Inferred events are dashed.
 */

import type { JSX } from 'react';
import type { EventKind } from '#analysis/incident/incident.ts';
import { formatLogClock } from '#analysis/logs/time.ts';
import type { englishIncident } from '#i18n/en/incident.ts';
import { formatShortDuration } from '#i18n/measure.ts';
import {
  INCIDENT,
  type IncidentLane,
  type IncidentMark,
  type IncidentScene,
  type IncidentSpan,
} from '#web/features/analysis/incident/drawing/incident-scene.ts';
import { termClass } from '#web/shared/drawing/term-color.ts';

type Words = typeof englishIncident;

/** Event icons, which fit within 10 px around their position. */
const SIGNS: Readonly<Record<EventKind, string>> = {
  leader: '',
  start: 'M-3 -4.5L4.5 0L-3 4.5Z',
  kill: 'M-4 -4L4 4M-4 4L4 -4',
  stop: 'M-3.5 -3.5H3.5V3.5H-3.5Z',
  cut: 'M-5 0H-2M2 0H5M-1.5 -5L-1.5 5M1.5 -5L1.5 5',
  heal: 'M-5 0H5M-2 -3L-5 0L-2 3M2 -3L5 0L2 3',
  freeze: 'M-2 -4V4M2 -4V4',
  silent: 'M-4.5 0H-3M-0.75 0H0.75M3 0H4.5',
  thaw: 'M-3 -4.5L4.5 0L-3 4.5Z',
  'member-add': 'M-4.5 0H4.5M0 -4.5V4.5',
  'member-remove': 'M-4.5 0H4.5',
  'member-promote': 'M0 4.5V-4M-3.5 -0.5L0 -4.5L3.5 -0.5',
  alarm: 'M0 -4.5V1.5M0 4V4.8',
  'disk-slow': 'M-4 -4.5H4L-4 4.5H4Z',
};

const BAD: readonly EventKind[] = ['kill', 'cut', 'freeze', 'silent', 'alarm', 'disk-slow'];

/** Half the height of a span, in pixels. */
const HALF: Readonly<Record<IncidentSpan['role'], number>> = {
  leader: 10,
  follower: 3.5,
  candidate: 6,
  'pre-candidate': 6,
  cut: 6,
  frozen: 6,
  silent: 6,
  down: 0,
};
/** Roles for which the term is not shown. */
const BROKEN: readonly IncidentSpan['role'][] = ['down', 'cut', 'frozen', 'silent'];
/** Estimates text width in pixels. A Chinese character is about as wide as two letters. */
const widthOf = (text: string): number =>
  [...text].reduce((sum, letter) => sum + (letter > '\u2e80' ? 12.5 : 7.2), 10);

function Span({
  span,
  messages,
}: {
  readonly span: IncidentSpan;
  readonly messages: Words;
}): JSX.Element {
  const { x, width, role, term, isSuggested } = span;
  const half = HALF[role];
  const short = messages.page.spans[role];
  const text = BROKEN.includes(role) ? short : messages.page.withTerm(short, term);
  const shown = role === 'follower' ? undefined : [text, short].find((one) => widthOf(one) < width);
  return (
    <g
      className={`incident-span incident-${role}${isSuggested ? ' incident-doubt' : ''} ${termClass(term)}`}
    >
      {role === 'down' ? (
        <path d={`M${x} 0h${width}`} />
      ) : (
        <rect x={x} y={-half} width={width} height={2 * half} rx={2} />
      )}
      {shown !== undefined && (
        <text x={x + 6} y={role === 'leader' ? 4.5 : role === 'down' ? -6 : 4}>
          {shown}
        </text>
      )}
      <title>{text}</title>
    </g>
  );
}

/** Formats the length of an idle gap, which may be many hours. */
const lengthText = (millis: number): string =>
  millis > 7_200_000
    ? `${Number((millis / 3_600_000).toFixed(1))} h`
    : millis > 120_000
      ? `${Math.round(millis / 60_000)} min`
      : formatShortDuration(millis * 1000);

interface MarkProps {
  readonly mark: IncidentMark;
  readonly title: string;
  readonly onChoose: (event: number) => void;
}

function Mark({ mark, title, onChoose }: MarkProps): JSX.Element {
  const { x, what, isSuggested, event } = mark;
  return (
    <g
      className={`incident-mark${BAD.includes(what) ? ' incident-bad' : ''}${isSuggested ? ' incident-doubt' : ''}`}
      transform={`translate(${x} 17)`}
      onClick={() => onChoose(event)}
    >
      <circle r={8} />
      <path d={SIGNS[what]} />
      <title>{title}</title>
    </g>
  );
}

/** Names the kinds of markers that occur in the scene. */
export function IncidentLegend({
  scene,
  messages,
}: Pick<LaneProps, 'scene' | 'messages'>): JSX.Element {
  const kinds = new Set(scene.lanes.flatMap(({ marks }) => marks.map(({ what }) => what)));
  return (
    <ul className="quiet incident-legend">
      {[...kinds]
        .filter((kind) => kind !== 'leader')
        .map((kind) => (
          <li key={kind}>
            <svg width={18} height={18} viewBox="-9 -9 18 18" aria-hidden>
              <g className={BAD.includes(kind) ? 'incident-mark incident-bad' : 'incident-mark'}>
                <circle r={8} />
                <path d={SIGNS[kind]} />
              </g>
            </svg>
            {messages.page.markers[kind]}
          </li>
        ))}
    </ul>
  );
}

interface LaneProps {
  readonly lane: IncidentLane;
  readonly scene: IncidentScene;
  readonly messages: Words;
  readonly titleOf: (event: number) => string;
  readonly onChoose: (event: number) => void;
}

function Lane({ lane, scene, messages, titleOf, onChoose }: LaneProps): JSX.Element {
  return (
    <g transform={`translate(0 ${lane.y - 6})`}>
      <path className="incident-line" d={`M${scene.left} 0H${scene.width - INCIDENT.right}`} />
      {lane.spans.map((span) => (
        <Span key={`${span.x}.${span.role}.${span.term}`} span={span} messages={messages} />
      ))}
      {lane.slow.map(({ x, width, isSuggested }) => (
        <path
          key={x}
          className={isSuggested ? 'incident-slow incident-doubt' : 'incident-slow'}
          d={`M${x} 17h${width}`}
        />
      ))}
      {lane.ranges.map(({ x, width, event }) => (
        <path key={event} className="incident-range" d={`M${x} 14v6m0 -3h${width}m0 -3v6`} />
      ))}
      {lane.marks.map((mark) => (
        <Mark key={mark.event} mark={mark} title={titleOf(mark.event)} onChoose={onChoose} />
      ))}
    </g>
  );
}

export interface IncidentDrawingProps {
  readonly scene: IncidentScene;
  readonly messages: Words;
  /** Describes the event at an index. */
  readonly titleOf: (event: number) => string;
  readonly onChoose: (event: number) => void;
}

export function IncidentDrawing({
  scene,
  messages,
  titleOf,
  onChoose,
}: IncidentDrawingProps): JSX.Element {
  const { width, height, left, terms, lanes, gaps, ticks, chosen } = scene;
  const bottom = height - INCIDENT.ticks;
  return (
    <svg
      className="incident-drawing"
      width={width}
      height={height}
      role="img"
      aria-label={messages.page.drawing}
    >
      {terms.map(({ term, leader, x, width: wide }) => {
        const text = [
          messages.page.leads(term, leader),
          messages.page.term(term),
          String(term),
        ].find((one) => widthOf(one) < wide);
        return (
          <g key={term} className={`term-band ${termClass(term)}`}>
            <rect x={x} y={0} width={Math.max(0, wide)} height={bottom} />
            {text !== undefined && (
              <text x={x + 5} y={15}>
                {text}
              </text>
            )}
          </g>
        );
      })}
      {gaps.map((gap) => (
        <g key={gap.x} className="quiet-gap">
          <rect x={gap.x} y={INCIDENT.terms} width={gap.width} height={bottom - INCIDENT.terms} />
          <text x={gap.x + gap.width / 2} y={bottom - 5}>
            {lengthText(gap.length)}
          </text>
        </g>
      ))}
      {chosen !== undefined && (
        <path className="incident-chosen" d={`M${chosen} ${INCIDENT.terms}V${bottom}`} />
      )}
      {lanes.map((lane) => (
        <Lane
          key={lane.member}
          lane={lane}
          scene={scene}
          messages={messages}
          titleOf={titleOf}
          onChoose={onChoose}
        />
      ))}
      {ticks.map(({ x, at }) => (
        <g key={x} className="timeline-tick" transform={`translate(${x} ${bottom})`}>
          <path d="M0 0V5" />
          <text y={18} x={Math.max(0, left + 24 - x)}>
            {formatLogClock(at)}
          </text>
        </g>
      ))}
    </svg>
  );
}
