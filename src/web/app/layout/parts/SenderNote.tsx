import type { JSX } from 'react';
import { Button } from '#web/shared/components/Button.tsx';
import { useActions, useMessages } from '#web/shared/hooks/playground-context.ts';

/** The note of a shared run. Anyone can write one, so it is quoted and never parsed. */
export function SenderNote({ note }: { readonly note: string }): JSX.Element {
  const { share } = useMessages();
  const { dismissNote } = useActions();
  return (
    <div className="notice sender-note" role="status">
      <p>
        <strong>{share.senderNote}</strong> <q dir="auto">{note}</q>
      </p>
      <Button variant="icon" aria-label={share.dismissNote} onClick={dismissNote}>
        ×
      </Button>
    </div>
  );
}
