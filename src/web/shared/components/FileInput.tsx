/**
 * Hidden file input, triggered by a normally styled button. `openFile` detects the file type from
 * its contents.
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
