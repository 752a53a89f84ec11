/** The line above the timeline: the last command, or a notice about the past or a breakpoint. */

import type { JSX, ReactNode } from 'react';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { CommandButton } from '#web/shared/commands/CommandButton.tsx';
import { LastCommand } from '#web/features/timeline/LastCommand.tsx';
import { isAtRecordedEnd, isPast } from '#web/features/timeline/is-past.ts';

export function PresentButton(): JSX.Element {
  return (
    <CommandButton id="present" variant="link" className="past-back">
      {useMessages().transport.present}
    </CommandButton>
  );
}

function PastNotice(): JSX.Element {
  const { transport } = useMessages();
  const isRewound = useAppState(({ frame }) => frame?.isRewound ?? false);
  const text = useAppState(({ frame }) => (frame ? transport.past(frame.now, frame.head) : ''));
  return (
    <p className="one-row past-notice">
      <strong>{text}</strong>
      {isRewound && <span>{transport.pastHint}</span>}
    </p>
  );
}

/** @param children buttons at the end of the line */
export function TimelineStatusBar({ children }: { readonly children: ReactNode }): JSX.Element {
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
