/** Timeline card with playback controls, speed selector and scrubber. */

import { useMemo, type JSX } from 'react';
import { timelineStrip } from '#web/features/timeline/drawing/timeline-strip.ts';
import { TimelineStripDrawing } from '#web/features/timeline/drawing/TimelineStripDrawing.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { TimelineStatusBar } from '#web/features/timeline/TimelineStatusBar.tsx';
import { Timeline } from '#web/features/timeline/Timeline.tsx';
import { PlaybackControls } from '#web/features/timeline/PlaybackControls.tsx';
import { useSize } from '#web/shared/hooks/use-size.ts';
import '#web/features/timeline/timeline.css';

/** Time granularity of the strip, in µs. The strip moves with the timeline's axis. */
const STRIP_MICROS = 100_000;

/** Renders bookmarks and branches below the timeline, if there are any. */
function Strip({ width }: { readonly width: number }): JSX.Element | undefined {
  const messages = useMessages();
  const branches = useAppState((state) => state.branches);
  const bookmarks = useAppState((state) => state.bookmarks);
  const now = useAppState(
    ({ frame }) => Math.floor((frame?.now ?? 0) / STRIP_MICROS) * STRIP_MICROS,
  );
  const head = useAppState(
    ({ frame }) => Math.floor((frame?.head ?? 0) / STRIP_MICROS) * STRIP_MICROS,
  );
  const { seek, goToBranch } = useActions();
  const strip = useMemo(
    () => timelineStrip(branches, bookmarks, { now, head: Math.max(now, head), width }),
    [branches, bookmarks, now, head, width],
  );
  if (strip.height === 0) return undefined;
  return (
    <TimelineStripDrawing
      strip={strip}
      messages={messages}
      onBookmark={seek}
      onBranch={goToBranch}
    />
  );
}

export function TimelineCard(): JSX.Element {
  const messages = useMessages();
  const [ref, size] = useSize<HTMLDivElement>();
  return (
    <section className="card timeline-card" aria-label={messages.transport.title}>
      <PlaybackControls />
      <div className="timeline-area">
        <TimelineStatusBar />
        <div ref={ref}>
          {size.width > 0 && (
            <>
              <Timeline width={size.width} />
              <div className="timeline-strip-place">
                <Strip width={size.width} />
              </div>
            </>
          )}
        </div>
      </div>
    </section>
  );
}
