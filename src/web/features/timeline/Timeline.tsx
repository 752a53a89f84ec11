/** Timeline scrubber. */

import { useMemo, useRef, type JSX, type KeyboardEvent, type PointerEvent } from 'react';
import { decisionPointScene } from '#web/features/timeline/drawing/decision-point-scene.ts';
import { TIMELINE_ROWS, TimelineDrawing } from '#web/features/timeline/drawing/TimelineDrawing.tsx';
import {
  timelineHighlights,
  timelineTimeAt,
  timelineScene,
} from '#web/features/timeline/drawing/timeline-scene.ts';
import { useNow } from '#web/shared/hooks/use-now.ts';
import {
  useLayout,
  useActions,
  useAppState,
  useMessages,
} from '#web/shared/hooks/playground-context.ts';
import { pointOn } from '#web/shared/hooks/pointer-position.ts';
import { isPast } from '#web/features/timeline/is-past.ts';

/** Seek distance for PageUp and PageDown, in µs. */
const PAGE_MICROS = 1_000_000;

/**
 * Slider over the run. Dragging it or using the keyboard displays an earlier time. The drawing
 * follows virtual time in coarse steps, because finer ones would not be visible.
 */
export function Timeline({ width }: { readonly width: number }): JSX.Element {
  const messages = useMessages();
  const timeline = useAppState((state) => state.timeline);
  // Track the head only while viewing the past. Otherwise the timeline would render twice per
  // frame.
  const recorded = useAppState(({ frame }) => (isPast(frame) ? frame.head : 0));
  const isPresenting = useLayout().largeText;
  const { seek, step, stepBack } = useActions();
  const now = useNow(true);
  const head = Math.max(now, recorded);
  const since = useAppState(({ frame }) => frame?.since ?? 0);
  const scene = useMemo(
    () => timelineScene(timeline, now, width, head, since),
    [timeline, now, width, head, since],
  );
  const instants = useAppState((state) => state.related.instants);
  const lit = useMemo(
    () => timelineHighlights(instants, head, now, width),
    [instants, now, width, head],
  );
  const answer = useAppState((state) => state.decided?.answer);
  const decided = useMemo(
    () =>
      answer?.type === 'decided'
        ? decisionPointScene(answer, { head, now, width }, TIMELINE_ROWS)
        : undefined,
    [answer, head, now, width],
  );
  // Freeze the visible time range for the duration of a drag.
  const drag = useRef<{ readonly head: number; readonly now: number } | undefined>(undefined);
  const seekAt = (event: PointerEvent<HTMLDivElement>): void => {
    const at = drag.current;
    if (at === undefined) return;
    seek(timelineTimeAt(pointOn(event, event.currentTarget).x, at.head, at.now, width));
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const act: Readonly<Record<string, () => void>> = {
      ArrowLeft: stepBack,
      ArrowDown: stepBack,
      ArrowRight: step,
      ArrowUp: step,
      PageDown: () => seek(Math.max(0, now - PAGE_MICROS)),
      PageUp: () => seek(now + PAGE_MICROS),
      Home: () => seek(0),
      End: () => seek(head),
    };
    const chosen = act[event.key];
    // Presentation clickers send PageUp and PageDown, which must step regardless of focus.
    if (chosen === undefined || (isPresenting && event.key.startsWith('Page'))) return;
    event.preventDefault();
    chosen();
  };
  return (
    <div
      className="timeline-slider"
      role="slider"
      tabIndex={0}
      aria-label={messages.transport.scrub}
      aria-valuemin={Math.round(since / 1000)}
      aria-valuemax={Math.round(head / 1000)}
      aria-valuenow={Math.round(now / 1000)}
      aria-valuetext={messages.transport.now(now)}
      onKeyDown={onKeyDown}
      onPointerDown={(event) => {
        if (event.button !== 0) return;
        event.currentTarget.setPointerCapture(event.pointerId);
        drag.current = { head, now };
        seekAt(event);
      }}
      onPointerMove={seekAt}
      onPointerUp={() => {
        drag.current = undefined;
      }}
      onPointerCancel={() => {
        drag.current = undefined;
      }}
    >
      <TimelineDrawing
        scene={scene}
        messages={messages}
        time={messages.transport.now(now)}
        lit={lit}
        decided={decided}
      />
    </div>
  );
}
