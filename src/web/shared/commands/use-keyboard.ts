/**
 * Global keyboard shortcuts. They are disabled while the user types. A control keeps its own keys,
 * such as Space and Enter, only if the user reached it by keyboard.
 */

import { useLayoutEffect } from 'react';
import { expectedClickTarget } from '#web/store/actions/lesson-actions.ts';
import { pendingPrompt } from '#web/store/actions/takeover-actions.ts';
import { selectedMember } from '#protocol/selection.ts';
import type { Playground } from '#web/store/playground.ts';
import { commandOfKey, runCommand, type PageCommand } from '#web/shared/commands/page-commands.ts';
import { createDoublePressDetector } from '#web/shared/commands/double-press.ts';
import { isFieldKey, isTyping, TEXT_FIELD } from '#web/shared/commands/field-keys.ts';
import { isForwardKey, lessonKeyHandler } from '#web/shared/commands/lesson-keys.ts';
import { followsClick } from '#web/shared/commands/pointer-focus.ts';
import { notePress, noteRelease, passToTerminal } from '#web/shared/commands/terminal-keys.ts';
import { usePage } from '#web/shared/hooks/playground-context.ts';
import { layoutOptionsOf } from '#web/store/navigation/layout.ts';

/** Returns true for a control that reacts to Space and Enter. A chosen answer no longer does. */
function isButton(target: EventTarget | null): boolean {
  const control =
    ':is(button, [role="button"], a, summary):not(.lesson-answers [aria-disabled="true"])';
  return target instanceof Element && target.closest(control) !== null;
}

/** Returns true for elements that handle navigation keys themselves. */
function handlesNavigationKeys(target: EventTarget | null): boolean {
  return (
    target instanceof Element &&
    target.closest(
      '[role="slider"], [role="tablist"], [tabindex="0"][role="region"], ol, .scroll',
    ) !== null
  );
}

/** Returns whether the page has a dialog or popover that the browser closes on Escape. */
const hasNativePopup = (): boolean =>
  document.querySelector('dialog[open]') !== null ||
  [...document.querySelectorAll('[popover]')].some((popover) => popover.matches(':popover-open'));

/** Bindings for clickers and arrow keys in presentation mode. */
const CLICKER: Readonly<Record<string, PageCommand>> = {
  PageDown: 'step',
  ArrowRight: 'step',
  ArrowDown: 'step',
  PageUp: 'stepBack',
  ArrowLeft: 'stepBack',
  ArrowUp: 'stepBack',
};

/** Returns what a clicker's key does in a run that has bookmarks. */
function bookmarkKeyHandler(key: string, { store, actions }: Playground): (() => void) | undefined {
  const { bookmarks, lesson } = store.getState();
  if (lesson !== undefined || bookmarks.length === 0) return undefined;
  if (key === 'PageDown') return actions.nextBookmark;
  return key === 'PageUp' ? actions.previousBookmark : undefined;
}

function act(
  { key, repeat: isRepeat }: KeyboardEvent,
  isDouble: boolean,
  playground: Playground,
): boolean {
  const { store, actions } = playground;
  const state = store.getState();
  const number = /^[1-9]$/.test(key) ? Number(key) : 0;
  const { lesson } = state;
  const { hasAudience } = layoutOptionsOf(state);
  // The spotlight takes these keys itself, but only once its code has loaded.
  if (state.hasSpotlight && (number > 0 || key.startsWith('Arrow'))) {
    if (number > 0) actions.moveSpotlight(state.frame?.members[number - 1]?.name);
    return true;
  }
  const isOver = lesson?.phase === 'standing' || lesson?.phase === 'mistake';
  if (state.takeover !== undefined && state.game.isGradeShown && !isOver) {
    if (key === 'Enter') actions.goOn();
    if (key === 'Enter' || (number > 0 && state.takeover.asked !== undefined)) return true;
  }
  const asked = pendingPrompt(state);
  if (number > 0 && asked !== undefined && lesson?.phase !== 'mistake') {
    const choice = asked.choices[number - 1];
    // If there is an index field, let the keystroke go into it.
    const field = document.querySelector<HTMLInputElement>('.takeover-index input');
    field?.focus();
    if (field === null && choice !== undefined) actions.decide(choice);
    return field === null;
  }
  const onStep =
    lessonKeyHandler(key, playground) ??
    (hasAudience ? bookmarkKeyHandler(key, playground) : undefined);
  if (onStep !== undefined) {
    // Holding a key down or pressing it twice must not rush through the steps.
    if (!isRepeat && !(isDouble && isForwardKey(key))) onStep();
    return true;
  }
  if (number > 0 && lesson?.guided !== undefined && expectedClickTarget(state) !== 'member')
    return false;
  if (number > 0) {
    const member = state.frame?.members[number - 1];
    if (member === undefined) return false;
    // Unlike a click, a second press keeps the member selected, so `k` or `r` still applies to it.
    const isChosen =
      state.choosing === undefined &&
      expectedClickTarget(state) === undefined &&
      selectedMember(state.selected) === member.name;
    if (!isChosen) actions.pick(member.name);
    return true;
  }
  if (key === 'Enter') {
    if (state.choosing === undefined) return false;
    actions.cut();
    return true;
  }
  const command = (hasAudience ? CLICKER[key] : undefined) ?? commandOfKey(key);
  return command !== undefined && runCommand(command, playground);
}

