/** Draws the log matrix as SVG, exposed to assistive technology as a table. */

import { memo, type JSX } from 'react';
import type { RelatedEntry, RelatedSide } from '#protocol/explain/why.ts';
import type { LocaleMessages } from '#i18n/en/page.ts';
import {
  LOG,
  labelRoom,
  type LogCellShape,
  type LogRowShape,
  type LogScene,
} from '#web/features/log/drawing/log-scene.ts';
import type { RemovedCell } from '#web/features/log/drawing/removed-cells.ts';
import { termClass } from '#web/shared/drawing/term-color.ts';
import '#web/features/log/drawing/log-drawing.css';

/** Returns the baseline that centers text in a row. */
const baseline = (height: number): number => height / 2 + 4.3;

/**
 * Truncates a label to `most` characters. For paths it keeps the last segment, since adjacent
 * keys usually share a prefix.
 */
export function shortLabel(label: string, most: number): string {
  if (label.length <= most) return label;
  const [key = ''] = label.split('=');
  const slash = key.includes(' ') ? -1 : key.lastIndexOf('/', key.length - 2);
  const text = slash > 0 ? `…${label.slice(slash)}` : label;
  if (text.length <= most) return text;
  // Drop the leading ellipsis before truncating the last segment.
  const isWhole = slash <= 0 || key.length - slash + 2 <= most;
  return `${(isWhole ? text : label.slice(slash + 1)).slice(0, most - 1)}…`;
}

/** Returns a cell's accessible description. */
function cellText(shape: Omit<LogCellShape, 'x'>, messages: LocaleMessages): string {
  const { cell } = shape;
  const what = cell.kind === 'empty' ? messages.log.emptyEntryName : cell.label;
  const state = cell.applied
    ? messages.clauses([messages.log.committed, messages.log.applied])
    : cell.committed
      ? messages.log.committed
      : messages.log.uncommitted;
  const extra = [
    ...(cell.stable ? [] : [messages.log.unstable]),
    ...(shape.match ? [messages.log.match] : []),
    ...(shape.conflict ? [messages.log.conflict] : []),
  ];
  return messages.clauses([messages.log.cell(cell.index, cell.term, what), state, ...extra]);
}

/** Returns the glossary term for an internal entry that no client requested. */
const wordOf = ({ kind, label }: LogCellShape['cell']): 'empty' | 'publish' | undefined =>
  kind === 'empty' ? 'empty' : label.startsWith('publish ') ? 'publish' : undefined;

/** Identifies an entry in a member's log. */
export interface LogEntryRef {
  readonly member: string;
  readonly index: number;
  readonly term: number;
}

interface CellProps extends LogCellShape {
  /** In pixels. */
  readonly width: number;
  readonly height: number;
  readonly detailed: boolean;
  readonly member: string;
  readonly messages: LocaleMessages;
  readonly selected: boolean;
  readonly lit: RelatedSide | undefined;
}

const Cell = memo(function Cell(props: CellProps): JSX.Element {
  const { cell, x, match, conflict, width, height, member, messages, selected, lit } = props;
  const text = cellText(props, messages);
  const word = wordOf(cell);
  const isChecked = props.detailed && cell.applied;
  const room = labelRoom(width, cell.term) - (isChecked ? 2 : 0);
  return (
    <g
      role="cell"
      aria-label={text}
      data-entry={`${member} ${cell.index} ${cell.term}`}
      data-word={word}
      className={`cell ${termClass(cell.term)} ${cell.committed ? 'cell-committed' : 'cell-open'}${cell.stable ? '' : ' cell-unstable'}${selected ? ' cell-selected' : lit === undefined ? '' : ` cell-${lit}`}`}
      transform={`translate(${x} 0)`}
    >
      <title>{text}</title>
      <rect x={0.75} y={0.75} width={width - 1.5} height={height - 1.5} rx={4} />
      <text className="cell-label" x={7} y={baseline(height)}>
        <tspan className="cell-term">{`t${cell.term} `}</tspan>
        {word === undefined ? (
          shortLabel(cell.label, room)
        ) : (
          <tspan className="cell-word">
            {word === 'empty'
              ? messages.log.emptyEntry
              : cell.label.length > room
                ? word
                : cell.label}
          </tspan>
        )}
      </text>
      {isChecked && <path className="cell-applied" d={`M${width - 18} ${height / 2}l3 3l5 -6`} />}
      {lit !== undefined && !selected && (
        <path className="cell-lit" aria-hidden d={`M4 ${height - 3.5}H${width - 4}`} />
      )}
      {conflict && <path className="cell-conflict" d={`M${width - 13} 1.5H${width - 1.5}V13Z`} />}
      {match && <circle className="cell-match" cx={width - 3.5} cy={height / 2} r={3.5} />}
    </g>
  );
});

interface RowProps {
  readonly row: LogRowShape;
  readonly scene: LogScene;
  readonly messages: LocaleMessages;
  readonly selected: LogEntryRef | undefined;
  /** Entries in this row that are causes or effects of the hovered or selected item. */
  readonly lit: readonly RelatedEntry[];
  /** Left edge of the viewport in pixels, used to keep a long block's label visible. */
  readonly left: number;
}

