/** A log that fits a box without scrolling, as one SVG. */

import type { JSX, ReactNode } from 'react';
import type { LocaleMessages } from '#i18n/en/page.ts';
import type { PeerProgress } from '#protocol/frame.ts';
import {
  LogDrawing,
  LogNames,
  namesWidth,
  noteWidth,
} from '#web/features/log/drawing/LogDrawing.tsx';
import { LogMarks, type LogMark } from '#web/features/log/drawing/LogMarks.tsx';
import {
  logRowHeight,
  logScene,
  type LogRange,
  type LogRow,
  type LogScene,
} from '#web/features/log/drawing/log-scene.ts';
import { logLayout } from '#web/features/log/fitted/log-layout.ts';

interface FittedLogProps {
  readonly rows: readonly LogRow[];
  /** The box in px. The drawing is smaller if its entries reach their largest size. */
  readonly width: number;
  readonly height: number;
  readonly messages: LocaleMessages;
  /** Whether entries show only their term, as in the figures of the Raft paper. */
  readonly isSquare?: boolean | undefined;
  readonly hasTerms?: boolean;
  /** Shows exactly these indexes, instead of the most important ones. */
  readonly range?: LogRange;
  readonly marks?: readonly LogMark[];
  /** Text to show after a member's entries, if there is room. */
  readonly notes?: ReadonlyMap<string, string>;
  /** The followers whose match and next indexes are labeled. */
  readonly peers?: readonly PeerProgress[] | undefined;
  /** Returns SVG to draw above the entries, in their coordinates. */
  readonly overlay?: (scene: LogScene) => ReactNode;
}

/** The height of the line with a follower's match and next indexes, in px. */
export const PROGRESS_HEIGHT = 20;
/** Room for outlines at the edges, and before a note, in px. */
const EDGE = 4;
const NOTE_GAP = 10;

interface ProgressProps extends Pick<FittedLogProps, 'messages'> {
  readonly scene: LogScene;
  readonly peer: PeerProgress;
}

/** The words point away from each other, because the two indexes are usually adjacent. */
function Progress({ scene, peer, messages }: ProgressProps): JSX.Element | undefined {
  const row = scene.rows.find(({ member }) => member.name === peer.name);
  if (row === undefined) return undefined;
  const first = scene.columns.find(({ to }) => to === (peer.match || peer.next));
  const start = first ? first.x + first.width / 2 - noteWidth(`${messages.log.match} ●`) : 0;
  // The labels stay next to their entries, unless overwritten ones are in the way.
  const isCovered = row.struck.some(({ x, width }) => x + width > start);
  return (
    <>
      {(['match', 'next'] as const).map((kind) => {
        const column = scene.columns.find(({ to }) => to === peer[kind]);
        const word = messages.log[kind];
        return (
          column && (
            <text
              key={kind}
              className="log-note"
              role="img"
              aria-label={`${peer.name} ${word} ${peer[kind]}`}
              x={column.x + column.width / 2 + (kind === 'match' ? 5 : -5)}
              y={row.y + scene.row + (isCovered ? scene.pitch : 0) + 12}
              textAnchor={kind === 'match' ? 'end' : 'start'}
            >
              {kind === 'match' ? `${word} ●` : `▲ ${word}`}
            </text>
          )
        );
      })}
    </>
  );
}

export function FittedLog(props: FittedLogProps): JSX.Element {
  const { rows, messages, isSquare = false, hasTerms = true, marks = [], notes, peers } = props;
  const left = EDGE + namesWidth(rows);
  // The label of a next index extends past a narrow last column.
  const right = peers === undefined ? EDGE : 30;
  const footer = peers === undefined ? 0 : PROGRESS_HEIGHT;
  const notesWidth = Math.max(
    0,
    ...[...(notes?.values() ?? [])].map((note) => noteWidth(note) + NOTE_GAP),
  );
  const marked = marks.flatMap(({ index }) => index ?? []);
  const tracked = peers?.flatMap(({ match, next }) => [match, next]) ?? [];
  const { columns, row, hasNotes, contentOf } = logLayout(rows, {
    width: props.width - left - right + EDGE,
    row: logRowHeight(rows, props.height - rows.length * footer, Infinity),
    pinned: [...marked, ...tracked].filter((index) => index > 0),
    hasTerms: hasTerms || isSquare,
    range: props.range,
    words: messages.log,
    notesWidth,
    isSquare,
  });
  const scene = logScene(rows, columns, row, footer);
  const end = Math.max(0, ...columns.map(({ x, width }) => x + width));
  const width = Math.floor(left + end + (hasNotes ? notesWidth : 0) + right);
  // Color is most of a square's content, so a marked column does not dim the other squares.
  const isDimmed = (name: string, at: number): boolean =>
    marks.some(({ member, index }) => index !== undefined && (!isSquare || member !== undefined)) &&
    !marks.some(({ member = name, index = at }) => member === name && index === at);
  return (
    <svg
      className="log-drawing"
      role="none"
      width={width}
      height={scene.height}
      viewBox={`${-left} 0 ${width} ${scene.height}`}
    >
      <LogMarks scene={scene} marks={marks} rowSpan={{ x: 2 - left, width: width - 4 }} />
      <g transform={`translate(${EDGE - left} 0)`}>
        <LogNames scene={scene} messages={messages} />
      </g>
      <LogDrawing {...{ scene, messages, contentOf, isDimmed }} left={-left} />
      {hasNotes &&
        scene.rows.map(({ member: { name }, y }) => {
          const note = notes?.get(name);
          return (
            note && (
              <text
                key={name}
                className="log-note"
                role="img"
                aria-label={messages.clauses([name, note])}
                x={end + NOTE_GAP}
                y={y + row / 2 + 4}
              >
                {note}
              </text>
            )
          );
        })}
      {peers &&
        scene.rows
          .slice(1)
          .map(({ member, y }) => (
            <path
              key={member.name}
              className="log-rule"
              d={`M${EDGE - left} ${y - 5.5}H${end + right}`}
            />
          ))}
      {peers?.map((peer) => (
        <Progress key={peer.name} {...{ scene, peer, messages }} />
      ))}
      {props.overlay?.(scene)}
    </svg>
  );
}
