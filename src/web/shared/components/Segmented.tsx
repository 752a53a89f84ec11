/** Joined buttons, of which one is pressed. */

import type { ComponentProps, JSX, ReactNode } from 'react';
import { Button } from '#web/shared/components/Button.tsx';
import { classNames } from '#web/shared/components/class-names.ts';

interface SegmentedProps<T> extends Pick<ComponentProps<'div'>, 'className' | 'title'> {
  readonly 'aria-label': string;
  readonly value: T;
  /** `label` replaces the content for screen readers. */
  readonly options: readonly (readonly [value: T, content: ReactNode, label?: string])[];
  readonly onChange: (value: NoInfer<T>) => void;
}

export function Segmented<T extends string | number | boolean>({
  value,
  options,
  onChange,
  className,
  ...rest
}: SegmentedProps<T>): JSX.Element {
  return (
    <div className={classNames('segmented', className)} role="group" {...rest}>
      {options.map(([each, content, label]) => (
        <Button
          key={String(each)}
          aria-pressed={each === value}
          aria-label={label}
          onClick={() => onChange(each)}
        >
          {content}
        </Button>
      ))}
    </div>
  );
}
