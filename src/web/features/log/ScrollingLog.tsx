/**
 * A log that scrolls. It follows the newest entry unless the user has scrolled back, and renders
 * only the visible part.
 */

import {
  useLayoutEffect,
  useMemo,
  useState,
  type DOMAttributes,
  type JSX,
  type ReactNode,
  type RefObject,
} from 'react';
import {
  LogDrawing,
  LogNames,
  namesWidth,
  type LogDrawingProps,
} from '#web/features/log/drawing/LogDrawing.tsx';
import {
  LOG,
  lineCount,
  logRowHeight,
  type LogRange,
  type LogRow,
} from '#web/features/log/drawing/log-scene.ts';
import {
  logStrip,
  logWidth,
  logWindow,
  logX,
  type LogStrip,
  type StripOptions,
} from '#web/features/log/drawing/log-strip.ts';
import { LogEnds } from '#web/features/log/LogEnds.tsx';
import { stripContent } from '#web/features/log/strip-content.ts';
import { useSize, type Size } from '#web/shared/hooks/use-size.ts';
import '#web/features/log/log.css';

/** The rendered window moves in steps of this many px, so that scrolling rarely renders. */
const STEP = 232;
const ROW_MAX = 44;
/** Room for the scrollbar is reserved, so that rows keep their height when it appears. */
const SCROLLBAR = 8;
/** New entries fade in only if at most this many arrive at once. */
const ANIMATED_MAX = 3;

interface LogViewport {
  readonly strip: LogStrip;
  readonly window: LogRange;
  /** The left edge of the rendered part, and the visible width, in px. */
  readonly left: number;
  readonly width: number;
  readonly isFollowing: boolean;
  /** An invisible box of the size that the log has in the tallest window. */
  readonly ruler: RefObject<HTMLDivElement | null>;
  readonly setScrolled: (left: number | undefined) => void;
}

/** Returns a ref for the log's box, and the part of the log that is in view. */
export function useLogViewport(
  rows: readonly LogRow[],
  { wantsSquares, minColumns = 0 }: Omit<StripOptions, 'tallestRow'> = {},
): readonly [RefObject<HTMLDivElement | null>, LogViewport] {
  const [box, size] = useSize<HTMLDivElement>();
  const [ruler, tallest] = useSize<HTMLDivElement>();
  const [scrolled, setScrolled] = useState<number>();
  const viewport = useMemo(() => {
    const width = Math.max(0, size.width - namesWidth(rows));
    const rowIn = ({ height }: Size): number => logRowHeight(rows, height - SCROLLBAR, ROW_MAX);
    const [row, tallestRow] = [rowIn(size), rowIn(tallest)];
    const strip = logStrip(rows, width, row, { wantsSquares, minColumns, tallestRow });
    const left = Math.min(scrolled ?? Infinity, Math.max(0, logWidth(strip) - width));
    const window = logWindow(strip, left, width, STEP);
    return { strip, window, left, width, isFollowing: scrolled === undefined, ruler, setScrolled };
  }, [rows, size, ruler, tallest, scrolled, wantsSquares, minColumns]);
  return [box, viewport];
}

interface ScrollingLogProps extends LogDrawingProps {
  readonly box: RefObject<HTMLDivElement | null>;
  readonly viewport: LogViewport;
  /** An index to scroll into view whenever it changes. */
  readonly focus: number | undefined;
  readonly handlers?: DOMAttributes<HTMLDivElement>;
  /** SVG to draw above the entries. */
  readonly children?: ReactNode;
}

/** Returns the CSS variables from which stylesheets derive a log's height. */
export const logHeightStyle = (rows: readonly LogRow[]): Record<string, number> => ({
  '--members': Math.max(1, rows.length),
  '--lines': lineCount(rows),
});

export function ScrollingLog(props: ScrollingLogProps): JSX.Element {
  const { box, viewport, focus, handlers, children, ...drawing } = props;
  const { strip, left, width, isFollowing, ruler, setScrolled } = viewport;
  const { scene, messages } = drawing;
  const rows = scene.rows.map(({ member }) => member);
  const [scroller, settled] = useSize<HTMLDivElement>();
  const whole = Math.max(width - 1, Math.floor(logWidth(strip)));
  const part = Math.max(1, Math.min(width + STEP, whole - left));
  const [growth, setGrowth] = useState({ last: strip.last, isFast: false });
  if (growth.last !== strip.last)
    setGrowth({ last: strip.last, isFast: strip.last - growth.last > ANIMATED_MAX });
  useLayoutEffect(() => {
    if (isFollowing) scroller.current?.scrollTo({ left: whole });
  }, [scroller, isFollowing, whole, settled.width]);
  const focusX = focus === undefined ? undefined : logX(focus, strip);
  const pitch = strip.cell + LOG.gap;
  useLayoutEffect(() => {
    const element = scroller.current;
    if (element === null || focusX === undefined) return;
    const { scrollLeft, clientWidth } = element;
    if (focusX + 1 < scrollLeft) element.scrollTo({ left: focusX - pitch });
    else if (focusX + pitch > scrollLeft + clientWidth)
      element.scrollTo({ left: focusX + 2 * pitch - clientWidth });
  }, [scroller, focusX, pitch]);
  return (
    <div className="log-body" ref={box} style={logHeightStyle(rows)}>
      <svg className="log-drawing" width={namesWidth(rows)} height={scene.height} aria-hidden>
        <LogNames {...drawing} />
      </svg>
      <div
        className={growth.isFast ? 'log-scroller log-fast' : 'log-scroller'}
        ref={scroller}
        tabIndex={0}
        role="region"
        aria-label={messages.log.scroll}
        onScroll={({ currentTarget: { scrollLeft, scrollWidth, clientWidth } }) => {
          // A scroll event at a different width comes from a resize, not from the user.
          if (clientWidth !== settled.width && isFollowing) return;
          const isAtEnd = scrollLeft + clientWidth >= scrollWidth - 2;
          setScrolled(isAtEnd ? undefined : Math.floor(scrollLeft / STEP) * STEP);
        }}
        {...handlers}
      >
        <div style={{ width: whole, paddingLeft: left }}>
          <svg
            className="log-drawing"
            role="none"
            width={part}
            height={scene.height}
            viewBox={`${left} 0 ${part} ${scene.height}`}
          >
            <LogDrawing
              {...drawing}
              left={left}
              contentOf={stripContent(strip, rows, messages.log)}
            />
            <LogEnds
              {...{ scene, strip, scroller, messages }}
              left={isFollowing ? left : undefined}
            />
            {children}
          </svg>
        </div>
      </div>
      <div className="log-ruler" ref={ruler} />
    </div>
  );
}
