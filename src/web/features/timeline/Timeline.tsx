/** Timeline scrubber. */

import { memo, useMemo, type JSX, type KeyboardEvent } from 'react';
import type { BranchView } from '#protocol/controller.ts';
import type { TimelineItem } from '#protocol/feed.ts';
import type { PlaygroundState } from '#web/store/state.ts';
import { decisionPointScene } from '#web/features/timeline/drawing/decision-point-scene.ts';
import { TIMELINE_ROWS, TimelineDrawing } from '#web/features/timeline/drawing/TimelineDrawing.tsx';
import {
  timelineHighlights,
  coarseTimes,
  leastSpanOf,
  playheadSpeed,
  timelineScene,
} from '#web/features/timeline/drawing/timeline-scene.ts';
import { useMotion } from '#web/shared/hooks/use-motion.ts';
import { stepOfMotion, useReadableNow } from '#web/shared/hooks/use-now.ts';
import {
  useLayout,
  useActions,
  useAppState,
  useMessages,
  usePage,
} from '#web/shared/hooks/playground-context.ts';
import { useThrottledState } from '#web/shared/hooks/use-throttled-state.ts';
import { timelineStrip } from '#web/features/timeline/drawing/timeline-strip.ts';
import { TimelineStripDrawing } from '#web/features/timeline/drawing/TimelineStripDrawing.tsx';
import { useScrubbing } from '#web/features/timeline/use-scrubbing.ts';
import { isPast } from '#web/features/timeline/is-past.ts';

/** Seek distance for PageUp and PageDown, in µs. */
const PAGE_MICROS = 1_000_000;

/** Wall time between changes of the slider's accessible value while time runs, in ms. */
const VALUE_MILLIS = 250;

const loadMotion = () => import('#web/features/timeline/TimelineMotion.tsx');
const Strip = memo(TimelineStripDrawing);
const branchesOf = (state: PlaygroundState): readonly BranchView[] => state.branches;
const timelineOf = (state: PlaygroundState): readonly TimelineItem[] => state.timeline;

/** Slider over the run. Dragging it or using the keyboard displays an earlier time. */
export function Timeline({ width }: { readonly width: number }): JSX.Element {
  const messages = useMessages();
  const timeline = useThrottledState(timelineOf);
  const leastSpan = useMemo(() => leastSpanOf(timeline), [timeline]);
  // Track the head only while viewing the past. Otherwise the timeline would render twice per
  // frame.
  const recorded = useAppState(({ frame }) => (isPast(frame) ? frame.head : 0));
  const isPresenting = useLayout().largeText;
  const { seek, step, stepBack, goToBranch } = useActions();
  const { ticker } = usePage();
  const { loaded, controls, isPainted } = useMotion(loadMotion, recorded === 0);
  // With a canvas for the playhead, only a new layout has to render at once.
  const now = useReadableNow((next, shown) => {
    const speed = playheadSpeed(next, width, leastSpan);
    return (
      recorded > 0 ||
      (!isPainted && stepOfMotion(next, speed) !== stepOfMotion(shown, speed)) ||
      coarseTimes(next, next, leastSpan).join() !== coarseTimes(shown, shown, leastSpan).join()
    );
  }, VALUE_MILLIS);
  const head = Math.max(now, recorded);
  const since = useAppState(({ frame }) => frame?.since ?? 0);
  const [coarseHead, coarseNow] = coarseTimes(head, now, leastSpan);
  const view = useMemo(
    () => ({ head: coarseHead, now: coarseNow, width, leastSpan }),
    [coarseHead, coarseNow, width, leastSpan],
  );
  const branches = useThrottledState(branchesOf);
  const bookmarks = useAppState((state) => state.bookmarks);
  // The room must not read a caption before the run arrives there.
  const namedUntil = useAppState(({ frame }) =>
    isPresenting ? (bookmarks.findLast(({ at }) => at <= (frame?.now ?? 0))?.at ?? -1) : Infinity,
  );
  const strip = useMemo(
    () => timelineStrip(branches, bookmarks, view, namedUntil),
    [branches, bookmarks, view, namedUntil],
  );
  const scene = useMemo(
    () => timelineScene(timeline, view.now, view.width, view.head, since, strip.taken),
    [timeline, view, since, strip],
  );
  const instants = useAppState((state) => state.related.instants);
  const lit = useMemo(() => timelineHighlights(instants, scene), [instants, scene]);
  const answer = useAppState((state) => state.decided?.answer);
  const decided = useMemo(
    () =>
      answer?.type === 'decided' ? decisionPointScene(answer, view, TIMELINE_ROWS) : undefined,
    [answer, view],
  );
  const ref = useScrubbing((x) => Math.round(Math.max(0, scene.scale.invert(x))), seek);
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const act: Readonly<Record<string, () => void>> = {
      ArrowLeft: stepBack,
      ArrowDown: stepBack,
      ArrowRight: step,
      ArrowUp: step,
      PageDown: () => seek(Math.max(0, ticker.now() - PAGE_MICROS)),
      PageUp: () => seek(ticker.now() + PAGE_MICROS),
      Home: () => seek(0),
      End: () => seek(Infinity),
    };
    const chosen = act[event.key];
    // Presentation clickers send PageUp and PageDown, which must step regardless of focus.
    if (chosen === undefined || (isPresenting && event.key.startsWith('Page'))) return;
    event.preventDefault();
    chosen();
  };
  return (
    <>
      <div
        ref={ref}
        className="timeline-slider"
        role="slider"
        tabIndex={0}
        aria-label={messages.transport.scrub}
        aria-valuemin={Math.round(since / 1000)}
        aria-valuemax={Math.round(head / 1000)}
        aria-valuenow={Math.round(now / 1000)}
        aria-valuetext={messages.transport.now(now)}
        onKeyDown={onKeyDown}
      >
        <TimelineDrawing
          hasPlayhead={!isPainted}
          scene={scene}
          messages={messages}
          now={now}
          head={head}
          lit={lit}
          decided={decided}
        />
        {loaded && <loaded.TimelineMotion scene={scene} {...controls} />}
      </div>
      {strip.taken.length > 0 && (
        <Strip strip={strip} messages={messages} onBookmark={seek} onBranch={goToBranch} />
      )}
    </>
  );
}
