/**
 * The scrolling log matrix. It follows the newest entry unless the user has scrolled back, and
 * renders only the visible part of a long log.
 */

import {
  memo,
  useCallback,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
  type JSX,
  type KeyboardEvent,
  type MouseEvent,
  type UIEvent,
} from 'react';
import type { MemberView } from '#protocol/frame.ts';
import {
  REMOVED_CELLS_MAX,
  findRemovedCells,
  type RemovedCell,
} from '#web/features/log/drawing/removed-cells.ts';
import { LogDrawing, type LogEntryRef } from '#web/features/log/drawing/LogDrawing.tsx';
import {
  LOG,
  logRange,
  logScene,
  logWidth,
  logWindow,
  logX,
  type LogScene,
} from '#web/features/log/drawing/log-scene.ts';
import { placeBelow } from '#web/shared/hooks/pointer-position.ts';
import { isMenuKey } from '#web/shared/menu/use-menu.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useOlderCells } from '#web/features/log/use-older-cells.ts';

const Drawing = memo(LogDrawing);

/**
 * The rendered window moves in steps of this many pixels, so that scrolling rarely triggers a
 * render.
 */
const STEP = 2 * (LOG.cell + LOG.gap);

/**
 * Tracks the cells removed since the previous scene until their animation ends.
 * @param isRewound Whether the past is shown, in which case missing entries were not removed.
 */
function useRemovedCells(
  scene: LogScene,
  isRewound: boolean,
): readonly [readonly RemovedCell[], (key: string) => void] {
  const [seen, setSeen] = useState({ scene, isRewound });
  const [fallen, setFallen] = useState<readonly RemovedCell[]>([]);
  if (scene !== seen.scene) {
    setSeen({ scene, isRewound });
    const same = scene.columns[0]?.index === seen.scene.columns[0]?.index;
    const fresh = isRewound || seen.isRewound || !same ? [] : findRemovedCells(seen.scene, scene);
    if (fresh.length > 0)
      setFallen(
        [
          ...fallen.filter((each) => !fresh.some((other) => other.key === each.key)),
          ...fresh,
        ].slice(-REMOVED_CELLS_MAX),
      );
  }
  const forget = useCallback((key: string): void => {
    setFallen((all) => all.filter((each) => each.key !== key));
  }, []);
  return [fallen, forget];
}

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
  scene: LogScene,
  from: LogEntryRef | undefined,
  key: string,
): LogEntryRef | undefined {
  const rows = scene.rows.filter((row) => row.cells.length > 0);
  const at = rows.findIndex((row) => row.member.name === from?.member);
  const step = key === 'ArrowDown' ? 1 : key === 'ArrowUp' ? -1 : 0;
  const row = rows[Math.max(0, Math.min(rows.length - 1, at + step))];
  if (row === undefined) return undefined;
  const index =
    from === undefined
      ? Infinity
      : from.index + (key === 'ArrowRight' ? 1 : key === 'ArrowLeft' ? -1 : 0);
  const cell = row.cells.find((each) => each.cell.index === index)?.cell ?? row.cells.at(-1)?.cell;
  return cell === undefined
    ? undefined
    : { member: row.member.name, index: cell.index, term: cell.term };
}

interface Viewport {
  /** The scroll position, rounded to `STEP`, or undefined while following the newest entry. */
  readonly left: number | undefined;
  readonly width: number;
}

/** New entries fade in only if at most this many arrive at once. */
const ANIMATED_MAX = 3;

interface MatrixProps {
  readonly members: readonly MemberView[];
  readonly leader: string | undefined;
  /** Row height in pixels. */
  readonly row: number;
  readonly detailed: boolean;
}

