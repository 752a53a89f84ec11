/** Says where a log ends if all its entries are out of view, so that it does not look empty. */

import { useEffect, useState, type JSX, type RefObject } from 'react';
import type { LogDrawingProps } from '#web/features/log/drawing/LogDrawing.tsx';
import { LOG } from '#web/features/log/drawing/log-scene.ts';
import { logX, type LogStrip } from '#web/features/log/drawing/log-strip.ts';

/** The text's distance from the left edge, in px. A narrower rest of an entry is easy to miss. */
const INSET = 10;

interface LogEndsProps extends Pick<LogDrawingProps, 'scene' | 'messages'> {
  readonly strip: LogStrip;
  readonly scroller: RefObject<HTMLDivElement | null>;
  /** The left edge of the view in px, unless the user has scrolled. */
  readonly left: number | undefined;
}

export function LogEnds({ scene, strip, scroller, left, messages }: LogEndsProps): JSX.Element[] {
  // The exact position is kept here, so that scrolling does not render the entries.
  const [scrolled, setScrolled] = useState(0);
  const isScrolled = left === undefined;
  useEffect(() => {
    const element = scroller.current;
    if (element === null || !isScrolled) return undefined;
    const read = (): void => setScrolled(element.scrollLeft);
    read();
    element.addEventListener('scroll', read);
    return () => element.removeEventListener('scroll', read);
  }, [scroller, isScrolled]);
  const x = (left ?? scrolled) + INSET;
  const endOf = (index: number): number => logX(Math.max(strip.first, index + 1), strip) - LOG.gap;
  return scene.rows
    .filter(({ member: { lastIndex } }) => lastIndex > 0 && endOf(lastIndex) < x)
    .map(({ member: { name, lastIndex }, y }) => (
      <g key={name} className="log-end" aria-hidden>
        <text x={x} y={y + scene.row / 2 + 4}>{`← ${messages.log.endsAt(lastIndex)}`}</text>
      </g>
    ));
}
