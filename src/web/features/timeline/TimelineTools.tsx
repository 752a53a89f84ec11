/** The timeline's less common controls, and the menu that holds them. */

import { useId, useState, type JSX } from 'react';
import { Button, type ButtonProps } from '#web/shared/components/Button.tsx';
import { CommandButton } from '#web/shared/commands/CommandButton.tsx';
import { useAppState, useLayout, useMessages } from '#web/shared/hooks/playground-context.ts';
import { LastCommand } from '#web/features/timeline/LastCommand.tsx';
import { SpeedChoice, StepSizeChoice } from '#web/features/timeline/PlaybackControls.tsx';

type ToolProps = Pick<ButtonProps, 'className' | 'popoverTarget'>;

/** Opens the list of branches and bookmarks, if there are any. */
export function BranchesButton(props: ToolProps): JSX.Element | undefined {
  const messages = useMessages();
  const branches = useAppState((state) => state.branches.length);
  const bookmarks = useAppState((state) => state.bookmarks.length);
  if (branches <= 1 && bookmarks === 0) return undefined;
  return (
    <CommandButton id="branches" {...props}>
      {messages.branches.open(branches)}
      {bookmarks > 0 && ` · ${messages.controls.bookmark.count(bookmarks)}`}
    </CommandButton>
  );
}

function TimelineTools(props: ToolProps): JSX.Element {
  const messages = useMessages();
  const breakpoints = useAppState((state) => state.breakpoints.length);
  return (
    <>
      <CommandButton id="bookmark" title={messages.controls.commands.bookmark} {...props}>
        {messages.transport.bookmark}
      </CommandButton>
      <CommandButton id="breakpoints" {...props}>
        {messages.views.breakpoints}
        {breakpoints > 0 && ` · ${breakpoints}`}
      </CommandButton>
    </>
  );
}

export function TimelineMenu({ isCompact }: { readonly isCompact: boolean }): JSX.Element {
  const messages = useMessages();
  const { largeText } = useLayout();
  const id = useId();
  const [isOpen, setOpen] = useState(false);
  // A button that targets the open popover closes it.
  const item = { popoverTarget: id };
  return (
    <>
      <Button
        size="square"
        className="timeline-more"
        popoverTarget={id}
        aria-label={messages.transport.more}
        title={messages.transport.more}
      >
        <svg width={18} height={18} viewBox="-9 -9 18 18" aria-hidden>
          {[-6, 0, 6].map((x) => (
            <circle key={x} cx={x} r={1.7} />
          ))}
        </svg>
      </Button>
      <div
        id={id}
        popover="auto"
        className="timeline-menu"
        onBeforeToggle={(event) => setOpen(event.newState === 'open')}
      >
        {isOpen && (
          <>
            {isCompact && <LastCommand />}
            <CommandButton id="undo" {...item}>
              {messages.controls.commands.undo}
            </CommandButton>
            <TimelineTools {...item} />
            <BranchesButton {...item} />
            <StepSizeChoice />
            {largeText && <SpeedChoice />}
          </>
        )}
      </div>
    </>
  );
}