export const LogMatrix = memo(function LogMatrix({
  members,
  leader,
  row,
  detailed,
}: MatrixProps): JSX.Element {
  const messages = useMessages();
  const { select, explain, openMenu, point } = useActions();
  const [seen, setSeen] = useState<Viewport>({ left: undefined, width: 0 });
  const whole = useMemo(() => logRange(members, seen.width), [members, seen.width]);
  const end = Math.max(0, logWidth(whole) - seen.width);
  const left = Math.min(seen.left ?? Math.floor(end / STEP) * STEP, end);
  const range = useMemo(
    () => logWindow(whole, left, seen.width + STEP, 1),
    [whole, left, seen.width],
  );
  const [growth, setGrowth] = useState({ last: whole.last, isFast: false });
  if (growth.last !== whole.last)
    setGrowth({ last: whole.last, isFast: whole.last - growth.last > ANIMATED_MAX });
  const older = useOlderCells(members, range);
  const scene = useMemo(
    () => logScene(members, leader, { window: range, older, room: seen.width, row, detailed }),
    [members, leader, range, older, seen.width, row, detailed],
  );
  const isRewound = useAppState((state) => state.frame?.isRewound ?? false);
  const [fallen, forget] = useRemovedCells(scene, isRewound);
  const chosen = useAppState((state) =>
    state.selected?.type === 'entry' ? state.selected : undefined,
  );
  const lit = useAppState((state) => state.related.entries);
  const scroller = useRef<HTMLDivElement>(null);
  const following = useRef(true);
  /**
   * The last observed width. A scroll event at a different width comes from a resize, not from the
   * user.
   */
  const settled = useRef(0);
  const read = (element: HTMLElement): void => {
    const next = {
      left: following.current ? undefined : Math.floor(element.scrollLeft / STEP) * STEP,
      width: element.clientWidth,
    };
    setSeen((known) => (known.left === next.left && known.width === next.width ? known : next));
  };
  useLayoutEffect(() => {
    const element = scroller.current;
    if (element === null) return;
    if (following.current) element.scrollLeft = element.scrollWidth;
    read(element);
  }, [scene.width]);
  useLayoutEffect(() => {
    const element = scroller.current;
    if (element === null) return undefined;
    const observer = new ResizeObserver(() => {
      // Keep following the newest entries when the card gets narrower.
      settled.current = element.clientWidth;
      if (following.current) element.scrollLeft = element.scrollWidth;
      read(element);
    });
    observer.observe(element);
    return () => {
      observer.disconnect();
    };
  }, []);
  const reveal = (index: number): void => {
    const element = scroller.current;
    if (element === null) return;
    const x = logX(index, whole);
    const { cell } = whole;
    if (x < element.scrollLeft) element.scrollLeft = x - cell;
    else if (x + cell > element.scrollLeft + element.clientWidth)
      element.scrollLeft = x + 2 * cell - element.clientWidth;
  };
  const onScroll = (event: UIEvent<HTMLDivElement>): void => {
    const element = event.currentTarget;
    if (element.clientWidth === settled.current)
      following.current = element.scrollLeft + element.clientWidth >= element.scrollWidth - 8;
    read(element);
  };
  const onKeyDown = (event: KeyboardEvent<HTMLDivElement>): void => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (chosen !== undefined && isMenuKey(event)) {
      const { x, y } = placeBelow(event.currentTarget);
      openMenu(chosen, x, y);
    } else if (chosen !== undefined && event.key === 'Enter') explain(chosen);
    else if (event.key.startsWith('Arrow')) {
      const next = neighbour(scene, chosen, event.key);
      if (next === undefined) return;
      select({ type: 'entry', ...next });
      reveal(next.index);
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
  const part = { left, width: Math.max(1, Math.min(seen.width + STEP, scene.width - left)) };
  return (
    <div
      className={growth.isFast ? 'log-scroller log-fast' : 'log-scroller'}
      ref={scroller}
      tabIndex={0}
      role="region"
      aria-label={messages.log.scroll}
      onScroll={onScroll}
      onKeyDown={onKeyDown}
      onClick={(event) => {
        onEntry(event, (entry) => {
          select({ type: 'entry', ...entry });
        });
      }}
      onContextMenu={(event) => {
        onEntry(event, (entry) => {
          openMenu({ type: 'entry', ...entry }, event.clientX, event.clientY);
        });
      }}
      onPointerOver={(event) => {
        const entry = entryOf(event.target);
        point(entry === undefined ? undefined : { type: 'entry', ...entry });
      }}
      onPointerLeave={() => {
        point(undefined);
      }}
    >
      <div className="log-whole" style={{ width: scene.width, height: scene.height }}>
        <div className="log-part" style={{ left: part.left }}>
          <PartDrawing
            scene={scene}
            messages={messages}
            fallen={fallen}
            onFallen={forget}
            selected={chosen}
            lit={lit}
            left={part.left}
            width={part.width}
          />
        </div>
        {whole.last < whole.first && (
          <p
            className="log-hint"
            style={{
              left: scene.width,
              top: LOG.header,
              width: Math.max(0, seen.width - scene.width),
            }}
          >
            {messages.log.empty}
          </p>
        )}
      </div>
    </div>
  );
});

const PartDrawing = memo(function PartDrawing({
  left,
  width,
  ...rest
}: Omit<Parameters<typeof LogDrawing>[0], 'part'> & {
  readonly left: number;
  readonly width: number;
}): JSX.Element {
  const part = useMemo(() => ({ left, width }), [left, width]);
  return <Drawing {...rest} part={part} />;
});
