import { useLayoutEffect } from 'react';
import { isFieldKey } from '#web/shared/commands/field-keys.ts';

/** Lets a key press the board's button that names it in `aria-keyshortcuts`. */
export function useBoardKeys(): void {
  useLayoutEffect(() => {
    const press = (event: KeyboardEvent): void => {
      const { key, target, ctrlKey, metaKey, altKey, shiftKey, repeat } = event;
      const hasControl = ctrlKey || metaKey;
      if (altKey || (hasControl ? shiftKey : repeat)) return;
      if (isFieldKey(event) || (target instanceof Element && target.closest('dialog'))) return;
      const name = CSS.escape(`${hasControl ? 'Control+' : ''}${key.toUpperCase()}`);
      const buttons = [
        ...document.querySelectorAll<HTMLElement>(`.manual-board [aria-keyshortcuts="${name}"]`),
      ];
      // Buttons that share a key take turns.
      const open = buttons.findIndex(({ ariaExpanded }) => ariaExpanded === 'true');
      const button = buttons[(open + 1) % buttons.length];
      if (button === undefined) return;
      event.preventDefault();
      button.focus({ preventScroll: true });
      button.click();
    };
    document.addEventListener('keydown', press);
    return () => document.removeEventListener('keydown', press);
  }, []);
}
