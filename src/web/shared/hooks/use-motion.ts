/** Decides when a drawing's moving parts leave the document for a `MotionCanvas`. */

import { useEffect, useState } from 'react';
import { useAppState, usePage } from '#web/shared/hooks/playground-context.ts';
import { useIsRunning } from '#web/shared/hooks/use-now.ts';
import { isPastStartup } from '#web/store/state.ts';

/** The props that connect a canvas to its drawing. */
export interface MotionControls {
  readonly isActive: boolean;
  readonly onPainted: (isPainted: boolean) => void;
}

interface Motion<T> {
  /** The module with the canvas. It loads when the display first moves smoothly. */
  readonly loaded: T | undefined;
  readonly controls: MotionControls;
  /** Whether the canvas shows the moving parts. Otherwise, the drawing must move them itself. */
  readonly isPainted: boolean;
}

/** @param load must keep its identity between renders */
export function useMotion<T extends object>(load: () => Promise<T>, mayPaint: boolean): Motion<T> {
  const { ticker, isExport } = usePage();
  const [loaded, setLoaded] = useState<T>();
  const [isPainted, onPainted] = useState(false);
  const isRunning = useIsRunning();
  const isActive =
    useAppState(isPastStartup) && isRunning && mayPaint && !isExport && !ticker.still();
  useEffect(() => {
    // If the download fails, the drawing shows the same picture, so there is nothing to report.
    if (isActive) load().then(setLoaded, () => undefined);
  }, [isActive, load]);
  return { loaded, controls: { isActive, onPainted }, isPainted: isActive && isPainted };
}
