/** Rename field that saves on Enter or blur. */

import { useState, type JSX } from 'react';

interface NameFieldProps {
  readonly label: string;
  readonly name: string;
  /** Called with the trimmed name if it changed. */
  readonly onName: (name: string) => void;
}

export function NameField({ label, name, onName }: NameFieldProps): JSX.Element {
  const [text, setText] = useState(name);
  return (
    <label className="field field-small">
      <span>{label}</span>
      <input
        value={text}
        maxLength={60}
        onChange={(event) => {
          setText(event.target.value);
        }}
        onKeyDown={(event) => {
          if (event.key === 'Enter') event.currentTarget.blur();
        }}
        onBlur={() => {
          if (text.trim() !== name) onName(text.trim());
        }}
      />
    </label>
  );
}
