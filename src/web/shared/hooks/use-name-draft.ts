import { useState } from 'react';

/**
 * Holds the text of a field that edits a stored name.
 * @param onName called by `save` with the trimmed text if it changed
 */
export function useNameDraft(name: string, onName: (name: string) => void) {
  const [edit, setEdit] = useState({ name, text: name });
  // Follow a change from elsewhere, such as another tab, or the next blur would revert it.
  if (edit.name !== name) setEdit({ name, text: edit.text === edit.name ? name : edit.text });
  return {
    text: edit.text,
    setText: (text: string): void => setEdit({ name, text }),
    save: (): void => {
      const text = edit.text.trim();
      setEdit({ name, text });
      if (text !== name) onName(text);
    },
  };
}
