/** Draws the members' logs as an SVG group, exposed to assistive technology as a table. */

import { memo, type JSX } from 'react';
import { isDown } from '#base/process-status.ts';
import type { RelatedEntry, RelatedSide } from '#protocol/explain/why.ts';
import type { EntryView, PeerProgress } from '#protocol/frame.ts';
import { isSameEntry } from '#protocol/same-entry.ts';
import type { LocaleMessages } from '#i18n/en/page.ts';
import {
  LOG,
  cellAt,
  type DrawnCell,
  type LogRow,
  type LogRowShape,
  type LogScene,
  type RowPart,
} from '#web/features/log/drawing/log-scene.ts';
import {
  ConflictMark,
  MatchMark,
  NextMark,
  RelatedMark,
} from '#web/features/log/drawing/EntryMarks.tsx';
import { entryLabel, textColumns, type ChipContent } from '#web/shared/drawing/entry-chip.ts';
import { EntryChip } from '#web/shared/drawing/EntryChip.tsx';
import '#web/features/log/drawing/log-drawing.css';

/** Identifies an entry in a member's log. */
export interface LogEntryRef {
  readonly member: string;
  readonly index: number;
  readonly term: number;
}

export interface LogDrawingProps {
  readonly scene: LogScene;
  readonly messages: LocaleMessages;
  /** Chooses the term and label that an entry shows. By default, it shows both in full. */
  readonly contentOf?: ((cell: EntryView) => ChipContent) | undefined;
  /** Entries that conflict with this log are flagged, because they will be overwritten (§5.3). */
  readonly leader?: LogRow | undefined;
  /** The followers whose match and next indexes are marked. */
  readonly peers?: readonly PeerProgress[];
  readonly selected?: LogEntryRef | undefined;
  /** Causes and effects of the hovered or selected item. */
  readonly lit?: readonly RelatedEntry[];
  readonly isDimmed?: (member: string, index: number) => boolean;
  /** The left edge of the view in px, which keeps labels visible. */
  readonly left?: number;
}

/** Estimates the width of small text in px. */
export const noteWidth = (text: string): number => textColumns(text) * 6.6;

interface CellProps extends ChipContent {
  readonly cell: DrawnCell;
  readonly x: number;
  readonly width: number;
  readonly height: number;
  readonly member: string;
  readonly messages: LocaleMessages;
  readonly match: boolean;
  readonly conflict: boolean;
  readonly emphasis: RelatedSide | 'selected' | 'dimmed' | undefined;
}

const entryName = ({ index, term, kind, label }: EntryView, { log }: LocaleMessages): string =>
  log.cell(index, term, kind === 'empty' ? log.emptyEntryName : label);

/** Returns the glossary term for an internal entry that no client requested. */
const wordOf = ({ kind, label }: EntryView): 'empty' | 'publish' | undefined =>
  kind === 'empty' ? 'empty' : label.startsWith('publish ') ? 'publish' : undefined;

const Cell = memo(function Cell(props: CellProps): JSX.Element {
  const { cell, x, term, label, match, conflict, width, height, messages, emphasis } = props;
  const state =
    cell.committed === undefined ? undefined : cell.committed ? 'committed' : 'uncommitted';
  const facts = [
    state,
    cell.applied && 'applied',
    cell.stable === false && 'unstable',
    match && 'match',
    conflict && 'conflict',
  ] as const;
  const text = messages.clauses([
    entryName(cell, messages),
    ...facts.flatMap((fact) => (fact ? messages.log[fact] : [])),
  ]);
  return (
    <g
      role="cell"
      aria-label={text}
      data-entry={`${props.member} ${cell.index} ${cell.term}`}
      data-word={wordOf(cell)}
      className={`cell${cell.stable === false ? ' cell-unstable' : ''}${emphasis ? ` cell-${emphasis}` : ''}`}
      transform={`translate(${x} 0)`}
    >
      <title>{text}</title>
      <EntryChip {...{ width, height, term, label, state }} />
      {(emphasis === 'cause' || emphasis === 'effect') && <RelatedMark {...{ width, height }} />}
      {conflict && label && <ConflictMark right={width} />}
      {match && <MatchMark x={width - 2} y={height / 2} />}
    </g>
  );
});

interface RowProps extends LogDrawingProps {
  readonly row: LogRowShape;
}

/** A wider block has its label near the left edge of the view, in px. */
const BLOCK_WORDS = 200;

/** Draws a range of entries as one block. */
function Block(props: RowProps & { readonly part: RowPart }): JSX.Element {
  const { part, scene, left = 0 } = props;
  const { type, from, x, width } = part;
  const { log } = props.messages;
  const { lastIndex, commit } = props.row.member;
  const to = Math.min(part.to, lastIndex);
  const name = type === 'bootstrap' || type === 'compacted' ? log[type] : '…';
  const isPartial = to < part.to;
  const texts = [
    ...(isPartial || type === 'compacted' ? [`${name} ≤ ${to}`] : []),
    isPartial ? `≤ ${to}` : name,
  ];
  const half = Math.min(width, BLOCK_WORDS) / 2;
  return (
    <g
      role="cell"
      className={type === 'bootstrap' && commit < to ? 'block block-open' : 'block'}
      data-word={type === 'compacted' ? 'snapshot' : type === 'bootstrap' ? type : undefined}
      aria-label={log.block(name, from, to)}
    >
      <rect x={x + 0.75} y={0.75} width={width - 1.5} height={scene.row - 1.5} rx={5} />
      <text x={x + Math.min(Math.max(0, left) + half, width - half)} y={scene.row / 2 + 4}>
        {texts.find((text) => noteWidth(text) <= width) ?? '…'}
      </text>
    </g>
  );
}

