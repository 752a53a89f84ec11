/** Stacks and rows, which space their children evenly. The styles are in containers.css. */

import type { ComponentProps, JSX } from 'react';
import { classNames } from '#web/shared/components/class-names.ts';
import { jsx } from '#web/shared/jsx/jsx-runtime.ts';

/** A step of the spacing scale, in px. */
export type Gap = 0 | 2 | 4 | 6 | 8 | 12 | 16 | 24 | 32;

type Tag =
  | 'section'
  | 'header'
  | 'nav'
  | 'main'
  | 'figure'
  | 'form'
  | 'fieldset'
  | 'label'
  | 'p'
  | 'span'
  | 'ul'
  | 'ol'
  | 'li'
  | 'dl'
  | 'h2'
  | 'details'
  | 'pre';

/** The element to render, a `div` by default, and its attributes. */
export type ElementProps =
  | ({ readonly as?: undefined } & ComponentProps<'div'>)
  | { [T in Tag]: { readonly as: T } & ComponentProps<T> }[Tag];

interface StackProps {
  readonly gap?: Gap;
  /** Children are as wide as the stack unless this is set. */
  readonly align?: 'start' | 'center';
}

export function Stack({
  as,
  gap = 8,
  align,
  className,
  ...rest
}: StackProps & ElementProps): JSX.Element {
  return jsx(as ?? 'div', {
    className: classNames(`stack gap-${gap}`, align && `align-${align}`, className),
    ...rest,
  });
}

interface RowProps {
  readonly gap?: Gap;
  /** The gap between wrapped lines, if it is smaller than `gap`. */
  readonly lineGap?: 0 | 2 | 4 | 6 | 8;
  readonly align?: 'start' | 'center' | 'end' | 'baseline' | 'stretch';
  readonly justify?: 'between' | 'end';
  readonly wrap?: boolean;
}

export function Row(props: RowProps & ElementProps): JSX.Element {
  const { as, gap = 8, lineGap, align = 'center', justify, wrap, className, ...rest } = props;
  return jsx(as ?? 'div', {
    className: classNames(
      `row gap-${gap} align-${align}`,
      lineGap !== undefined && `line-gap-${lineGap}`,
      justify && `justify-${justify}`,
      wrap && 'row-wrap',
      className,
    ),
    ...rest,
  });
}
