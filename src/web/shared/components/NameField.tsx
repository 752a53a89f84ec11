/** Rename field that saves on Enter or blur. */

import type { JSX } from 'react';
import { useNameDraft } from '#web/shared/hooks/use-name-draft.ts';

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
  const { text, setText, save } = useNameDraft(name, onName);
  return (
    <label className={grows ? 'field field-grow' : 'field field-small'}>
      <span>{label}</span>
      <input
        value={text}
        maxLength={maxLength}
        onChange={(event) => setText(event.target.value)}
        onKeyDown={(event) => {
          if (event.key === 'Enter') save();
        }}
        onBlur={save}
      />
    </label>
  );
}
