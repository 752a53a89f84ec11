/**
 * Divider between two panels, movable by dragging or keyboard. The size is saved in the
 * preferences, and Enter or a double-click resets it.
 */

import { useRef, useState, type JSX, type KeyboardEvent, type PointerEvent } from 'react';
import type { PanelSizes } from '#web/store/saved/preferences.ts';
import { useActions, useAppState } from '#web/shared/hooks/playground-context.ts';

const KEY_STEP = 24;

interface SplitterProps {
  readonly panel: keyof PanelSizes;
  readonly label: string;
  readonly axis: 'x' | 'y';
  /** The side that the panel is on. Defaults to after the splitter. */
  readonly resizes?: 'previous' | 'next';
  readonly least: number;
  readonly most: () => number;
  /** Returns the panel's current size in px. */
  readonly measure: () => number;
}

export function Splitter({
  panel,
  label,
  axis,
  resizes = 'next',
  least,
  most,
  measure,
}: SplitterProps): JSX.Element {
  const { prefer } = useActions();
  const sizes = useAppState((state) => state.preferences.sizes);
  const drag = useRef<{ readonly at: number; readonly size: number } | undefined>(undefined);
  /** Values reported to screen readers. */
  const [announced, setAnnounced] = useState({ now: sizes[panel], most: sizes[panel] });
  const tell = (): void => setAnnounced({ now: Math.round(measure()), most: Math.round(most()) });
  /** A size of 0 restores the default. */
  const set = (size: number): void => {
    prefer({
      sizes: {
        ...sizes,
        [panel]: size === 0 ? 0 : Math.round(Math.min(most(), Math.max(least, size))),
      },
    });
    requestAnimationFrame(tell);
  };
  const sign = resizes === 'next' ? 1 : -1;
  const placeOf = (event: PointerEvent): number =>
    sign * (axis === 'x' ? event.clientX : event.clientY);
  const onKeyDown = (event: KeyboardEvent): void => {
    const [back, forward] = axis === 'x' ? ['ArrowLeft', 'ArrowRight'] : ['ArrowUp', 'ArrowDown'];
    if (event.key === back) set(measure() + sign * KEY_STEP);
    else if (event.key === forward) set(measure() - sign * KEY_STEP);
    else if (event.key === 'Home') set(least);
    else if (event.key === 'End') set(most());
    else if (event.key === 'Enter') set(0);
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
  return (
    <div
      className={`splitter splitter-${axis}`}
      role="separator"
      tabIndex={0}
      aria-label={label}
      aria-orientation={axis === 'x' ? 'vertical' : 'horizontal'}
      aria-valuenow={announced.now}
      aria-valuemin={Math.min(least, announced.now)}
      aria-valuemax={announced.most}
      onFocus={tell}
      onKeyDown={onKeyDown}
      onDoubleClick={() => {
        set(0);
      }}
      onPointerDown={(event) => {
        event.currentTarget.setPointerCapture(event.pointerId);
        drag.current = { at: placeOf(event), size: measure() };
      }}
      onPointerMove={(event) => {
        if (drag.current !== undefined) set(drag.current.size + drag.current.at - placeOf(event));
      }}
      onPointerUp={() => {
        drag.current = undefined;
      }}
      onPointerCancel={() => {
        drag.current = undefined;
      }}
    />
  );
}
