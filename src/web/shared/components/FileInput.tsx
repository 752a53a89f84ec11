/**
 * Hidden file input, triggered by a normally styled button. `openFile` detects the file type from
 * its contents.
 */

import type { JSX, RefObject } from 'react';
import { useActions } from '#web/shared/hooks/playground-context.ts';

export function FileInput({
  input,
  label,
  onFile,
}: {
  readonly input: RefObject<HTMLInputElement | null>;
  readonly label: string;
  /** Receives a single file instead of `openFile`. */
  readonly onFile?: (file: File) => void;
}): JSX.Element {
  const { openFile } = useActions();
  return (
    <input
      ref={input}
      type="file"
      multiple={onFile === undefined}
      hidden
      aria-label={label}
      onChange={(event) => {
        const files = [...(event.target.files ?? [])];
        if (onFile === undefined) openFile(...files);
        else if (files[0]) onFile(files[0]);
        event.target.value = '';
      }}
    />
  );
}
