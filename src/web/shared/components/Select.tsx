/** A native dropdown list whose values keep their type. */

import type { ComponentProps, JSX } from 'react';

export interface SelectProps<T> extends Pick<ComponentProps<'select'>, 'aria-label' | 'disabled'> {
  readonly value: T;
  /** An option with the value `undefined` stands for no choice. */
  readonly options: readonly (readonly [value: T, text: string])[];
  readonly onChange: (value: NoInfer<T>) => void;
  /** Whether to take only the width that the options need, as in a toolbar. */
  readonly isCompact?: boolean;
}

export function Select<T extends string | number | undefined>({
  value,
  options,
  onChange,
  isCompact = false,
  ...rest
}: SelectProps<T>): JSX.Element {
  return (
    <select
      className={isCompact ? 'small-select' : undefined}
      value={value ?? ''}
      onChange={({ target }) => {
        const chosen = options[target.selectedIndex];
        if (chosen !== undefined) onChange(chosen[0]);
      }}
      {...rest}
    >
      {options.map(([each, text]) => (
        <option key={`${each} ${text}`} value={each ?? ''}>
          {text}
        </option>
      ))}
    </select>
  );
}