function commandWithModifier(event: KeyboardEvent): PageCommand | undefined {
  if (event.altKey || event.shiftKey || !(event.ctrlKey || event.metaKey)) return undefined;
  return commandOfKey(`Ctrl+${event.key.toUpperCase()}`);
}

/**
 * Handles Ctrl or Cmd shortcuts.
 * @returns whether the event was handled
 */
function withModifier(event: KeyboardEvent, playground: Playground): boolean {
  const command = commandWithModifier(event);
  // Leave undo to text fields while the user is typing.
  return (
    command !== undefined &&
    !(command === 'undo' && isTyping(event.target)) &&
    runCommand(command, playground)
  );
}

/** Listens for the search shortcut on a page that shows no cluster. */
export function useSearchShortcut(): void {
  const { playground } = usePage();
  useLayoutEffect(() => {
    const onKeyDown = (event: KeyboardEvent): void => {
      const isFree = !event.defaultPrevented && playground.store.getState().dialog === undefined;
      if (isFree && commandWithModifier(event) === 'palette' && runCommand('palette', playground))
        event.preventDefault();
    };
    window.addEventListener('keydown', onKeyDown);
    return () => window.removeEventListener('keydown', onKeyDown);
  }, [playground]);
}

/** The keys that a control could take before they bubble up to the shortcuts. */
const CONTROL_KEY = /^( |Enter|Home|End|Arrow|Page)/;

/** Listens for global shortcuts while a cluster is shown. */
export function useKeyboard(): void {
  const { playground } = usePage();
  useLayoutEffect(() => {
    const { store, actions } = playground;
    const isDoublePress = createDoublePressDetector();
    let closesPopup = false;
    let isDouble = false;
    // Runs before the focused control, which would take Space as another click, or keep an arrow.
    const onKeyDownCapture = (event: KeyboardEvent): void => {
      // A tooltip is gone by the time that the key bubbles.
      closesPopup = event.key === 'Escape' && hasNativePopup();
      if (!closesPopup && passToTerminal(event, store.getState()))
        return event.stopImmediatePropagation();
      isDouble = isDoublePress(event);
      if (!followsClick(event) || !CONTROL_KEY.test(event.key)) return;
      const isHandled = store.getState().dialog === undefined && act(event, isDouble, playground);
      // Space never repeats a click, even if there is nothing to pause.
      if (isHandled || event.key === ' ') {
        event.preventDefault();
        event.stopPropagation();
      }
    };
    const onKeyDown = (event: KeyboardEvent): void => {
      if (event.defaultPrevented) return;
      if (store.getState().dialog === undefined && withModifier(event, playground)) {
        event.preventDefault();
        return;
      }
      if (event.ctrlKey || event.metaKey || event.altKey) return;
      if (event.key === 'Escape') {
        // Let the browser close the topmost popover or dialog.
        if (closesPopup) return;
        const { target } = event;
        // The spotlight's keys also work in a count of hands, a slider or a list.
        const isInText = target instanceof Element && target.matches(TEXT_FIELD);
        if (store.getState().hasSpotlight && !isInText) actions.setSpotlight(false);
        else if (isTyping(target) && target instanceof HTMLElement) target.blur();
        else actions.letGo();
        return;
      }
      if (store.getState().dialog !== undefined) return;
      if (isFieldKey(event)) return;
      // Enter confirms a partition, even if the presenter's last button still has the focus.
      const confirms =
        store.getState().choosing !== undefined &&
        event.target instanceof Element &&
        event.target.matches('.presenter-row *');
      if ((event.key === ' ' || (event.key === 'Enter' && !confirms)) && isButton(event.target))
        return;
      if ((event.key === 'Home' || event.key === 'End') && handlesNavigationKeys(event.target))
        return;
      if (act(event, isDouble, playground)) event.preventDefault();
    };
    const listening = new AbortController();
    const { signal } = listening;
    const early = { signal, capture: true };
    window.addEventListener('pointerdown', (event) => notePress(event, store.getState()), early);
    window.addEventListener('mouseup', noteRelease, early);
    window.addEventListener('keydown', onKeyDownCapture, early);
    window.addEventListener('keydown', onKeyDown, { signal });
    return () => listening.abort();
  }, [playground]);
}
