/**
 * Bar above the timeline. Shows the time, the last command or a rewind notice, and the breakpoint,
 * bookmark and branch buttons.
 */

import type { JSX } from 'react';
import { useNow } from '#web/shared/hooks/use-now.ts';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { CommandButton } from '#web/shared/commands/CommandButton.tsx';
import { LastCommand } from '#web/features/timeline/LastCommand.tsx';
import { isPast } from '#web/features/timeline/is-past.ts';

function Clock(): JSX.Element {
  const messages = useMessages();
  return <output className="clock">{messages.transport.now(useNow(true))}</output>;
}

/** Shows the current time and the last command, or a hint if no command has run yet. */
function PresentLine(): JSX.Element {
  const messages = useMessages();
  const acted = useAppState((state) => state.lastCommand !== undefined);
  return (
    <>
      <Clock />
      {acted ? (
        <LastCommand />
      ) : (
        <p className="one-row">
          <span className="past-hint">{messages.transport.scrubHint}</span>
        </p>
      )}
    </>
  );
}

/** Indicates when the past is displayed, and links to the present and to any other branches. */
export function TimelineStatusBar(): JSX.Element {
  const messages = useMessages();
  const branches = useAppState((state) => state.branches.length);
  const bookmarks = useAppState((state) => state.bookmarks.length);
  const breakpoints = useAppState((state) => state.breakpoints.length);
  const stopped = useAppState((state) => state.stopped);
  const past = useAppState((state) => isPast(state.frame));
  const looking = useAppState((state) => state.frame?.looking ?? false);
  const now = useAppState(({ frame }) => (isPast(frame) ? frame.now : 0));
  const head = useAppState(({ frame }) => (isPast(frame) ? frame.head : 0));
  return (
    <div className="past-bar">
      {past ? (
        <>
          <CommandButton id="present" className="text-button past-back">
            {messages.transport.present}
          </CommandButton>
          <p className="one-row">
            <strong>{messages.transport.past(now, head)}</strong>
            {looking && <span>{messages.transport.pastHint}</span>}
          </p>
        </>
      ) : (
        <PresentLine />
      )}
      {stopped !== undefined && (
        <p className="one-row stopped" role="status">
          {messages.views.stoppedAt(stopped.condition, messages.transport.now(stopped.at))}
        </p>
      )}
      {(branches > 1 || bookmarks > 0) && (
        <CommandButton id="branches" className="text-button branches-button">
          {messages.branches.open(branches)}
          {bookmarks > 0 && ` · ${messages.controls.bookmark.count(bookmarks)}`}
        </CommandButton>
      )}
      <CommandButton id="breakpoints" className="text-button wide-only">
        {messages.views.breakpoints}
        {breakpoints > 0 && ` · ${breakpoints}`}
      </CommandButton>
      <CommandButton id="bookmark" className="text-button wide-only">
        {messages.controls.commands.bookmark}
      </CommandButton>
    </div>
  );
}
