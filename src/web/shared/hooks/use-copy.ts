import { useState } from 'react';
import { useActions } from '#web/shared/hooks/playground-context.ts';

interface Copier {
  /** The text that was last copied. */
  readonly copied: string | undefined;
  readonly copy: (text: string) => void;
  readonly reset: () => void;
}

/** Copies for a button with no room for `CopyStatus`. If that fails, a dialog shows the text. */
export function useCopy(): Copier {
  const { copy, showUncopied } = useActions();
  const [copied, setCopied] = useState<string>();
  const copyOrShow = async (text: string): Promise<void> => {
    const isCopied = await copy(text);
    setCopied(isCopied ? text : undefined);
    if (!isCopied) showUncopied(text);
  };
  return { copied, copy: (text) => void copyOrShow(text), reset: () => setCopied(undefined) };
}
