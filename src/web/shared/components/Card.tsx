/** A bordered surface. The styles are in containers.css. */

import type { JSX } from 'react';
import { classNames } from '#web/shared/components/class-names.ts';
import type { ElementProps, Gap } from '#web/shared/components/Flex.tsx';
import { jsx } from '#web/shared/jsx/jsx-runtime.ts';

interface CardProps {
  /** Use `compact` inside a panel. Without padding, the content reaches the border. */
  readonly padding?: 'normal' | 'compact';
  readonly tone?: 'muted' | 'warning' | 'danger';
  /** Stacks the children with this gap. */
  readonly gap?: Gap;
}

export function Card({
  as,
  padding,
  tone,
  gap,
  className,
  ...rest
}: CardProps & ElementProps): JSX.Element {
  return jsx(as ?? 'div', {
    className: classNames(
      'card',
      padding && `card-${padding}`,
      tone && `card-${tone}`,
      gap !== undefined && `stack gap-${gap}`,
      className,
    ),
    ...rest,
  });
}
