/** Labeled form fields for the data views. */

import type { JSX } from 'react';
import { Select } from '#web/shared/components/Select.tsx';
import { ValueInput } from '#web/shared/components/ValueInput.tsx';
import { VERBATIM } from '#web/shared/components/verbatim.ts';

interface TextFieldProps {
  readonly label: string;
  readonly value: string;
  readonly onChange: (value: string) => void;
  readonly required?: boolean;
  readonly numeric?: boolean;
  readonly small?: boolean;
  readonly multiline?: boolean;
  readonly placeholder?: string;
  readonly maxLength?: number;
}

export function TextField({
  label,
  value,
  onChange,
  required,
  numeric,
  small,
  multiline,
  placeholder,
  maxLength,
}: TextFieldProps): JSX.Element {
  const Input = multiline === true ? ValueInput : 'input';
  return (
    <label className={`field ${small === true ? 'field-small' : 'field-grow'}`}>
      <span>{label}</span>
      <Input
        aria-label={label}
        className="mono"
        value={value}
        required={required === true}
        inputMode={numeric === true ? 'numeric' : 'text'}
        pattern={numeric === true ? '[0-9]*' : undefined}
        placeholder={placeholder}
        maxLength={maxLength}
        {...VERBATIM}
        onChange={(event) => {
          onChange(event.target.value);
        }}
      />
    </label>
  );
}

interface ChoiceFieldProps<T extends string> {
  readonly label: string;
  readonly value: T;
  readonly choices: readonly (readonly [value: T, text: string])[];
  readonly onChange: (value: T) => void;
  readonly small?: boolean;
}

export function ChoiceField<T extends string>({
  label,
  value,
  choices,
  onChange,
  small,
}: ChoiceFieldProps<T>): JSX.Element {
  return (
    <label className={`field ${small === true ? 'field-small' : ''}`}>
      <span>{label}</span>
      <Select value={value} options={choices} onChange={onChange} />
    </label>
  );
}

interface CheckFieldProps {
  readonly label: string;
  readonly checked: boolean;
  readonly onChange: (checked: boolean) => void;
}

export function CheckField({ label, checked, onChange }: CheckFieldProps): JSX.Element {
  return (
    <label className="check">
      <input
        type="checkbox"
        checked={checked}
        onChange={() => {
          onChange(!checked);
        }}
      />
      {label}
    </label>
  );
}
