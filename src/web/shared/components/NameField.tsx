/** Rename field that saves on Enter or blur. */

import { useState, type JSX } from 'react';

interface NameFieldProps {
  readonly label: string;
  readonly name: string;
  readonly maxLength?: number;
  /** Whether it takes the free width of its row. */
  readonly grows?: boolean;
  /** Called with the trimmed name if it changed. */
  readonly onName: (name: string) => void;
}

export function NameField(props: NameFieldProps): JSX.Element {
  const { label, name, maxLength = 60, grows = false, onName } = props;
  const [edit, setEdit] = useState({ name, text: name });
  // Follow a change from elsewhere, such as another tab, or the next blur would revert it.
  if (edit.name !== name) setEdit({ name, text: edit.text === edit.name ? name : edit.text });
  const save = (): void => {
    const text = edit.text.trim();
    setEdit({ name, text });
    if (text !== name) onName(text);
  };
  return (
    <label className={grows ? 'field field-grow' : 'field field-small'}>
      <span>{label}</span>
      <input
        value={edit.text}
        maxLength={maxLength}
        onChange={(event) => setEdit({ name, text: event.target.value })}
        onKeyDown={(event) => {
          if (event.key === 'Enter') save();
        }}
        onBlur={save}
      />
    </label>
  );
}
