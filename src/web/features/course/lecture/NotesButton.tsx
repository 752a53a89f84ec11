/** Opens the speaker notes in a second window, which stays on the laptop's screen. */

import { useEffect, useEffectEvent, useLayoutEffect, useState, type JSX } from 'react';
import { englishPlayer } from '#i18n/en/player.ts';
import { claimOpenNotes } from '#web/features/course/lecture/lecture-session.ts';
import { isFieldKey } from '#web/shared/commands/field-keys.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { useAppState, useMessages, usePage } from '#web/shared/hooks/playground-context.ts';

/** Finds the window by its name, which needs no click, or else opens it. */
const notesWindow = (): Window | null =>
  window.open('', 'speaker-notes', 'popup,width=620,height=760');

export function NotesButton(): JSX.Element | undefined {
  const messages = useMessages(englishPlayer).lecture;
  const page = usePage();
  const [isBlocked, setBlocked] = useState(false);
  // During a detour, `n` opens the Client panel.
  const isAvailable = useAppState(
    ({ lecture, lesson }) => lecture !== undefined && lesson !== undefined,
  );
  const fill = (popup: Window): void => {
    import('#web/features/course/lecture/NotesWindow.tsx').then(
      ({ showNotes }) => showNotes(popup, page, messages.waiting),
      () => {
        popup.close();
        page.playground.actions.setLoadFailed(true);
      },
    );
  };
  const open = (): void => {
    // A popup blocker would reject the window after the code has loaded.
    const popup = notesWindow();
    setBlocked(popup === null);
    if (popup === null) return;
    popup.focus();
    fill(popup);
  };
  const reconnect = useEffectEvent(() => {
    const popup = claimOpenNotes() ? notesWindow() : null;
    // A blank window is a new one, so the speaker has closed the notes in the meantime.
    if (popup?.document.body.hasChildNodes() === true) fill(popup);
    else popup?.close();
  });
  useEffect(() => {
    if (isAvailable) reconnect();
  }, [isAvailable]);
  const onKeyDown = useEffectEvent((event: KeyboardEvent) => {
    const { key, ctrlKey, metaKey, altKey, target } = event;
    setBlocked(false);
    const isTaken =
      isFieldKey(event) || (target instanceof Element && target.closest('dialog') !== null);
    if (isAvailable && key === 'n' && !(ctrlKey || metaKey || altKey || isTaken)) open();
  });
  useLayoutEffect(() => {
    const listener = (event: KeyboardEvent): void => onKeyDown(event);
    window.addEventListener('keydown', listener);
    return () => window.removeEventListener('keydown', listener);
  }, []);
  if (!isAvailable) return undefined;
  return (
    <>
      {isBlocked && <span role="alert">{messages.blocked}</span>}
      <Button
        variant="icon"
        aria-label={messages.notes}
        title={`${messages.notes} (n)`}
        aria-keyshortcuts="n"
        onClick={open}
      >
        <svg
          width="16"
          height="16"
          viewBox="0 0 16 16"
          fill="none"
          stroke="currentColor"
          strokeWidth="1.5"
          aria-hidden
        >
          <rect x="2.5" y="1.5" width="11" height="13" rx="1.5" />
          <path d="M5 5h6M5 8h6M5 11h4" />
        </svg>
      </Button>
    </>
  );
}
