/** Menu list with keyboard navigation: arrow keys, Home, End and first-letter typeahead. */

import { useEffect, type JSX, type KeyboardEvent, type ReactNode, type RefObject } from 'react';
import { useEscape } from '#web/shared/hooks/use-escape.ts';

const OPEN_TRIGGER = '[aria-haspopup="menu"][aria-expanded="true"]';
const ITEMS = '[role^="menuitem"]';
const MOVES: Readonly<Record<string, (at: number, length: number) => number>> = {
  Home: () => 0,
  End: (_, length) => length - 1,
  ArrowDown: (at, length) => (at + 1) % length,
  ArrowUp: (at, length) => (at - 1 + length) % length,
};

function itemAfter(event: KeyboardEvent, items: readonly HTMLElement[]): HTMLElement | undefined {
  const at = items.findIndex((item) => item === document.activeElement);
  const move = MOVES[event.key];
  if (move !== undefined) return items[move(at, items.length)];
  if (event.key.length !== 1 || event.ctrlKey || event.metaKey || event.altKey) return undefined;
  const letter = event.key.toLowerCase();
  return [...items.slice(at + 1), ...items.slice(0, at + 1)].find((item) =>
    item.textContent.trim().toLowerCase().startsWith(letter),
  );
}

interface MenuListProps {
  readonly label: string;
  readonly className?: string;
  /** The whole menu, including the parts around the items. Pressing outside it closes the menu. */
  readonly menu: RefObject<HTMLElement | null>;
  /** The menu's target. When it changes, the first item receives focus. */
  readonly of?: unknown;
  /** @param byKey whether the menu was closed by keyboard, so focus can return to its trigger */
  readonly onClose: (byKey: boolean) => void;
  readonly onSideways?: (way: 'ArrowLeft' | 'ArrowRight') => void;
  readonly children: ReactNode;
}

export function MenuList({
  label,
  className,
  menu,
  of,
  onClose,
  onSideways,
  children,
}: MenuListProps): JSX.Element {
  useEffect(() => {
    menu.current?.querySelector<HTMLElement>(ITEMS)?.focus();
  }, [menu, of]);
  useEffect(() => {
    const outside = (event: Event): void => {
      // The button that opened the menu closes it itself.
      if (event.target instanceof Element && event.target.closest(OPEN_TRIGGER) !== null) return;
      if (event.target instanceof Node && menu.current?.contains(event.target) !== true)
        onClose(false);
    };
    document.addEventListener('pointerdown', outside, true);
    return () => {
      document.removeEventListener('pointerdown', outside, true);
    };
  }, [menu, onClose]);
  // Keys reach the handler below only while the menu has the focus.
  useEscape(() => onClose(true));
  const onKeyDown = (event: KeyboardEvent<HTMLDivElement>): void => {
    event.stopPropagation();
    if (event.key === 'Enter' || event.key === ' ') return;
    if (event.key === 'Escape' || event.key === 'Tab') onClose(true);
    else if (event.key === 'ArrowLeft' || event.key === 'ArrowRight') onSideways?.(event.key);
    else itemAfter(event, [...event.currentTarget.querySelectorAll<HTMLElement>(ITEMS)])?.focus();
    event.preventDefault();
  };
  return (
    <div role="menu" tabIndex={-1} aria-label={label} className={className} onKeyDown={onKeyDown}>
      {children}
    </div>
  );
}
