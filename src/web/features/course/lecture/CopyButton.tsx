import { useState, type JSX } from 'react';
import { englishLecture } from '#i18n/en/lecture.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { useActions, useMessages } from '#web/shared/hooks/playground-context.ts';

interface CopyButtonProps {
  readonly label: string;
  /** The button is disabled while this is empty. */
  readonly text: string;
}

/** Copies text. Without a clipboard, as on a site served over plain HTTP, it shows the text. */
export function CopyButton({ label, text }: CopyButtonProps): JSX.Element {
  const messages = useMessages(englishLecture);
  const { copy } = useActions();
  const [last, setLast] = useState<{ readonly text: string; readonly isCopied: boolean }>();
  const isCopied = last?.text === text ? last.isCopied : undefined;
  return (
    <>
      <Button
        disabled={text === ''}
        onClick={() => void copy(text).then((ok) => setLast({ text, isCopied: ok }))}
      >
        {label}
      </Button>
      <span className="quiet" aria-live="polite">
        {isCopied !== undefined && (isCopied ? messages.copied : messages.notCopied)}
      </span>
      {isCopied === false && (
        <textarea
          className="lecture-copy"
          readOnly
          rows={4}
          aria-label={label}
          value={text}
          onFocus={({ target }) => target.select()}
        />
      )}
    </>
  );
}