/** Width that a block's label needs, in pixels. */
const BLOCK_WORDS = 100;

function Row({ row, scene, messages, selected, lit, left }: RowProps): JSX.Element {
  const height = scene.row;
  const { block, next, member, unknown } = row;
  const blockX =
    block === undefined
      ? 0
      : Math.min(
          Math.max(block.width / 2, left + BLOCK_WORDS),
          Math.max(block.width / 2, block.width - BLOCK_WORDS),
        );
  return (
    <g
      role="row"
      aria-label={member.name}
      transform={`translate(0 ${row.y})`}
      className={member.life === 'up' ? 'log-row' : 'log-row log-row-down'}
    >
      {block !== undefined && (
        <g
          role="cell"
          className={
            block.kind === 'bootstrap' && member.commit < block.to ? 'block block-open' : 'block'
          }
          data-word={block.kind === 'bootstrap' ? 'bootstrap' : 'snapshot'}
          aria-label={messages.log.block(
            block.kind === 'bootstrap' ? messages.log.bootstrap : messages.log.compacted,
            block.from,
            block.to,
          )}
        >
          <rect x={0.75} y={0.75} width={block.width - 1.5} height={height - 1.5} rx={4} />
          <text x={block.width > 2 * LOG.block ? blockX : block.width / 2} y={baseline(height)}>
            {block.kind === 'bootstrap' ? messages.log.bootstrap : messages.log.compacted}
            {block.to !== scene.blockTo || block.kind === 'compacted' ? ` ≤ ${block.to}` : ''}
          </text>
        </g>
      )}
      {row.cells.map((shape) => (
        <Cell
          key={`${shape.cell.index}.${shape.cell.term}`}
          {...shape}
          width={scene.cell}
          height={height}
          detailed={scene.detailed}
          member={member.name}
          messages={messages}
          selected={selected?.index === shape.cell.index && selected.term === shape.cell.term}
          lit={
            lit.find(({ index, term }) => index === shape.cell.index && term === shape.cell.term)
              ?.side
          }
        />
      ))}
      {unknown !== undefined && (
        <rect
          className="cell-unknown"
          aria-hidden
          x={unknown.x}
          y={4}
          width={unknown.width}
          height={height - 8}
          rx={4}
        />
      )}
      {next !== undefined && (
        <path className="cell-next" aria-hidden d={`M${next.x} ${height / 2 - 5}l7 5l-7 5Z`} />
      )}
      {block === undefined && row.cells.length === 0 && (
        <g role="cell" aria-label={messages.member.none} />
      )}
    </g>
  );
}

interface LogDrawingProps {
  readonly scene: LogScene;
  readonly messages: LocaleMessages;
  /** Removed cells that are animating out. */
  readonly fallen: readonly RemovedCell[];
  /** Called when a removed cell's animation ends. */
  readonly onFallen: (key: string) => void;
  readonly selected?: LogEntryRef | undefined;
  /** Causes and effects of the hovered or selected item. */
  readonly lit?: readonly RelatedEntry[];
  /** The horizontal range to render, in pixels. Defaults to the whole matrix. */
  readonly part?: { readonly left: number; readonly width: number };
}

const NOTHING_LIT: readonly RelatedEntry[] = [];

/** Draws the matrix without the member names, which stay fixed beside it. */
export function LogDrawing({
  scene,
  messages,
  fallen,
  onFallen,
  selected,
  lit = NOTHING_LIT,
  part,
}: LogDrawingProps): JSX.Element {
  const { left, width } = part ?? { left: 0, width: scene.width };
  return (
    <svg
      className="log-drawing"
      width={width}
      height={scene.height}
      viewBox={`${left} 0 ${width} ${scene.height}`}
      role="table"
      aria-label={messages.log.title}
    >
      <g className="log-header" aria-hidden>
        {scene.blockTo > 0 && (
          <text x={LOG.block / 2} y={11}>
            1–{scene.blockTo}
          </text>
        )}
        {scene.columns.map((column) => (
          <text key={column.index} x={column.x + scene.cell / 2} y={11}>
            {column.index}
          </text>
        ))}
      </g>
      {scene.rows.map((row) => (
        <Row
          key={row.member.name}
          row={row}
          scene={scene}
          messages={messages}
          left={left}
          selected={selected?.member === row.member.name ? selected : undefined}
          lit={lit.length === 0 ? lit : lit.filter(({ member }) => member === row.member.name)}
        />
      ))}
      {fallen.map((each) => (
        <g
          key={each.key}
          aria-hidden
          className={`cell-fallen ${termClass(each.cell.term)}`}
          transform={`translate(${each.x} ${each.y})`}
        >
          <g
            className="cell-falling"
            onAnimationEnd={() => {
              onFallen(each.key);
            }}
          >
            <rect x={0.75} y={0.75} width={scene.cell - 1.5} height={scene.row - 1.5} rx={4} />
            <text className="cell-label" x={7} y={baseline(scene.row)}>
              {`t${each.cell.term} ${shortLabel(each.cell.label, labelRoom(scene.cell, each.cell.term))}`}
            </text>
            <path d={`M6 ${scene.row / 2}H${scene.cell - 6}`} />
          </g>
        </g>
      ))}
    </svg>
  );
}
