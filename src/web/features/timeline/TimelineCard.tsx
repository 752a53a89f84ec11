/** Timeline card with playback controls, the clock and the scrubber. */

import type { JSX, ReactNode } from 'react';
import { LastCommand } from '#web/features/timeline/LastCommand.tsx';
import { CommandButton } from '#web/shared/commands/CommandButton.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { useAppState, useLayout, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useMedia } from '#web/shared/hooks/use-media.ts';
import { BREAKPOINTS, TOUCH } from '#web/shared/styles/breakpoints.ts';
import { useReadableNow } from '#web/shared/hooks/use-now.ts';
import { useSize } from '#web/shared/hooks/use-size.ts';
import { isPast, isAtRecordedEnd } from '#web/features/timeline/is-past.ts';
import { PlaybackButtons, SpeedChoice } from '#web/features/timeline/PlaybackControls.tsx';
import { Timeline } from '#web/features/timeline/Timeline.tsx';
import { BranchesButton, TimelineMenu } from '#web/features/timeline/TimelineTools.tsx';
import '#web/features/timeline/timeline.css';

/** Matches screens on which the status line has no room for buttons. */
const COMPACT = `${TOUCH}, (width <= ${BREAKPOINTS.width.tablet}px)`;

function Clock(): JSX.Element {
  const messages = useMessages();
  return (
    <output className="clock" aria-live="off">
      {messages.transport.now(useReadableNow())}
    </output>
  );
}

function PresentButton(): JSX.Element {
  return (
    <CommandButton id="present" variant="link" className="past-back">
      {useMessages().transport.present}
    </CommandButton>
  );
}

function PastNotice(): JSX.Element {
  const { transport } = useMessages();
  const isRewound = useAppState(({ frame }) => frame?.isRewound ?? false);
  const text = useAppState(({ frame, isOpeningMoment }) =>
    isOpeningMoment ? transport.opening : frame && transport.past(frame.now, frame.head),
  );
  return (
    <p className="one-row past-notice">
      <strong>{text}</strong>
      {isRewound && <span>{transport.pastHint}</span>}
    </p>
  );
}

/**
 * The line above the timeline: the last command, or a notice about the past or a breakpoint.
 * @param children buttons at the end of the line
 */
function TimelineStatusBar({ children }: { readonly children: ReactNode }): JSX.Element {
  const messages = useMessages();
  const stopped = useAppState((state) => state.stopped);
  const past = useAppState((state) => isPast(state.frame));
  const acted = useAppState((state) => state.lastCommand !== undefined);
  const { recordedEnd, scrubHint } = messages.transport;
  const hint = useAppState(({ frame }) => (isAtRecordedEnd(frame) ? recordedEnd : scrubHint));
  return (
    <div className="past-bar">
      {past && <PastNotice />}
      {!past && (acted ? <LastCommand /> : <p className="past-hint">{hint}</p>)}
      {stopped !== undefined && (
        <p className="stopped" role="status">
          {messages.views.stoppedAt(stopped.condition, messages.transport.now(stopped.at))}
        </p>
      )}
      {children}
    </div>
  );
}

/** @param children a control at the end of the card */
export function TimelineCard({ children }: { readonly children?: ReactNode }): JSX.Element {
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
        {!largeText && (
          <div className="transport-choices">
            <SpeedChoice />
          </div>
        )}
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
      <TimelineMenu isCompact={isCompact} />
      {children}
    </Card>
  );
}
