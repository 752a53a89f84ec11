/**
 * The line over the tape: the time, the last command or that the past is shown, and the buttons for breakpoints,
 * bookmarks and branches.
 */

import type { JSX } from 'react';
import { useNow } from '#web/shared/hooks/use-now.ts';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { CommandButton } from '#web/shared/commands/CommandButton.tsx';
import { LastCommand } from '#web/features/timeline/LastCommand.tsx';
import { isPast } from '#web/features/timeline/is-past.ts';

function Clock(): JSX.Element {
  const words = useMessages();
  return <output className="clock">{words.transport.now(useNow(true))}</output>;
}

/** What time it is, and the line of the last command; before there is one, what to do here. */
function PresentLine(): JSX.Element {
  const words = useMessages();
  const acted = useAppState((state) => state.lastCommand !== undefined);
  return (
    <>
      <Clock />
      {acted ? (
        <LastCommand />
      ) : (
        <p className="one-row">
          <span className="past-hint">{words.transport.scrubHint}</span>
        </p>
      )}
    </>
  );
}

/** Says that it is the past that is shown, and leads back; and to the other branches, where there are some. */
export function PastBar(): JSX.Element {
  const words = useMessages();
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
            {words.transport.present}
          </CommandButton>
          <p className="one-row">
            <strong>{words.transport.past(now, head)}</strong>
            {looking && <span>{words.transport.pastHint}</span>}
          </p>
        </>
      ) : (
        <PresentLine />
      )}
      {stopped !== undefined && (
        <p className="one-row stopped" role="status">
          {words.views.stoppedAt(stopped.condition, words.transport.now(stopped.at))}
        </p>
      )}
      {(branches > 1 || bookmarks > 0) && (
        <CommandButton id="branches" className="text-button branches-button">
          {words.branches.open(branches)}
          {bookmarks > 0 && ` · ${words.controls.bookmark.count(bookmarks)}`}
        </CommandButton>
      )}
      <CommandButton id="breakpoints" className="text-button wide-only">
        {words.views.breakpoints}
        {breakpoints > 0 && ` · ${breakpoints}`}
      </CommandButton>
      <CommandButton id="bookmark" className="text-button wide-only" showsKey>
        {words.controls.commands.bookmark}
      </CommandButton>
    </div>
  );
}
