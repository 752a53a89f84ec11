/** Decides which keys belong to the focused field, and are therefore not shortcuts. */

/** The fields that keep their keys while the spotlight is on. */
export const TEXT_FIELD = 'input:not(.lesson-hands *, [type="range"]), textarea';

/** The elements that keep their keys even if the pointer gave them the focus. */
export const NEEDS_KEYS =
  'input:not([type="checkbox"], [type="radio"], [type="range"]), textarea, [contenteditable], dialog, [role="menu"]';

export function isTyping(target: EventTarget | null): boolean {
  return (
    target instanceof HTMLElement &&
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
