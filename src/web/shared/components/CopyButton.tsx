import { useState, type JSX } from 'react';
import { Button } from '#web/shared/components/Button.tsx';
import { CopyStatus, type CopyResult } from '#web/shared/components/CopyStatus.tsx';
import { useActions } from '#web/shared/hooks/playground-context.ts';

interface CopyButtonProps {
  readonly label: string;
  /** The button is disabled while this is empty. */
  readonly text: string;
}

export function CopyButton({ label, text }: CopyButtonProps): JSX.Element {
  const { copy } = useActions();
  const [last, setLast] = useState<CopyResult>();
  return (
    <>
      <Button
        disabled={text === ''}
        onClick={() => void copy(text).then((ok) => setLast({ text, isCopied: ok }))}
      >
        {label}
      </Button>
      <CopyStatus result={last?.text === text ? last : undefined} />
    </>
  );
}
