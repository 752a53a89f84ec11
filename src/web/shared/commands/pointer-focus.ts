/**
 * Tracks whether the user reached the focused control with the pointer. Such a control keeps the
 * focus, so that Tab continues from it, but gives up the keys that are shortcuts. `:focus-visible`
 * cannot tell, because browsers turn it on at the first key.
 */

import { useEffectEvent, useLayoutEffect } from 'react';

const POPUP = 'dialog, [role="menu"]';

/** The elements that keep their keys even if the pointer gave them the focus. */
export const NEEDS_KEYS = `input:not([type="checkbox"], [type="radio"], [type="range"]), textarea, [contenteditable], ${POPUP}`;

let wasPressed = false;
/** If a control such as a tab list handled this key, the user has switched to the keyboard. */
let lastArrow: KeyboardEvent | undefined;

const usesPointer = (): boolean => wasPressed && lastArrow?.defaultPrevented !== true;

function setPressed(isPressed: boolean): void {
  wasPressed = isPressed;
  lastArrow = undefined;
}

/** Returns whether the target of a key has the focus only because of a click or a tap. */
export const hasPointerFocus = (target: EventTarget | null): boolean =>
  usesPointer() && target instanceof Element && target.closest(NEEDS_KEYS) === null;

/** Returns whether a key without Ctrl, Cmd or Alt is on its way to a clicked control. */
export const followsClick = ({ target, ctrlKey, metaKey, altKey }: KeyboardEvent): boolean =>
  !(ctrlKey || metaKey || altKey) && hasPointerFocus(target);

/** WebKitGTK reports no `key` for Shift+Tab. */
export const isTab = ({ key, code }: KeyboardEvent): boolean => key === 'Tab' || code === 'Tab';

function noteKey(event: KeyboardEvent): void {
  const { key, target } = event;
  // A pop-up returns the focus to its opener, which the user reached before these keys.
  if (target instanceof Element && target.closest(POPUP) !== null) return;
  if (isTab(event)) setPressed(false);
  else if (followsClick(event) && key.startsWith('Arrow')) lastArrow = event;
}

export function usePointerFocus(): void {
  useLayoutEffect(() => {
    const listening = new AbortController();
    const early = { signal: listening.signal, capture: true };
    setPressed(false);
    window.addEventListener('pointerdown', () => setPressed(true), early);
    // A press that a screen reader simulates has no click count.
    window.addEventListener('mousedown', ({ detail }) => setPressed(detail > 0), early);
    // Keys that a shortcut has taken stop at the window.
    document.addEventListener('keydown', noteKey, early);
    return () => listening.abort();
  }, []);
}

/** Handles a key whichever control was clicked last, before that control receives it. */
export function useKeyAfterClick(key: string, handle: (event: KeyboardEvent) => void): void {
  const onKeyDown = useEffectEvent((event: KeyboardEvent) => {
    if (event.key === key && followsClick(event)) handle(event);
  });
  useLayoutEffect(() => {
    const listener = (event: KeyboardEvent): void => onKeyDown(event);
    window.addEventListener('keydown', listener, true);
    return () => window.removeEventListener('keydown', listener, true);
  }, []);
}
