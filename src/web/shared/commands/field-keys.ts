/** Decides which keys belong to the focused field, and are therefore not shortcuts. */

import { hasPointerFocus } from '#web/shared/commands/pointer-focus.ts';

/** The fields that keep their keys while the spotlight is on. */
export const TEXT_FIELD =
  'input:not(.lesson-hands *, [type="checkbox"], [type="radio"], [type="range"]), textarea';

export function isTyping(target: EventTarget | null): boolean {
  return (
    target instanceof HTMLElement &&
    !hasPointerFocus(target) &&
    (target.isContentEditable || /^(INPUT|TEXTAREA|SELECT)$/.test(target.tagName))
  );
}

/** A clicker and the shortcuts must work right after the presenter enters a count. */
export const passesHandCount = (key: string): boolean => /^(Page|Arrow|\D$)/.test(key);

/** Returns whether a key is input for the focused field. Every single-key shortcut must ask. */
export function isFieldKey({ key, target }: KeyboardEvent): boolean {
  if (!(target instanceof Element) || !isTyping(target)) return false;
  if (target.matches('.lesson-hands input')) return !passesHandCount(key);
  if (target.matches('.presenter-row select')) return !/^(Page|ArrowLeft|ArrowRight|\S$)/.test(key);
  // A lesson's scrubber keeps only the keys that move its thumb.
  return !target.matches('.lesson-playback *') || /^(Arrow|Home|End)/.test(key);
}
