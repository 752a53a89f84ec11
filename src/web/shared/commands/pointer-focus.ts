/**
 * Tracks whether the user reached the focused control with the pointer. Such a control keeps the
 * focus, so that Tab continues from it, but gives up the keys that are shortcuts. `:focus-visible`
 * cannot tell, because browsers turn it on at the first key.
 */

import { useEffectEvent, useLayoutEffect } from 'react';

const POPUP = 'dialog, [role="menu"]';

/** The elements that keep their keys even if the pointer gave them the focus. */
export const NEEDS_KEYS = `input:not([type="checkbox"], [type="radio"], [type="range"]), textarea, [contenteditable], ${POPUP}`;

/** The element that the pointer pressed last. Safari does not focus it if it is a button. */
let pressed: Element | undefined;
/** If a control such as a tab list handled this key, the user has switched to the keyboard. */
let lastArrow: KeyboardEvent | undefined;

const usesPointer = (): boolean => pressed !== undefined && lastArrow?.defaultPrevented !== true;

function setPressed(target: EventTarget | null): void {
  pressed = target instanceof Element ? target : undefined;
  lastArrow = undefined;
}

/** Returns whether the target of a key has the focus only because of a click or a tap. */
export const hasPointerFocus = (target: EventTarget | null): boolean =>
  usesPointer() && target instanceof Element && target.closest(NEEDS_KEYS) === null;

/** Returns whether a key without Ctrl, Cmd or Alt is on its way to a clicked control. */
export function followsClick(event: KeyboardEvent): boolean {
  // For a field in a shadow root, such as the code editor, `target` is only the root's host.
  const [target = null] = event.composedPath();
  return !(event.ctrlKey || event.metaKey || event.altKey) && hasPointerFocus(target);
}

/** WebKitGTK reports no `key` for Shift+Tab. */
export const isTab = ({ key, code }: KeyboardEvent): boolean => key === 'Tab' || code === 'Tab';

function noteKey(event: KeyboardEvent): void {
  const { key, target } = event;
  // A pop-up returns the focus to its opener, which the user reached before these keys.
  if (target instanceof Element && target.closest(POPUP) !== null) return;
  if (isTab(event)) setPressed(null);
  else if (followsClick(event) && key.startsWith('Arrow')) lastArrow = event;
}

/**
 * Ignores a press that a screen reader simulates. It has no click count, or in Firefox no input
 * device. `buttons` alone cannot tell, because a real tap may also report none.
 */
function noteMouseDown(event: MouseEvent): void {
  const lacksDevice =
    event.buttons === 0 && 'mozInputSource' in event && event.mozInputSource === 0;
  setPressed(event.detail === 0 || lacksDevice ? null : event.target);
}

export function usePointerFocus(): void {
  useLayoutEffect(() => {
    const listening = new AbortController();
    const early = { signal: listening.signal, capture: true };
    setPressed(null);
    window.addEventListener('pointerdown', ({ target }) => setPressed(target), early);
    window.addEventListener('mousedown', noteMouseDown, early);
    // Keys that a shortcut has taken stop at the window.
    document.addEventListener('keydown', noteKey, early);
    return () => listening.abort();
  }, []);
}

/** Handles a key whichever control was clicked last, before that control receives it. */
export function useKeyAfterClick(
  key: string,
  handle: (event: KeyboardEvent, clicked: Element) => void,
): void {
  const onKeyDown = useEffectEvent((event: KeyboardEvent) => {
    if (event.key === key && pressed !== undefined && followsClick(event)) handle(event, pressed);
  });
  useLayoutEffect(() => {
    const listener = (event: KeyboardEvent): void => onKeyDown(event);
    window.addEventListener('keydown', listener, true);
    return () => window.removeEventListener('keydown', listener, true);
  }, []);
}
