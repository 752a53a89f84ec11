/** Handles the keys in the speaker's window. A clicker sends them to whichever has the focus. */

import { passesHandCount } from '#web/shared/commands/field-keys.ts';
import type { Playground } from '#web/store/playground.ts';

/** Returns whether the page used the key. */
function forward({ key, repeat }: KeyboardEvent): boolean {
  const copy = new KeyboardEvent('keydown', { key, repeat, bubbles: true, cancelable: true });
  return !(document.querySelector('dialog[open]') ?? document.body).dispatchEvent(copy);
}

/** Enters counts in this window, and passes all other keys to the page. */
export function onNotesKey(event: KeyboardEvent, popup: Window, playground: Playground): void {
  const { key, ctrlKey, metaKey, altKey, target } = event;
  if (ctrlKey || metaKey || altKey) return;
  // Many clickers have a button that sends F5, which would leave this window blank.
  if (key === 'F5') return event.preventDefault();
  const fields = [...popup.document.querySelectorAll<HTMLInputElement>('.lesson-hands input')];
  const focused = fields.find((field) => field === target);
  if (key === 'Escape') {
    focused?.blur();
    // The browser closes a dialog only for a real key press.
    playground.actions.show(undefined);
  } else if (focused !== undefined && !passesHandCount(key)) return;
  const { hasSpotlight, lesson } = playground.store.getState();
  const isCounting = lesson?.phase === 'asking' && !hasSpotlight;
  const chosen = isCounting && /^[1-9]$/.test(key) ? fields[Number(key) - 1] : undefined;
  chosen?.focus();
  if (chosen !== undefined || forward(event)) event.preventDefault();
}
