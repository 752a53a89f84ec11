/** Timeline card with playback controls, the clock and the scrubber. */

import type { JSX } from 'react';
import { Card } from '#web/shared/components/Card.tsx';
import { useAppState, useLayout, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useMedia } from '#web/shared/hooks/use-media.ts';
import { BREAKPOINTS, TOUCH } from '#web/shared/styles/breakpoints.ts';
import { useNow } from '#web/shared/hooks/use-now.ts';
import { useSize } from '#web/shared/hooks/use-size.ts';
import { isPast } from '#web/features/timeline/is-past.ts';
import {
  PlaybackButtons,
  SpeedChoice,
  StepSizeChoice,
} from '#web/features/timeline/PlaybackControls.tsx';
import { Timeline } from '#web/features/timeline/Timeline.tsx';
import { PresentButton, TimelineStatusBar } from '#web/features/timeline/TimelineStatusBar.tsx';
import {
  BranchesButton,
  TimelineMenu,
  TimelineTools,
} from '#web/features/timeline/TimelineTools.tsx';
import '#web/features/timeline/timeline.css';

/** Matches screens on which the less common controls move into a menu. */
const COMPACT = `${TOUCH}, (width <= ${BREAKPOINTS.width.tablet}px)`;

function Clock(): JSX.Element {
  const messages = useMessages();
  return (
    <output className="clock" aria-live="off">
      {messages.transport.now(useNow(true))}
    </output>
  );
}

export function TimelineCard(): JSX.Element {
  const messages = useMessages();
  const [ref, size] = useSize<HTMLDivElement>();
  const { largeText } = useLayout();
  const isCompact = useMedia(COMPACT) && !largeText;
  const past = useAppState((state) => isPast(state.frame));
  return (
    <Card
      as="section"
      className={isCompact ? 'timeline-card timeline-compact' : 'timeline-card'}
      aria-label={messages.transport.title}
    >
      <div className="transport">
        <PlaybackButtons />
        <div className="transport-choices">
          <SpeedChoice />
          {!isCompact && <StepSizeChoice />}
        </div>
      </div>
      <div className="timeline-now">{isCompact && past ? <PresentButton /> : <Clock />}</div>
      <div className="timeline-area">
        <TimelineStatusBar>
          {!isCompact && past && <PresentButton />}
          {!isCompact && <BranchesButton className="branches-button" />}
        </TimelineStatusBar>
        <div ref={ref} className="timeline-place">
          {size.width > 0 && <Timeline width={size.width} />}
        </div>
      </div>
      {isCompact ? (
        <TimelineMenu />
      ) : (
        <div className="timeline-tools">
          <TimelineTools variant="outline" />
        </div>
      )}
    </Card>
  );
}
