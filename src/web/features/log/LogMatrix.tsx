/** The playground's log, in which entries can be selected, explained and opened in a menu. */

import { memo, useMemo, type JSX, type KeyboardEvent, type MouseEvent } from 'react';
import type { MemberView } from '#protocol/frame.ts';
import type { LogEntryRef } from '#web/features/log/drawing/LogDrawing.tsx';
import {
  LOG,
  cellAt,
  logScene,
  markedPeers,
  type LogRow,
} from '#web/features/log/drawing/log-scene.ts';
import { logX, stripColumns } from '#web/features/log/drawing/log-strip.ts';
import { ScrollingLog, useLogViewport } from '#web/features/log/ScrollingLog.tsx';
import { placeBelow } from '#web/shared/hooks/pointer-position.ts';
import { isMenuKey } from '#web/shared/menu/use-menu.ts';
import {
  useActions,
  useAppState,
  useLayout,
  useMessages,
} from '#web/shared/hooks/playground-context.ts';
import { useOlderCells, withOlderCells } from '#web/features/log/use-older-cells.ts';
import { EntryNotes } from '#web/features/log/drawing/EntryNotes.tsx';
import { useEntryNotes } from '#web/features/log/use-entry-notes.ts';
import { useMedia } from '#web/shared/hooks/use-media.ts';
import { UPRIGHT_PHONE } from '#web/shared/styles/breakpoints.ts';
import { illustrationOf } from '#web/store/navigation/illustration.ts';

const MIN_COLUMNS = 3;

/** Returns the entry that a DOM element represents. */
function entryOf(target: EventTarget | null): LogEntryRef | undefined {
  const text =
    target instanceof Element
      ? target.closest('[data-entry]')?.getAttribute('data-entry')
      : undefined;
  const [member, index, term] = text?.split(' ') ?? [];
  return member === undefined ? undefined : { member, index: Number(index), term: Number(term) };
}

/**
 * Returns the adjacent entry in an arrow key's direction. Without a starting entry, returns the
 * newest one in the first nonempty row.
 */
function neighbour(
  logs: readonly LogRow[],
  first: number,
  from: LogEntryRef | undefined,
  key: string,
): LogEntryRef | undefined {
  const rows = logs.filter(({ log }) => log.cells.some(({ index }) => index >= first));
  const at = rows.findIndex((row) => row.name === from?.member);
  const step = key === 'ArrowDown' ? 1 : key === 'ArrowUp' ? -1 : 0;
  const row = rows[Math.max(0, Math.min(rows.length - 1, at + step))];
  if (row === undefined) return undefined;
  const index =
    from === undefined
      ? Infinity
      : from.index + (key === 'ArrowRight' ? 1 : key === 'ArrowLeft' ? -1 : 0);
  const cell = cellAt(row, Math.max(first, index)) ?? row.log.cells.at(-1);
  return cell === undefined ? undefined : { member: row.name, index: cell.index, term: cell.term };
}

interface MatrixProps {
  readonly members: readonly MemberView[];
  readonly leader: string | undefined;
  readonly detailed: boolean;
}

export const LogMatrix = memo(function LogMatrix({
  members: plain,
  leader,
  detailed,
}: MatrixProps): JSX.Element {
  const members = useEntryNotes(plain);
  const messages = useMessages();
  const { hasAudience } = useLayout();
  const { select, explain, openMenu, point } = useActions();
  const wantsSquares = useAppState(
    (state) => state.hasSquares || illustrationOf(state)?.picture.details.includes('squares'),
  );
  // On a phone or a projector, whole labels matter more than another entry.
  const minColumns = useMedia(UPRIGHT_PHONE) || hasAudience ? 0 : MIN_COLUMNS;
  const [box, viewport] = useLogViewport(members, { wantsSquares, minColumns });
  const { strip, window } = viewport;
  const older = useOlderCells(members, window);
  const rows = useMemo(
    () => members.map((member) => withOlderCells(member, older.get(member.name))),
    [members, older],
  );
  const scene = logScene(rows, stripColumns(strip, window), strip.row);
  const hintX = logX(strip.first, strip);
  const leading = rows.find(({ name }) => name === leader);
  const chosen = useAppState((state) =>
    state.selected?.type === 'entry' ? state.selected : undefined,
  );
  const lit = useAppState((state) => state.related.entries);
  const onKeyDown = (event: KeyboardEvent<HTMLDivElement>): void => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (chosen !== undefined && isMenuKey(event)) {
      const { x, y } = placeBelow(event.currentTarget);
      openMenu(chosen, x, y);
    } else if (chosen !== undefined && event.key === 'Enter') explain(chosen);
    else if (event.key.startsWith('Arrow')) {
      const next = neighbour(rows, strip.first, chosen, event.key);
      if (next === undefined) return;
      select({ type: 'entry', ...next });
    } else return;
    event.preventDefault();
    event.stopPropagation();
  };
  const onEntry = (event: MouseEvent, act: (entry: LogEntryRef) => void): void => {
    const entry = entryOf(event.target);
    if (entry === undefined) return;
    event.preventDefault();
    act(entry);
  };
  return (
    <ScrollingLog
      {...{ box, viewport, scene, messages, lit }}
      leader={leading}
      // A presentation has no legend that could explain the marks.
      peers={hasAudience && !detailed ? [] : markedPeers(leading, detailed)}
      selected={chosen}
      focus={chosen?.index}
      handlers={{
        onKeyDown,
        onClick: (event) => onEntry(event, (entry) => select({ type: 'entry', ...entry })),
        onContextMenu: (event) =>
          onEntry(event, (entry) =>
            openMenu({ type: 'entry', ...entry }, event.clientX, event.clientY),
          ),
        onPointerOver: (event) => {
          const entry = entryOf(event.target);
          point(entry && { type: 'entry', ...entry });
        },
        onPointerLeave: () => point(undefined),
      }}
    >
      <EntryNotes scene={scene} left={viewport.left} width={viewport.width} />
      {strip.last < strip.first && leader !== undefined && (
        <foreignObject
          x={hintX}
          y={LOG.header}
          width={Math.max(0, viewport.width - hintX - 1)}
          height={scene.height - LOG.header}
        >
          <p className="log-hint">{messages.log.empty}</p>
        </foreignObject>
      )}
    </ScrollingLog>
  );
});
