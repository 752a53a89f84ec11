import { flushSync } from 'react-dom';

/**
 * Shows the fields that a button opens, and focuses the first. Letters would otherwise act as
 * shortcuts. Fields that come back with their view must not take the focus, so no effect does it.
 * @param find returns the element that contains the fields once they are shown
 */
export function openFields(open: () => void, find: () => Element | null | undefined): void {
  flushSync(open);
  const field = find()?.querySelector<HTMLInputElement | HTMLTextAreaElement>(
    'input:not([type]), textarea',
  );
  field?.focus();
  field?.setSelectionRange(field.value.length, field.value.length);
}
