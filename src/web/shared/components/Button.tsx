/** Buttons, and the look of links that stand in for one. The styles are in buttons.css. */

import type { ComponentProps, JSX } from 'react';
import { classNames } from '#web/shared/components/class-names.ts';

const VARIANTS = {
  outline: 'button',
  /** The main action of a form or screen. */
  primary: 'button button-strong',
  danger: 'button button-danger',
  text: 'text-button',
  link: 'link-button',
  /** A single symbol, which needs an `aria-label`. */
  icon: 'icon-button',
  tab: 'plain-button tab-button',
  /** A tab inside a panel that is itself a tab. */
  pill: 'text-button pill-button',
  menuItem: 'plain-button menu-entry',
  /** Clickable content that has its own look, such as a row or a part of a drawing. */
  plain: 'plain-button',
} as const;

interface ButtonLook {
  readonly variant?: keyof typeof VARIANTS;
  /** `square` holds an icon, and `inline` is no taller than the text around it. */
  readonly size?: 'large' | 'square' | 'inline';
  /** Adds an arrow, for a button that opens a menu or a section. */
  readonly hasArrow?: boolean;
  /** Positions the button. To change its look, use a variant. */
  readonly className?: string | undefined;
}

export interface ButtonProps extends ButtonLook, Omit<ComponentProps<'button'>, 'className'> {
  /**
   * Drops the rest of a double click (use-single-action.ts). Set it on a button that removes
   * something or asks for confirmation. It is the default for the `danger` variant.
   */
  readonly actsOnce?: boolean;
}

/** Returns the classes that make a link look like a button. */
export const buttonClass = (
  variant: keyof typeof VARIANTS = 'outline',
  size?: ButtonLook['size'],
): string => classNames(VARIANTS[variant], size && `button-${size}`);

export function Button(props: ButtonProps): JSX.Element {
  const { variant, size, hasArrow, className, actsOnce = variant === 'danger', ...rest } = props;
  return (
    <button
      type="button"
      className={classNames(buttonClass(variant, size), hasArrow && 'button-menu', className)}
      data-acts-once={actsOnce || undefined}
      {...rest}
    />
  );
}
