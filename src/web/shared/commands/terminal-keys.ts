/**
 * Sends keys to the terminal while it loads, and after its user has clicked a control. The focus
 * returns with the first key instead of the click, so menus stay open and a tap opens no keyboard.
 */

import { hasPointerFocus, isTab, NEEDS_KEYS } from '#web/shared/commands/pointer-focus.ts';
import { layoutOptionsOf } from '#web/store/navigation/layout.ts';
import type { PlaygroundState } from '#web/store/state.ts';

/** Pressing anything else, such as a member or the timeline, turns the shortcuts on. */
const KEEPS_TYPING =
  'button, select, summary, label, [role="button"]:not([data-hit]), dialog, [popover], .terminal';
/** Commands rarely start with these, so they remain shortcuts while the line is empty. */
const STARTS_NO_COMMAND = /^[\d .,[\]\\?]$/;

/**
 * Where keys go while the prompt lacks the focus. `pageUntilClick` lets a terminal user select a
 * member, and then either press `k`, or click Kill and type on.
 */
type Receiver = 'terminal' | 'page' | 'pageUntilClick';

let receiver: Receiver = 'page';
let receiverBeforePress: Receiver = 'page';
/** Whether the last press was on the timeline's controls, where `b` means a bookmark. */
let isAtTimeline = false;
let isLoading = false;
let typedAhead = '';

const activePrompt = (): HTMLInputElement | null =>
  document.querySelector('.terminal-line input[data-active]');

/** Sends the next keys to the terminal, without moving the focus yet. */
export function expectCommand(): void {
  receiver = 'terminal';
}

export function focusPrompt(): void {
  activePrompt()?.focus({ preventScroll: true });
}

/** Collects what is typed until the returned function is called. */
export function startTypeAhead(): () => void {
  isLoading = true;
  return () => {
    isLoading = false;
    // A terminal that arrives takes the text in the same commit. Otherwise, it must never run.
    queueMicrotask(() => (typedAhead = ''));
  };
}

/** Returns what was typed while the terminal loaded, and focuses the prompt for the rest. */
export function takeTypedAhead(): string {
  const text = typedAhead;
  typedAhead = '';
  if (text !== '' && receiver === 'terminal') focusPrompt();
  return text;
}

/** Reads the pressed element instead of the focus, because Safari does not focus buttons. */
export function notePress({ target }: PointerEvent, state: PlaygroundState): void {
  receiverBeforePress = receiver;
  isAtTimeline = target instanceof Element && target.closest('.timeline-card') !== null;
  if (receiver === 'page' && document.activeElement !== activePrompt()) return;
  const keepsTyping =
    state.choosing !== undefined ||
    (target instanceof Element && target.closest(KEEPS_TYPING) !== null);
  receiver = keepsTyping ? 'terminal' : 'pageUntilClick';
}

/**
 * Takes back the second press of a double click, which may land on what a menu had covered. Only
 * mouse events carry the click count.
 */
export function noteRelease({ detail }: MouseEvent): void {
  if (detail > 1) receiver = receiverBeforePress;
}

/** AltGr, which Windows reports as Ctrl and Alt, also types characters. */
const isCharacter = ({ key, ctrlKey, metaKey, altKey }: KeyboardEvent): boolean =>
  key.length === 1 && !metaKey && (!ctrlKey || altKey);

function typeAhead(event: KeyboardEvent): boolean {
  const { key } = event;
  if (key === 'Escape') {
    isLoading = false;
    receiver = 'page';
    // The terminal does not take the focus from its tab.
    document.querySelector<HTMLElement>('[data-tab="terminal"]')?.focus({ preventScroll: true });
    return false;
  }
  // These may still press a button that was reached by keyboard.
  if (typedAhead === '' && (key === ' ' || key === 'Enter'))
    return key === ' ' && !hasPointerFocus(event.target);
  if (isCharacter(event)) typedAhead += key;
  else if (key === 'Enter') typedAhead += '\n';
  else if (key === 'Backspace') typedAhead = typedAhead.replace(/.$/u, '');
  else return false;
  receiver = 'terminal';
  event.preventDefault();
  return true;
}

function isForPrompt(event: KeyboardEvent, line: string, state: PlaygroundState): boolean {
  const { key, target, ctrlKey, metaKey, altKey } = event;
  if (key === 'b' && line === '' && isAtTimeline) return false;
  if (isCharacter(event)) return line !== '' || !STARTS_NO_COMMAND.test(key);
  if (ctrlKey && key === 'c') return getSelection()?.isCollapsed ?? true;
  if (ctrlKey || metaKey || altKey) return key === 'v' || (ctrlKey && /^[dlru]$/.test(key));
  // Lessons and presentations advance with Enter and the arrows.
  const isPlayground = layoutOptionsOf(state).fixedPanels;
  if (key === 'Enter') return line !== '' || isPlayground;
  if (key === 'ArrowUp') return isPlayground && !(target instanceof HTMLSelectElement);
  if (/^(ArrowLeft|ArrowRight|Home|End)$/.test(key))
    return isPlayground && line !== '' && !(target instanceof Element && target.role === 'tab');
  return /^(Backspace|Delete|Dead|Process)$/.test(key);
}

/**
 * Passes a key to the terminal if it is meant for it.
 * @returns whether all other handlers must ignore the key
 */
export function passToTerminal(event: KeyboardEvent, state: PlaygroundState): boolean {
  const { key, target, ctrlKey, metaKey } = event;
  if (!(target instanceof Element) || target.closest('dialog, [role="menu"]')) return false;
  if (state.dialog !== undefined || state.choosing !== undefined) return false;
  if (isTab(event) || target.closest(NEEDS_KEYS)) {
    receiver = 'page';
    return false;
  }
  if (isLoading) return typeAhead(event);
  const prompt = receiver === 'terminal' ? activePrompt() : null;
  if (prompt === null || !isForPrompt(event, prompt.value.trim(), state)) {
    // A digit selects a member for the next shortcut.
    if (prompt === null || /^(Escape|\d)$/.test(key)) receiver = 'page';
    return false;
  }
  focusPrompt();
  if (document.activeElement !== prompt) return false;
  // The browser types into the newly focused field, but does not call its key handler.
  const init = { key, ctrlKey, metaKey, bubbles: true, cancelable: true };
  if (!prompt.dispatchEvent(new KeyboardEvent('keydown', init))) event.preventDefault();
  return true;
}