const contentIn = ({ contentOf, messages }: LogDrawingProps, cell: EntryView): ChipContent =>
  contentOf?.(cell) ?? { term: cell.term, label: entryLabel(cell, messages.log) };

function StruckEntries(props: RowProps): JSX.Element | undefined {
  const { row, scene, messages, left = 0 } = props;
  const [first, last] = [row.struck[0], row.struck.at(-1)];
  if (first === undefined || last === undefined) return undefined;
  const word = messages.log.overwritten;
  const isBefore = first.x - left >= noteWidth(word);
  const after = last.x + last.width + 5;
  const isAfter = scene.columns.some(({ x, width }) => x + width >= after + noteWidth(word));
  return (
    <g className="log-struck" transform={`translate(0 ${scene.pitch})`}>
      {row.struck.map(({ cell, x, width }) => (
        <g
          key={cell.index}
          role="cell"
          aria-label={messages.clauses([word, entryName(cell, messages)])}
        >
          <EntryChip
            {...contentIn(props, cell)}
            {...{ x, width }}
            height={scene.row}
            state="struck"
          />
        </g>
      ))}
      <text
        aria-hidden
        x={isBefore ? first.x - 5 : after}
        y={scene.row / 2 + 4}
        textAnchor={isBefore ? 'end' : 'start'}
      >
        {(isBefore || isAfter) && word}
      </text>
    </g>
  );
}

function Row(props: RowProps): JSX.Element {
  const { row, scene, messages, leader, selected, lit, isDimmed } = props;
  const { name, isUnknown, lastIndex } = row.member;
  const absence = lastIndex > 0 ? messages.log.endsAt(lastIndex) : messages.member.none;
  const height = scene.row;
  const peer = props.peers?.find((each) => each.name === name);
  const beforeNext = scene.columns.find(({ to }) => to + 1 === peer?.next);
  const nextX = peer?.next === 1 ? 0 : beforeNext && beforeNext.x + beforeNext.width + LOG.gap / 2;
  return (
    <g role="row" aria-label={name} transform={`translate(0 ${row.y})`}>
      {row.parts.map((part) => {
        const { from, x, width } = part;
        if (part.type === 'missing')
          return <rect key={from} className="log-slot" {...{ x, width, height }} rx={5} />;
        if (part.type !== 'entry') return <Block key={from} {...props} part={part} />;
        const { cell } = part;
        const isThis = (entry: LogEntryRef | undefined): boolean =>
          entry?.member === name && entry.index === from && entry.term === cell.term;
        const side = isDimmed?.(name, from) ? 'dimmed' : lit?.find(isThis)?.side;
        return (
          <Cell
            key={`${from}.${cell.term}`}
            {...contentIn(props, cell)}
            {...{ cell, x, width, height, messages }}
            member={name}
            match={peer?.match === from}
            conflict={!isSameEntry((leader && cellAt(leader, from)) ?? cell, cell)}
            emphasis={isThis(selected) ? 'selected' : side}
          />
        );
      })}
      <StruckEntries {...props} />
      {nextX !== undefined && <NextMark x={nextX} y={height / 2} />}
      {row.parts.every(({ type }) => type === 'missing') && (
        <g role="cell" className="block" aria-label={isUnknown ? '?' : absence}>
          {isUnknown &&
            row.parts.map(({ from, x, width }) => (
              <text key={from} x={x + width / 2} y={height / 2 + 4}>
                ?
              </text>
            ))}
        </g>
      )}
    </g>
  );
}

export function LogDrawing(props: LogDrawingProps): JSX.Element {
  const { scene, messages } = props;
  return (
    <g role="table" aria-label={messages.log.title}>
      <g className="log-header" aria-hidden>
        {scene.columns.map(({ from, to, x, width }) => (
          <text key={from} x={x + width / 2} y={13}>
            {from === to ? from : `${from}–${to}`}
          </text>
        ))}
      </g>
      {scene.rows.map((row) => (
        <Row key={row.member.name} {...props} row={row} />
      ))}
    </g>
  );
}

/** Returns the width of {@link LogNames} in px. */
export const namesWidth = (rows: readonly LogRow[]): number =>
  Math.ceil(Math.max(3, ...rows.map(({ name }) => textColumns(name))) * 7.3) + 19;

/** Draws the names, with a crown for a leader. They stay in place when the entries scroll. */
export function LogNames({ scene, messages }: LogDrawingProps): JSX.Element {
  const x = namesWidth(scene.rows.map(({ member }) => member)) - 16;
  return (
    <g className="log-names" aria-hidden>
      <text y={13}>{messages.log.index}</text>
      {scene.rows.map(({ member, y }) => (
        <g
          key={member.name}
          className="log-name"
          data-down={isDown(member) || undefined}
          transform={`translate(0 ${y + scene.row / 2})`}
        >
          <text y={4.5}>{member.name}</text>
          {isDown(member) ? (
            <path d={`M${x + 2} -4l8 8m0 -8l-8 8`} />
          ) : (
            member.role === 'leader' && <path d={`M${x} 4v-8l3 3l3 -4l3 4l3 -3v8Z`} />
          )}
        </g>
      ))}
    </g>
  );
}
