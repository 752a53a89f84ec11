/**
 * The browser's own choice of files, behind a button that looks like the others. What is in the file is seen by whoever
 * opens it.
 */

import type { JSX, RefObject } from 'react';
import { useActions } from '#web/shared/hooks/playground-context.ts';

export function FileInput({
  input,
  label,
}: {
  readonly input: RefObject<HTMLInputElement | null>;
  readonly label: string;
}): JSX.Element {
  const { openFile } = useActions();
  return (
    <input
      ref={input}
      type="file"
      multiple
      hidden
      aria-label={label}
      onChange={(event) => {
        openFile(...(event.target.files ?? []));
        event.target.value = '';
      }}
    />
  );
}
