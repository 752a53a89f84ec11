import type { JSX } from 'react';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

export interface CopyResult {
  readonly text: string;
  readonly isCopied: boolean;
}

const select = (field: HTMLTextAreaElement | null): void => {
  field?.focus();
  field?.select();
};

/** Confirms a copy. Without a clipboard, as on a site served over plain HTTP, it shows the text. */
export function CopyStatus({ result }: { readonly result: CopyResult | undefined }): JSX.Element {
  const { copied, notCopied } = useMessages().share;
  return (
    <>
      <span className="quiet" aria-live="polite">
        {result !== undefined && (result.isCopied ? copied : notCopied)}
      </span>
      {result?.isCopied === false && (
        <textarea
          key={result.text}
          ref={select}
          style={{ width: '100%' }}
          readOnly
          rows={4}
          aria-label={notCopied}
          value={result.text}
        />
      )}
    </>
  );
}
